package io.heliograph.alertingruntime.detection.step;

import io.heliograph.base.tenant.ServiceId;
import io.heliograph.detection.Operation;
import io.heliograph.detection.Operation.Role;
import io.heliograph.detection.Step;
import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.metricstore.series.Metric;
import io.heliograph.wire.metric.SpanMetricsScope;
import io.heliograph.wire.trace.SpanEntry;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The meaning of a series' values for anomaly detection. Immutable. */
sealed interface SeriesMeaning {

  /** The names of the metrics of operations, in both OTLP and Prometheus form. */
  List<String> METRICS =
      List.of(
          "traces_spanmetrics_calls",
          "traces_spanmetrics_calls_total",
          "traces_spanmetrics_log_duration",
          "traces_spanmetrics_omitted",
          "traces_spanmetrics_delayed_omitted",
          "traces_spanmetrics_omission_chances",
          "traces_spanmetrics_delayed_omission_chances",
          "traces_spanmetrics_versions",
          "traces_spanmetrics_versions_total",
          "traces_service_graph_request",
          "traces_service_graph_request_total");

  /** The names of the metrics of all other signals. */
  List<String> FEATURE_METRICS =
      List.of(
          "traces_spanmetrics_latency_native",
          "traces_spanmetrics_batched_messages",
          "traces_spanmetrics_instance_log_duration",
          "traces_spanmetrics_error_patterns",
          "traces_service_graph_client_log_duration",
          "traces_service_graph_network_log_duration");

  /** Marks an overflow series, which aggregates points beyond a cardinality limit. */
  String OVERFLOW = "otel.metric.overflow";

  /** Spans of an operation by status, or occurrences of an error pattern. */
  record Calls(Operation operation, boolean areErrors) implements SeriesMeaning {}

  /** The same for spans whose role shows that they are requests, although their kind may not. */
  record Entries(Calls calls) implements SeriesMeaning {}

  /** The part of an operation's calls that are messages of batches, besides the first of each. */
  record Batched(Operation operation, boolean areErrors) implements SeriesMeaning {}

  /** Sums of the logarithms of an operation's durations. */
  record LogDurations(Operation operation) implements SeriesMeaning {}

  /** One of the two sums of an operation's {@link Sampling}. */
  record Sampled(Operation operation, boolean areChances) implements SeriesMeaning {}

  /** An exponential histogram of an operation's durations. */
  record Histogram(Operation operation) implements SeriesMeaning {}

  /** Counts with the sums of the logarithms of their durations in microseconds. */
  record LogMicros(Operation operation, boolean areErrors) implements SeriesMeaning {}

  /** The same for the requests of an instance. */
  record Requests(Step.Placement placement, boolean areErrors) implements SeriesMeaning {}

  /** Spans of a version of a service. */
  record Version(Step.Deploy running) implements SeriesMeaning {}

  /** Calls from one service to another. */
  record Edge(Step.Call call) implements SeriesMeaning {}

  /** An irrelevant series, such as an overflow series. */
  record Nothing() implements SeriesMeaning {}

  static SeriesMeaning of(SelectedSeries series, Function<ServiceId, String> naming) {
    Metric metric = series.parts().metricMessage();
    Map<String, String> labels = SeriesLabels.of(series.parts());
    if (!metric.isDelta() || labels.containsKey(OVERFLOW)) {
      return new Nothing();
    }
    for (String label : List.of("service", "client", "server")) {
      String namespace = labels.getOrDefault(SpanMetricsScope.namespaceKey(label), "");
      labels.computeIfPresent(label, (_, plain) -> naming.apply(new ServiceId(namespace, plain)));
    }
    String name = metric.name().replaceFirst("_total$", "");
    return switch (metric.type()) {
      case HISTOGRAM -> ofHistogram(name, labels);
      case EXPONENTIAL_HISTOGRAM ->
          name.equals("traces_spanmetrics_latency_native")
              ? new Histogram(Role.SPANS.ofLabels(labels))
              : new Nothing();
      default -> ofSum(name, labels);
    };
  }

  private static SeriesMeaning ofSum(String name, Map<String, String> labels) {
    return switch (name) {
      case "traces_spanmetrics_calls" -> {
        Calls calls = new Calls(Role.SPANS.ofLabels(labels), areErrors(labels));
        yield SpanEntry.REQUEST_ROLE.equals(labels.get(SpanEntry.ROLE_LABEL))
            ? new Entries(calls)
            : calls;
      }
      case "traces_spanmetrics_batched_messages" ->
          new Batched(Role.SPANS.ofLabels(labels), areErrors(labels));
      case "traces_spanmetrics_log_duration" -> new LogDurations(Role.SPANS.ofLabels(labels));
      case "traces_spanmetrics_omitted", "traces_spanmetrics_delayed_omitted" ->
          new Sampled(Role.SPANS.ofLabels(labels), false);
      case "traces_spanmetrics_omission_chances", "traces_spanmetrics_delayed_omission_chances" ->
          new Sampled(Role.SPANS.ofLabels(labels), true);
      case "traces_spanmetrics_error_patterns" ->
          new Calls(Role.ERROR_PATTERN.ofLabels(labels), false);
      case "traces_spanmetrics_versions" ->
          new Version(
              new Step.Deploy(
                  service(labels),
                  labels.getOrDefault("service_version", ""),
                  Operation.environmentOf(labels)));
      case "traces_service_graph_request" -> new Edge(Step.Call.ofLabels(labels));
      default -> new Nothing();
    };
  }

  private static SeriesMeaning ofHistogram(String name, Map<String, String> labels) {
    return switch (name) {
      case "traces_spanmetrics_instance_log_duration" ->
          new Requests(Step.Placement.ofLabels(labels), areErrors(labels));
      case "traces_service_graph_client_log_duration" ->
          new LogMicros(Role.CALL.ofLabels(labels), areErrors(labels));
      case "traces_service_graph_network_log_duration" ->
          new LogMicros(Role.NETWORK.ofLabels(labels), false);
      default -> new Nothing();
    };
  }

  private static boolean areErrors(Map<String, String> labels) {
    return labels.getOrDefault("status_code", "").endsWith("_ERROR");
  }

  private static String service(Map<String, String> labels) {
    return labels.getOrDefault("service", "");
  }
}
