package io.heliograph.analysis.latency;

import io.heliograph.traceql.metrics.Quantile;
import io.heliograph.traceql.metrics.SpanMetricSeries;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The percentiles of a set of intervals, as TraceQL computes them. Immutable.
 *
 * @param count the number of stored intervals
 * @param nanos by quantile; empty without intervals
 */
record Curve(long count, Map<Double, Long> nanos, boolean isExact) {

  /** The quantiles of the response, ascending. */
  static final List<Double> QUANTILES =
      List.of(0.5, 0.75, 0.9, 0.95, 0.98, 0.99, 0.995, 0.998, 0.999, 0.9995, 0.9999, 0.99999);

  static final double TYPICAL_FROM = 0.25;
  static final double TYPICAL_TO = 0.75;
  static final double DEFAULT_TAIL = 0.99;

  /** A tail with fewer intervals is too small to name its cause with confidence. */
  static final int TAIL_COUNT_MIN = 20;

  private static final List<Double> TAILS = List.of(DEFAULT_TAIL, 0.95, 0.9);

  /** The metrics function whose series {@link #of} takes. */
  static String function(OptionalDouble tailQuantile) {
    return Stream.of(List.of(TYPICAL_FROM), QUANTILES, tailQuantile.stream().boxed().toList())
        .flatMap(List::stream)
        .distinct()
        .map(String::valueOf)
        .collect(Collectors.joining(", ", "quantile_over_time(interval, ", ")"));
  }

  /**
   * @param series the series of one group, with one step and the quantile as the last label
   */
  static Curve of(List<SpanMetricSeries> series, boolean isExact) {
    Map<Double, Long> nanos = new HashMap<>();
    for (SpanMetricSeries one : series) {
      nanos.put(one.labels().getLast().value().toDouble(), Math.round(one.values()[0] * 1e9));
    }
    return new Curve(series.isEmpty() ? 0 : series.getFirst().valueCounts()[0], nanos, isExact);
  }

  /** Returns 0 without intervals. */
  long at(double quantile) {
    return nanos.getOrDefault(quantile, 0L);
  }

  /** The highest of the usual quantiles that leaves enough intervals in the tail. */
  double defaultTail() {
    return TAILS.stream()
        .filter(quantile -> tailCount(quantile) >= TAIL_COUNT_MIN)
        .findFirst()
        .orElse(TAILS.getLast());
  }

  /** The number of intervals from a quantile on, if there are no ties. */
  long tailCount(double quantile) {
    return count + 1 - new Quantile(quantile).rank(count);
  }

  /**
   * Whether the percentiles have divided a set about as intended. Estimates fail to if many
   * intervals lie within their error.
   */
  boolean hasPlausibleBands(IntervalSet set, double tailQuantile) {
    double meanWeight = 1 + set.dropped() / Math.max(1, set.count());
    return isExact
        || count == 0
        || (isNear(set.tail().weightedCount(), meanWeight * tailCount(tailQuantile))
            && isNear(
                set.typical().weightedCount(), meanWeight * count * (TYPICAL_TO - TYPICAL_FROM)));
  }

  private static boolean isNear(long actual, double expected) {
    return Math.abs(actual - expected) <= expected / 4;
  }

  IntervalSet.Limits limits(double tailQuantile) {
    return new IntervalSet.Limits(
        at(TYPICAL_FROM),
        at(TYPICAL_TO),
        at(tailQuantile),
        QUANTILES.stream().map(this::at).toList());
  }
}
