package io.heliograph.promql.aggregation;

import io.heliograph.promql.histogram.CompensatedSum;

/** Computes a mean incrementally. Confined to one thread. */
public final class Mean {

  /**
   * Values are divided by 2^64 before summing, so that the sum does not overflow. The division is
   * exact except for values below 1e-288.
   */
  static final double SCALE = 0x1p-64;

  private final CompensatedSum sum = new CompensatedSum();
  private int count;

  public void add(double value) {
    sum.add(value * SCALE);
    count++;
  }

  public double value() {
    return sum.dividedBy(count * SCALE);
  }
}
