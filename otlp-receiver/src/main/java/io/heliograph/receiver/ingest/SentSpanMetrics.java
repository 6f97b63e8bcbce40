package io.heliograph.receiver.ingest;

import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.Slice;
import io.heliograph.wire.WireCursor;
import io.heliograph.wire.metric.SpanMetricsScope;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Finds the metrics that the server would take for its own span metrics, whose service is a label
 * instead of their resource. Queries recognize them by their instrumentation scope, and anomaly
 * detection by their name and delta temporality.
 */
final class SentSpanMetrics {
  private static final int DELTA = 1;

  private SentSpanMetrics() {}

  /** Searches the ResourceMetrics at a cursor, without moving it. */
  static boolean areIn(WireCursor resourceMetrics) {
    return anyField(
        resourceMetrics,
        OtlpTag.ResourceItems.SCOPE_ITEMS,
        metrics ->
            anyField(metrics, OtlpTag.ScopeItems.SCOPE, SentSpanMetrics::isReservedScope)
                || anyField(metrics, OtlpTag.ScopeItems.ITEMS, SentSpanMetrics::isReadByDetection));
  }

  private static boolean isReservedScope(WireCursor scope) {
    return anyField(scope, OtlpTag.Scope.NAME, name -> text(name).equals(SpanMetricsScope.NAME));
  }

  private static boolean isReadByDetection(WireCursor metric) {
    return anyField(metric, OtlpTag.Metric.NAME, name -> isReservedName(text(name)))
        && IntStream.of(
                OtlpTag.Metric.SUM, OtlpTag.Metric.HISTOGRAM, OtlpTag.Metric.EXPONENTIAL_HISTOGRAM)
            .anyMatch(type -> anyField(metric, type, SentSpanMetrics::isDelta));
  }

  private static boolean isReservedName(String name) {
    return name.startsWith("traces_spanmetrics_") || name.startsWith("traces_service_graph_");
  }

  private static boolean isDelta(WireCursor data) {
    return anyField(
        data, OtlpTag.MetricData.AGGREGATION_TEMPORALITY, value -> value.uint32() == DELTA);
  }

  private static String text(WireCursor field) {
    return new Slice().wrap(field).utf8();
  }

  private static boolean anyField(WireCursor message, int tag, Predicate<WireCursor> condition) {
    WireCursor fields = new WireCursor().reset(message.array(), message.offset(), message.length());
    while (fields.nextField()) {
      if (fields.tag() == tag && condition.test(fields)) {
        return true;
      }
    }
    return false;
  }
}
