package io.heliograph.alertingruntime.detection;

import io.heliograph.detection.Operation;
import io.heliograph.detection.Step;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import io.opentelemetry.proto.metrics.v1.Sum;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Series as the metric store makes them of spans, as an ordinary OTLP request. */
final class SpanSeries {

  private static final long NANOS = 1_000_000_000;

  private final Map<String, List<NumberDataPoint>> points = new LinkedHashMap<>();
  private String namespace = "";
  private String role = "";

  /** The spans of an operation that ended in a step. */
  SpanSeries spans(long unixSeconds, Operation operation, long good, long errors, double millis) {
    calls(unixSeconds, operation, "STATUS_CODE_UNSET", good);
    calls(unixSeconds, operation, "STATUS_CODE_ERROR", errors);
    return add(
        "traces_spanmetrics_log_duration",
        point(unixSeconds, of(operation)).setAsDouble((good + errors) * Math.log(millis)));
  }

  /** The same for observed spans that each have a sampling weight. */
  SpanSeries sampled(
      long unixSeconds, Operation operation, long good, long errors, double millis, double weight) {
    double omitted = (good + errors) * (weight - 1);
    return spans(
            unixSeconds, operation, Math.round(good * weight), Math.round(errors * weight), millis)
        .add("traces_spanmetrics_omitted", point(unixSeconds, of(operation)).setAsDouble(omitted))
        .add(
            "traces_spanmetrics_omission_chances",
            point(unixSeconds, of(operation)).setAsDouble(omitted / weight));
  }

  /** The same for batches of equal size, of which each takes {@code millis}. */
  SpanSeries batches(
      long unixSeconds, Operation operation, long good, long errors, int size, double millis) {
    String metric = "traces_spanmetrics_batched_messages";
    count(metric, unixSeconds, operation, "STATUS_CODE_UNSET", good * (size - 1));
    count(metric, unixSeconds, operation, "STATUS_CODE_ERROR", errors * (size - 1));
    return spans(unixSeconds, operation, good * size, errors * size, millis / size);
  }

  private void calls(long unixSeconds, Operation operation, String status, long count) {
    count("traces_spanmetrics_calls", unixSeconds, operation, status, count);
  }

  private void count(
      String metric, long unixSeconds, Operation operation, String status, long count) {
    if (count > 0) {
      List<KeyValue> labels = new ArrayList<>(of(operation));
      labels.add(label("status_code", status));
      var _ = add(metric, point(unixSeconds, labels).setAsInt(count));
    }
  }

  SpanSeries version(long unixSeconds, String service, String version) {
    List<KeyValue> labels = List.of(label("service", service), label("service_version", version));
    return add("traces_spanmetrics_versions", point(unixSeconds, labels).setAsInt(1));
  }

  SpanSeries call(long unixSeconds, String client, String server) {
    List<KeyValue> labels = List.of(label("client", client), label("server", server));
    return add("traces_service_graph_request", point(unixSeconds, labels).setAsInt(1));
  }

  /** The share of its limit that a resource of the host {@code db} uses. */
  SpanSeries usage(long unixSeconds, String metric, String key, String value, double share) {
    List<KeyValue> labels = List.of(label("host.name", "db"), label(key, value));
    return add(metric, point(unixSeconds, labels).setAsDouble(share));
  }

  private SpanSeries add(String metric, NumberDataPoint.Builder point) {
    points.computeIfAbsent(metric, name -> new ArrayList<>()).add(point.build());
    return this;
  }

  private static NumberDataPoint.Builder point(long unixSeconds, List<KeyValue> labels) {
    return NumberDataPoint.newBuilder()
        .setStartTimeUnixNano(unixSeconds * NANOS)
        .setTimeUnixNano((unixSeconds + Step.SECONDS) * NANOS)
        .addAllAttributes(labels);
  }

  /** Sets the namespace of the operations that follow. */
  SpanSeries in(String other) {
    namespace = other;
    return this;
  }

  /** Sets the role of the operations that follow. */
  SpanSeries as(String other) {
    role = other;
    return this;
  }

  private List<KeyValue> of(Operation operation) {
    return Stream.of(
            label("service", operation.service()),
            label("service.namespace", namespace),
            label("deployment.environment.name", operation.environment()),
            label("span_kind", operation.kind()),
            label("span_name", operation.name()),
            label("span_role", role))
        .filter(one -> !one.getValue().getStringValue().isEmpty())
        .toList();
  }

  private static KeyValue label(String key, String value) {
    return KeyValue.newBuilder()
        .setKey(key)
        .setValue(AnyValue.newBuilder().setStringValue(value))
        .build();
  }

  ExportMetricsServiceRequest build() {
    ScopeMetrics.Builder scope = ScopeMetrics.newBuilder();
    points.forEach((name, of) ->
        scope.addMetrics(
            Metric.newBuilder()
                .setName(name)
                .setSum(
                    Sum.newBuilder()
                        .setAggregationTemporality(
                            AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA)
                        .setIsMonotonic(!name.endsWith("duration"))
                        .addAllDataPoints(of))));
    return ExportMetricsServiceRequest.newBuilder()
        .addResourceMetrics(ResourceMetrics.newBuilder().addScopeMetrics(scope))
        .build();
  }
}
