package io.heliograph.alertingruntime.detection.step;

import io.heliograph.detection.Operation;
import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.metricstore.series.Metric;
import io.heliograph.metricstore.series.OtlpBytes;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.KeyValueView;
import io.heliograph.wire.Slice;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The meaning of a series' values for anomaly detection. Immutable. */
sealed interface SeriesMeaning {

  /** The metric names, in both OTLP and Prometheus form. */
  List<String> METRICS =
      List.of(
          "traces_spanmetrics_calls",
          "traces_spanmetrics_calls_total",
          "traces_spanmetrics_log_duration",
          "traces_spanmetrics_versions",
          "traces_spanmetrics_versions_total",
          "traces_service_graph_request",
          "traces_service_graph_request_total");

  /** Marks an overflow series, which aggregates points beyond a cardinality limit. */
  String OVERFLOW = "otel.metric.overflow";

  /** Spans of an operation, by status. */
  record Calls(Operation operation, boolean areErrors) implements SeriesMeaning {}

  /** Sums of the logarithms of an operation's durations. */
  record LogDurations(Operation operation) implements SeriesMeaning {}

  /** Spans of a version of a service. */
  record Version(String service, String version) implements SeriesMeaning {}

  /** Calls from one service to another. */
  record Edge(String caller, String callee) implements SeriesMeaning {}

  /** An irrelevant series, such as an overflow series. */
  record Nothing() implements SeriesMeaning {}

  static SeriesMeaning of(SelectedSeries series) {
    Metric metric = series.parts().metricMessage();
    Map<String, String> labels = labels(series.parts().attributeList());
    if (!metric.isDelta() || labels.containsKey(OVERFLOW)) {
      return new Nothing();
    }
    return switch (metric.name().replaceFirst("_total$", "")) {
      case "traces_spanmetrics_calls" ->
          new Calls(operation(labels), labels.getOrDefault("status_code", "").endsWith("_ERROR"));
      case "traces_spanmetrics_log_duration" -> new LogDurations(operation(labels));
      case "traces_spanmetrics_versions" ->
          new Version(service(labels), labels.getOrDefault("service_version", ""));
      case "traces_service_graph_request" ->
          new Edge(labels.getOrDefault("client", ""), labels.getOrDefault("server", ""));
      default -> new Nothing();
    };
  }

  private static String service(Map<String, String> labels) {
    return labels.getOrDefault("service", "");
  }

  private static Operation operation(Map<String, String> labels) {
    return new Operation(
        service(labels),
        labels.getOrDefault("span_name", ""),
        labels.getOrDefault("span_kind", ""));
  }

  private static Map<String, String> labels(OtlpBytes attributes) {
    Map<String, String> labels = new HashMap<>();
    AttributesView view =
        new AttributesView()
            .wrapValues(new Slice().wrap(attributes.array(), 0, attributes.length()));
    for (int i = 0; i < view.size(); i++) {
      KeyValueView label = view.at(i);
      labels.put(label.key().utf8(), label.value().content().utf8());
    }
    return labels;
  }
}
