package io.heliograph.alerting.template;

import io.heliograph.alerting.query.VectorSample;
import java.net.URI;
import java.util.List;
import java.util.Map;

/**
 * The values that all alerts of an evaluation share.
 *
 * @param unixMillis when the rule is evaluated
 * @param externalLabels labels that distinguish this server's alerts from those of other servers
 * @param externalUrl the URL at which users reach this server
 */
public record TemplateContext(
    long unixMillis, Map<String, String> externalLabels, URI externalUrl, Queries queries) {

  public TemplateContext {
    externalLabels = Map.copyOf(externalLabels);
  }

  /** Evaluates the queries in templates. */
  @FunctionalInterface
  public interface Queries {

    /**
     * Evaluates an expression at the rule's evaluation time.
     *
     * @throws RuntimeException if the query fails
     */
    List<VectorSample> evaluate(String expression);
  }
}
