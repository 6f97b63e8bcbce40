package io.heliograph.query.trace.red;

import com.google.common.primitives.Longs;
import io.heliograph.api.v1.DurationHistogram;
import io.heliograph.api.v1.GraphNode;
import io.heliograph.api.v1.OperationMetrics;
import io.heliograph.api.v1.SpanMetrics;
import io.heliograph.tracestore.catalogue.OperationSeries;
import io.heliograph.tracestore.red.Red;
import java.util.List;

/** Converts RED metrics (rate, errors, duration) to API messages. */
public final class RedMessages {

  /** A percentile is the harmonic mean of its bucket's bounds, which differ by 9%. */
  private static final double PERCENTILE_ERROR = 0.044;

  private RedMessages() {}

  public static SpanMetrics metrics(Red red, boolean withHistogram) {
    SpanMetrics.Builder message =
        SpanMetrics.newBuilder()
            .setSpanCount(red.spanCount())
            .setErrorCount(red.errorCount())
            .setDurationNanos(red.durationNanos())
            .setDurationSeconds(red.durationSeconds())
            .setStoredSpanCount(red.storedSpanCount())
            .setP50Nanos(red.durations().quantile(0.5))
            .setP90Nanos(red.durations().quantile(0.9))
            .setP99Nanos(red.durations().quantile(0.99))
            .setPercentileError(PERCENTILE_ERROR);
    if (withHistogram) {
      message.setHistogram(
          DurationHistogram.newBuilder()
              .setZeroCount(red.durations().zeroCount())
              .setOffset(red.durations().offset())
              .addAllCounts(Longs.asList(red.durations().counts())));
    }
    return message.build();
  }

  public static List<OperationMetrics.Step> steps(
      List<OperationSeries.Step> steps, boolean withHistograms) {
    return steps.stream()
        .map(step ->
            OperationMetrics.Step.newBuilder()
                .setStartUnixNano(Math.max(0, step.startUnixNanos()))
                .setMetrics(metrics(step.red(), withHistograms))
                .build())
        .toList();
  }

  public static GraphNode node(io.heliograph.tracestore.red.GraphNode node) {
    return name(node).toBuilder().setSpanCondition(NodeConditions.of(node)).build();
  }

  /** A node without its span condition, which takes about 1 kB for a database. */
  public static GraphNode name(io.heliograph.tracestore.red.GraphNode node) {
    return GraphNode.newBuilder().setType(type(node)).setName(node.name()).build();
  }

  public static GraphNode.Type type(io.heliograph.tracestore.red.GraphNode node) {
    return switch (node.type()) {
      case SERVICE -> GraphNode.Type.TYPE_SERVICE;
      case DATABASE -> GraphNode.Type.TYPE_DATABASE;
      case MESSAGING -> GraphNode.Type.TYPE_MESSAGING;
      case EXTERNAL -> GraphNode.Type.TYPE_EXTERNAL;
    };
  }
}
