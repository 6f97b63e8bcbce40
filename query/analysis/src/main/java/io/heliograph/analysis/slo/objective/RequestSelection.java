package io.heliograph.analysis.slo.objective;

import static io.heliograph.syntax.Literals.quoted;
import static java.util.stream.Collectors.joining;

import io.heliograph.api.v1.Slo;
import io.heliograph.api.v1.SloRequests;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The requests of a service, as span metrics for counting and as spans for explaining. Immutable.
 *
 * @param operation empty for all operations
 * @param environment empty for all environments
 * @param threshold empty if a request is bad when it fails
 */
public record RequestSelection(
    String service,
    String operation,
    List<String> kinds,
    String environment,
    Optional<LatencyThreshold> threshold) {

  static final String ENVIRONMENT_LABEL = "deployment_environment_name";

  private static final List<String> KINDS =
      List.of("server", "consumer", "internal", "client", "producer");

  private static final String CALLS = "traces_spanmetrics_calls_total";
  private static final String BUCKETS = "traces_spanmetrics_latency_bucket";

  static RequestSelection of(Slo slo) {
    if (slo.getService().isEmpty()) {
      throw new IllegalArgumentException("service: empty (expected: the service of the requests)");
    }
    SloRequests requests = slo.getRequests();
    String kind = requests.getSpanKind();
    if (!kind.isEmpty() && !KINDS.contains(kind)) {
      throw DurationFields.invalid("requests.span_kind", kind, "one of " + KINDS);
    }
    long thresholdNanos = requests.getLatencyThresholdNanos();
    return new RequestSelection(
        slo.getService(),
        requests.getOperation(),
        kind.isEmpty() ? List.of("server", "consumer") : List.of(kind),
        slo.getEnvironment(),
        thresholdNanos == 0 ? Optional.empty() : Optional.of(new LatencyThreshold(thresholdNanos)));
  }

  /** Span metrics are deltas, so a plain {@code increase} is an exact sum. */
  Indicator indicator() {
    Indicator.Count part =
        range ->
            threshold
                .map(latency ->
                    latency.countWithin(bound -> increase(BUCKETS, ",le=" + quoted(bound), range)))
                .orElseGet(() -> increase(CALLS, ",status_code=\"STATUS_CODE_ERROR\"", range));
    return new Indicator(part, threshold.isPresent(), range -> increase(CALLS, "", range), true);
  }

  private String increase(String metric, String moreMatchers, Duration range) {
    StringBuilder matchers = new StringBuilder("service=").append(quoted(service));
    if (!operation.isEmpty()) {
      matchers.append(",span_name=").append(quoted(operation));
    }
    if (!environment.isEmpty()) {
      matchers.append("," + ENVIRONMENT_LABEL + "=").append(quoted(environment));
    }
    String kindValues =
        kinds.stream()
            .map(kind -> "SPAN_KIND_" + kind.toUpperCase(Locale.ROOT))
            .collect(joining("|"));
    return "sum(increase(%s{%s,span_kind=~%s%s}[%s]))"
        .formatted(metric, matchers, quoted(kindValues), moreMatchers, DurationFields.text(range));
  }

  /** TraceQL for all requests. */
  public String allSpans() {
    return "{ " + spanCondition() + " }";
  }

  /** TraceQL for the bad requests. */
  public String badSpans() {
    return spans(threshold.map(latency -> "duration > " + latency.text()).orElse("status = error"));
  }

  /** TraceQL for the good requests. */
  public String goodSpans() {
    return spans(
        threshold.map(latency -> "duration <= " + latency.text()).orElse("status != error"));
  }

  private String spans(String outcome) {
    return "{ " + spanCondition() + " && " + outcome + " }";
  }

  private String spanCondition() {
    List<String> conditions = new ArrayList<>();
    conditions.add("resource.service.name = " + quoted(service));
    if (!operation.isEmpty()) {
      conditions.add("name = " + quoted(operation));
    }
    if (!environment.isEmpty()) {
      conditions.add(
          "(resource.deployment.environment.name = %1$s || resource.deployment.environment = %1$s)"
              .formatted(quoted(environment)));
    }
    conditions.add(kinds.stream().map(kind -> "kind = " + kind).collect(joining(" || ", "(", ")")));
    return String.join(" && ", conditions);
  }
}
