package io.heliograph.alerting.template;

import io.heliograph.alerting.query.VectorSample;
import java.net.URI;
import java.util.List;
import java.util.Map;

/**
 * The values that all alerts of an evaluation share.
 *
 * @param unixMillis when the rule is evaluated
 * @param externalLabels what tells this server's alerts from others'
 * @param externalUrl where people reach this server
 */
public record TemplateContext(
    long unixMillis, Map<String, String> externalLabels, URI externalUrl, Queries queries) {

  public TemplateContext {
    externalLabels = Map.copyOf(externalLabels);
  }

  /** Answers the queries in templates. */
  @FunctionalInterface
  public interface Queries {

    /**
     * The series that an expression gives at the time of the evaluation.
     *
     * @throws RuntimeException if it has no answer
     */
    List<VectorSample> ask(String expression);
  }
}
