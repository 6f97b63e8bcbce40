package io.heliograph.analysis.slo.objective;

import static io.heliograph.syntax.Literals.quoted;
import static java.util.stream.Collectors.joining;

import io.heliograph.api.v1.Slo;
import io.heliograph.api.v1.SloRequests;
import io.heliograph.base.tenant.ServiceId;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.wire.trace.EnvironmentKeys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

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
    Optional<LatencyThreshold> threshold)
    implements EventSource, EventSpans {

  static final String ENVIRONMENT_LABEL = "deployment_environment_name";

  private static final List<String> KINDS =
      List.of("server", "consumer", "internal", "client", "producer");

  private static final String CALLS = "traces_spanmetrics_calls_total";
  private static final String BUCKETS = "traces_spanmetrics_latency_bucket";
  private static final String LATENCY_COUNT = "traces_spanmetrics_latency_count";

  /** The messaging conventions put the operation first, and used to put it last. */
  private static final String RECEIVE_NAME = quoted("(.* )?receive|receive .*");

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
  @Override
  public Indicator indicator() {
    Indicator.Count part =
        range ->
            threshold
                .map(latency ->
                    latency.countWithin(bound -> increase(BUCKETS, ",le=" + quoted(bound), range)))
                .orElseGet(() -> increase(CALLS, ",status_code=\"STATUS_CODE_ERROR\"", range));
    return new Indicator(part, threshold.isPresent(), range -> increase(CALLS, "", range), true);
  }

  @Override
  public IndicatorChecks checks() {
    List<String> metrics = threshold.isPresent() ? List.of(CALLS, LATENCY_COUNT) : List.of(CALLS);
    List<Probe> probes = new ArrayList<>();
    for (String metric : metrics) {
      // The limit of operations keeps the service and the status. Other limits keep no label.
      String services = operation.isEmpty() ? "" : MetricSelector.literalOrEmpty(service);
      probes.add(
          MetricSelector.overflow(
              Stream.of(
                  new LabelMatcher(LabelMatcher.METRIC_NAME, LabelMatcher.Kind.EQUAL, metric),
                  new LabelMatcher("service", LabelMatcher.Kind.REGEX, services))));
    }
    if (operation.isEmpty() && kinds.contains("consumer")) {
      probes.add(messagesCountedTwice());
    }
    return new IndicatorChecks(
        List.of(),
        probes,
        metrics.stream().map(metric -> MetricSelector.parse(selector(metric, ""))).toList(),
        Optional.empty());
  }

  /** Span metrics have no messaging attributes, and a receive span can stand for a whole batch. */
  private Probe messagesCountedTwice() {
    String consumers = ",span_kind=\"SPAN_KIND_CONSUMER\",span_name";
    return new Probe(
        "The service has receive spans beside other consumer spans, so a message may count as two requests. Set the operation to the span that processes it.",
        List.of(
            Probe.hasSamples(selector(CALLS, consumers + "=~" + RECEIVE_NAME)),
            Probe.hasSamples(selector(CALLS, consumers + "!~" + RECEIVE_NAME))));
  }

  private String increase(String metric, String moreMatchers, Duration range) {
    return "sum(increase(%s[%s]))"
        .formatted(selector(metric, moreMatchers), DurationFields.text(range));
  }

  private String selector(String metric, String moreMatchers) {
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
    return "%s{%s,span_kind=~%s%s}".formatted(metric, matchers, quoted(kindValues), moreMatchers);
  }

  @Override
  public String allSpans() {
    return "{ " + spanCondition() + " }";
  }

  @Override
  public String badSpans() {
    return spans(threshold.map(latency -> "duration > " + latency.text()).orElse("status = error"));
  }

  @Override
  public String goodSpans() {
    return spans(
        threshold.map(latency -> "duration <= " + latency.text()).orElse("status != error"));
  }

  private String spans(String outcome) {
    return "{ " + spanCondition() + " && " + outcome + " }";
  }

  private String spanCondition() {
    List<String> conditions = new ArrayList<>();
    StringBuilder named = new StringBuilder("resource.service.name = " + quoted(service));
    for (ServiceId id : ServiceId.ofQualified(service)) {
      String namespace = id.namespace().isEmpty() ? "nil" : quoted(id.namespace());
      named.append(
          " || (resource.service.namespace = %s && resource.service.name = %s)"
              .formatted(namespace, quoted(id.name())));
    }
    conditions.add(service.contains("/") ? "(" + named + ")" : named.toString());
    if (!operation.isEmpty()) {
      conditions.add("name = " + quoted(operation));
    }
    if (!environment.isEmpty()) {
      conditions.add(inEnvironment(environment));
    }
    conditions.add(kinds.stream().map(kind -> "kind = " + kind).collect(joining(" || ", "(", ")")));
    return String.join(" && ", conditions);
  }

  /** A TraceQL condition for the spans of an environment. */
  static String inEnvironment(String environment) {
    return "(" + EnvironmentKeys.traceql(quoted(environment)) + ")";
  }
}
