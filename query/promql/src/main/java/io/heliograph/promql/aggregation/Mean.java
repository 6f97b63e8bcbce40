package io.heliograph.promql.aggregation;

import io.heliograph.promql.histogram.CompensatedSum;

/** The mean of numbers that come one after the other. Confined to one thread. */
public final class Mean {

  /**
   * Numbers are added up divided by 2^64, which is exact, so that the sum does not overflow. Only
   * those below 1e-288 lose digits by it.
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
