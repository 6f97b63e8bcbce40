package io.heliograph.analysis.slo.objective;

import static io.heliograph.syntax.Literals.quoted;
import static java.util.stream.Collectors.joining;

import io.heliograph.api.v1.Slo;
import io.heliograph.api.v1.SloRequests;
import io.heliograph.base.tenant.ServiceId;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.wire.trace.EnvironmentKeys;
import io.heliograph.wire.trace.SpanEntry;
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
 * @param kinds empty for the spans that {@link SpanEntry} defines as requests
 * @param environment empty for all environments
 * @param threshold empty if a request is bad when it fails
 * @param internalRequests the operations that its TraceQL queries select whatever their kind
 */
public record RequestSelection(
    String service,
    String operation,
    List<String> kinds,
    String environment,
    Optional<LatencyThreshold> threshold,
    List<String> internalRequests)
    implements EventSource, EventSpans {

  public static final String OPERATION_LABEL = "span_name";

  static final String ENVIRONMENT_LABEL = "deployment_environment_name";

  private static final List<String> KINDS =
      List.of("server", "consumer", "internal", "client", "producer");

  private static final List<String> BY_NUMBER =
      List.of("", "internal", "server", "client", "producer", "consumer");
  private static final List<String> INCOMING = List.of("server", "consumer");
  static final String CALLS = "traces_spanmetrics_calls_total";
  static final String BUCKETS = "traces_spanmetrics_latency_bucket";
  static final String LATENCY_COUNT = "traces_spanmetrics_latency_count";

  private static final String NOT_NESTED =
      "," + SpanEntry.ROLE_LABEL + "!=" + quoted(SpanEntry.NESTED_ROLE);
  private static final String IS_REQUEST =
      "," + SpanEntry.ROLE_LABEL + "=" + quoted(SpanEntry.REQUEST_ROLE);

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
        kind.isEmpty() ? List.of() : List.of(kind),
        slo.getEnvironment(),
        thresholdNanos == 0 ? Optional.empty() : Optional.of(new LatencyThreshold(thresholdNanos)),
        List.of());
  }

  /**
   * Counts by {@link #OPERATION_LABEL} the requests that their kind does not select; empty if the
   * SLO names a kind. TraceQL has no roles, so it must select them by name.
   */
  public Optional<Indicator.Count> internalRequestCounts() {
    String selector = selector(CALLS, List.of(), IS_REQUEST);
    return kinds.isEmpty()
        ? Optional.of(range ->
            "sum by (%s) (increase(%s[%s]))"
                .formatted(OPERATION_LABEL, selector, DurationFields.text(range)))
        : Optional.empty();
  }

  /** Has a result if the kind of some spans does not show whether they are requests. */
  public Indicator.Count hasRoles() {
    return Probe.hasSamples(selector(CALLS, List.of(), "," + SpanEntry.ROLE_LABEL + "!=\"\""));
  }

  public RequestSelection withInternalRequests(List<String> operations) {
    return new RequestSelection(service, operation, kinds, environment, threshold, operations);
  }

  /** The kinds as OTLP numbers them. */
  public List<Integer> kindNumbers() {
    return kinds.stream().map(BY_NUMBER::indexOf).toList();
  }

  /** Present if the threshold lies inside a bucket. */
  Optional<ThresholdBucket> bucket() {
    return threshold.filter(one -> !one.isBound()).map(one -> new ThresholdBucket(this, one));
  }

  /** Span metrics are deltas, so a plain {@code increase} is an exact sum. */
  @Override
  public Indicator indicator() {
    Indicator.Count part =
        range ->
            bucket()
                .map(bucket -> bucket.notKnownBad(range))
                .or(() -> threshold.map(bound -> upTo(bound.nanos(), range)))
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
    if (operation.isEmpty() && kindsOrIncoming().contains("consumer")) {
      probes.add(messagesCountedTwice());
    }
    return new IndicatorChecks(
        List.of(),
        probes,
        metrics.stream()
            .flatMap(metric -> selectors(metric, ""))
            .map(MetricSelector::parse)
            .toList(),
        Optional.empty());
  }

  /** Span metrics have no messaging attributes, and a receive span can stand for a whole batch. */
  private Probe messagesCountedTwice() {
    String consumers =
        (kinds.isEmpty() ? NOT_NESTED : "") + ",span_kind=\"SPAN_KIND_CONSUMER\",span_name";
    return new Probe(
        "The service has receive spans beside other consumer spans, so a message may count as two requests. Set the operation to the span that processes it.",
        List.of(
            Probe.hasSamples(selector(CALLS, consumers + "=~" + RECEIVE_NAME)),
            Probe.hasSamples(selector(CALLS, consumers + "!~" + RECEIVE_NAME))));
  }

  /** PromQL for the requests up to the bound of a bucket. */
  String upTo(long boundNanos, Duration range) {
    return increase(BUCKETS, ",le=" + quoted(LatencyThreshold.le(boundNanos)), range);
  }

  String increase(String metric, String moreMatchers, Duration range) {
    return selectors(metric, moreMatchers)
        .map(selector -> "increase(%s[%s])".formatted(selector, DurationFields.text(range)))
        .collect(joining(" or ", "sum(", ")"));
  }

  /**
   * Most series have no role, and their kind decides. An SLO that names a kind or an operation also
   * counts nested spans: they may be all that it has, and then its history continues.
   */
  private Stream<String> selectors(String metric, String moreMatchers) {
    return kinds.isEmpty()
        ? Stream.of(
            selector(metric, (operation.isEmpty() ? NOT_NESTED : "") + moreMatchers),
            selector(metric, List.of(), IS_REQUEST + moreMatchers))
        : Stream.of(selector(metric, moreMatchers));
  }

  private List<String> kindsOrIncoming() {
    return kinds.isEmpty() ? INCOMING : kinds;
  }

  private String selector(String metric, String moreMatchers) {
    return selector(metric, kindsOrIncoming(), moreMatchers);
  }

  /**
   * @param spanKinds empty for all
   */
  private String selector(String metric, List<String> spanKinds, String moreMatchers) {
    StringBuilder matchers = new StringBuilder("service=").append(quoted(service));
    if (!operation.isEmpty()) {
      matchers.append(",span_name=").append(quoted(operation));
    }
    if (!environment.isEmpty()) {
      matchers.append("," + ENVIRONMENT_LABEL + "=").append(quoted(environment));
    }
    if (!spanKinds.isEmpty()) {
      String values =
          spanKinds.stream()
              .map(kind -> "SPAN_KIND_" + kind.toUpperCase(Locale.ROOT))
              .collect(joining("|"));
      matchers.append(",span_kind=~").append(quoted(values));
    }
    return "%s{%s%s}".formatted(metric, matchers, moreMatchers);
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
    conditions.add(
        Stream.concat(
                kindsOrIncoming().stream().map(kind -> "kind = " + kind),
                internalRequests.stream().map(name -> "name = " + quoted(name)))
            .collect(joining(" || ", "(", ")")));
    return String.join(" && ", conditions);
  }

  /** A TraceQL condition for the spans of an environment. */
  static String inEnvironment(String environment) {
    return "(" + EnvironmentKeys.traceql(quoted(environment)) + ")";
  }
}
