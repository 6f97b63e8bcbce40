package io.heliograph.traceql.evaluation;

import java.math.BigDecimal;
import java.util.Arrays;

/**
 * A sum of doubles that doesn't depend on their order: it is kept exactly and rounded once. Numbers
 * beyond 2^1000 are added as usual.
 *
 * <p>After J. R. Shewchuk, Adaptive Precision Floating-Point Arithmetic, 1997: the sum is kept as
 * several doubles whose digits don't overlap. For integers below 2^53 that is one.
 */
final class ExactSum {

  private static final double EXACT_MAX = 0x1p1000;

  /** The least one first. */
  private double[] parts = new double[1];

  private int size;
  private double rest;

  void add(double value) {
    if (!(Math.abs(value) <= EXACT_MAX)) {
      rest += value;
      return;
    }
    double high = value;
    int kept = 0;
    for (int part = 0; part < size; part++) {
      double sum = high + parts[part];
      double error = error(high, parts[part], sum);
      if (error != 0) {
        parts[kept++] = error;
      }
      high = sum;
    }
    if (kept == parts.length) {
      parts = Arrays.copyOf(parts, kept + 2);
    }
    parts[kept] = high;
    size = kept + 1;
  }

  /** The rounding error of a sum. */
  private static double error(double left, double right, double sum) {
    double ofRight = sum - left;
    return (left - (sum - ofRight)) + (right - ofRight);
  }

  void add(ExactSum other) {
    for (int part = 0; part < other.size; part++) {
      add(other.parts[part]);
    }
    rest += other.rest;
  }

  double value() {
    if (size <= 1) {
      return (size == 0 ? 0 : parts[0]) + rest;
    }
    BigDecimal sum = BigDecimal.ZERO;
    for (int part = 0; part < size; part++) {
      sum = sum.add(new BigDecimal(parts[part]));
    }
    return sum.doubleValue() + rest;
  }
}
