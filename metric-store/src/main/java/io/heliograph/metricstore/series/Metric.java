package io.heliograph.metricstore.series;

import java.util.Arrays;
import java.util.Comparator;

/**
 * A metric as sent, without its scope and resource.
 *
 * @param temporality OTLP's code: 0 unspecified, 1 delta, 2 cumulative; 0 for types without one
 * @param monotonic true only for monotonic sums
 * @param metadata OTLP bytes of a KeyValueList, sorted by key; empty if there is none
 */
public record Metric(
    String name,
    String unit,
    String description,
    MetricType type,
    int temporality,
    boolean monotonic,
    OtlpBytes metadata) {

  /** Orders by name, then by the other components. */
  public static final Comparator<Metric> ORDER =
      Comparator.comparing(Metric::name)
          .thenComparing(Metric::unit)
          .thenComparing(Metric::type)
          .thenComparingInt(Metric::temporality)
          .thenComparing(Metric::monotonic)
          .thenComparing(Metric::description)
          .thenComparing(metric -> metric.metadata.array(), Arrays::compareUnsigned);

  private static final int DELTA = 1;

  /** Whether the metric has delta temporality. */
  public boolean isDelta() {
    return temporality == DELTA;
  }

  /** Whether values only increase, except at counter resets. */
  public boolean isCounter() {
    return type != MetricType.GAUGE && !isDelta() && (type != MetricType.SUM || monotonic);
  }
}
