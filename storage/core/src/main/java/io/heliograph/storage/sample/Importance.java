package io.heliograph.storage.sample;

import java.util.Arrays;
import java.util.function.IntToDoubleFunction;

/**
 * Divides a page's part of the sample among its <i>units</i>: traces, or classes of similar log
 * records. Confined to one thread.
 *
 * <p>A fixed factor for failures would let the sample grow by that factor during an outage. Each
 * property gets a fixed <i>share</i> of further rows instead, which the units divide in proportion
 * to their values. For example, with a share of 0.5 for failures, one failed trace among 100 of
 * equal size gets the factor 1 + 50. If all have failed, each gets 1 + 0.5.
 */
public final class Importance {

  private final int[] rowCounts;
  private final double[] factors;

  /**
   * @param rowCounts the rows of each unit
   */
  public Importance(int[] rowCounts) {
    this.rowCounts = rowCounts;
    this.factors = new double[rowCounts.length];
    Arrays.fill(factors, 1);
  }

  /**
   * Favours units in proportion to a value.
   *
   * @param share the further rows, as a multiple of those of a uniform sample
   * @param values returns a unit's value, at least 0
   */
  public void favour(double share, IntToDoubleFunction values) {
    double[] shares = new double[factors.length];
    double rows = 0;
    double total = 0;
    for (int unit = 0; unit < factors.length; unit++) {
      shares[unit] = values.applyAsDouble(unit);
      rows += rowCounts[unit];
      total += shares[unit] * rowCounts[unit];
    }
    double scale = total > 0 ? share * rows / total : 0;
    for (int unit = 0; unit < factors.length; unit++) {
      factors[unit] += scale * shares[unit];
    }
  }

  /** The number of rows in each group, given the group of each row. */
  public static int[] count(int[] groupOfRow, int groups) {
    int[] counts = new int[groups];
    for (int group : groupOfRow) {
      counts[group]++;
    }
    return counts;
  }

  /** Raises the factor of a unit, outside the shares. */
  public void atLeast(int unit, double factor) {
    factors[unit] = Math.max(factors[unit], factor);
  }

  /** The binary logarithm of a unit's factor, rounded down. */
  public byte boost(int unit, int max) {
    return (byte) Math.min(max, Math.getExponent(factors[unit]));
  }
}
