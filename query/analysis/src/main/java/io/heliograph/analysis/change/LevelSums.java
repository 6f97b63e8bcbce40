package io.heliograph.analysis.change;

import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Accumulates a series' level for each part of a time range. A mean is an amount divided by a
 * weight: values by their count, an increase by seconds, durations by calls. Confined to one
 * thread.
 */
final class LevelSums {

  private static final double CORRELATION_MAX = 0.9;

  private final TimeParts parts;
  private final boolean isCounter;
  private final double[] amounts;
  private final double[] weights;
  private long firstUnixNanos = Long.MAX_VALUE;
  private long lastUnixNanos = Long.MIN_VALUE;

  LevelSums(TimeParts parts, boolean isCounter) {
    this.parts = parts;
    this.isCounter = isCounter;
    this.amounts = new double[parts.count()];
    this.weights = new double[parts.count()];
  }

  /** Records that the series existed between two times. */
  void seen(long fromUnixNanos, long toUnixNanos) {
    firstUnixNanos = Math.min(firstUnixNanos, Math.max(fromUnixNanos, parts.startUnixNanos()));
    lastUnixNanos = Math.max(lastUnixNanos, toUnixNanos);
  }

  void add(long unixNanos, double amount, double weight) {
    if (Double.isFinite(amount) && weight > 0) {
      amounts[parts.of(unixNanos)] += amount;
      weights[parts.of(unixNanos)] += weight;
    }
  }

  /**
   * Adds a delta point. Times without a point count as zero, but the series exists only from its
   * first point.
   */
  void addCounted(long unixNanos, double amount) {
    for (int part = 0; part < weights.length; part++) {
      weights[part] = parts.seconds(part);
    }
    seen(unixNanos, parts.endUnixNanos());
    amounts[parts.of(unixNanos)] += Double.isFinite(amount) ? amount : 0;
  }

  /** Empty if the series had no value. */
  Optional<MetricLevel> level() {
    double amount = 0;
    double weight = 0;
    for (int part = 0; part < amounts.length; part++) {
      amount += amounts[part];
      weight += weights[part];
    }
    if (weight == 0) {
      return Optional.empty();
    }
    double chance = isCounter ? Math.sqrt(Math.abs(amount) + 1) / weight : 0;
    boolean isSettled =
        2 * (lastUnixNanos - firstUnixNanos) >= parts.endUnixNanos() - parts.startUnixNanos();
    return Optional.of(new MetricLevel(amount / weight, deviation(), chance, isSettled));
  }

  /**
   * The standard deviation of the parts' means, increased by their lag-1 autocorrelation: a
   * drifting series moves further over a long range than its parts suggest (G. V. Bayley and J. M.
   * Hammersley, "The effective number of independent observations in an autocorrelated time
   * series", Journal of the Royal Statistical Society 8, 1946).
   */
  private double deviation() {
    double[] means =
        IntStream.range(0, amounts.length)
            .filter(part -> weights[part] > 0)
            .mapToDouble(part -> amounts[part] / weights[part])
            .toArray();
    if (means.length < 2) {
      return Double.NaN;
    }
    double mean = DoubleStream.of(means).average().orElseThrow();
    double squares = 0;
    double products = 0;
    for (int i = 0; i < means.length; i++) {
      squares += (means[i] - mean) * (means[i] - mean);
      products += i == 0 ? 0 : (means[i] - mean) * (means[i - 1] - mean);
    }
    double correlation = squares == 0 ? 0 : Math.clamp(products / squares, 0, CORRELATION_MAX);
    return Math.sqrt(squares / (means.length - 1) * (1 + correlation) / (1 - correlation));
  }
}
