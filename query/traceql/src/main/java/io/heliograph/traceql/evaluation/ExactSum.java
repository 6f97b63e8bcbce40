package io.heliograph.traceql.evaluation;

import java.util.Arrays;

/**
 * An order-independent sum of doubles: it is kept exactly and rounded once. Magnitudes above 2^1000
 * use ordinary addition.
 *
 * <p>Follows J. R. Shewchuk, Adaptive Precision Floating-Point Arithmetic, 1997: the sum is stored
 * as several non-overlapping doubles. Integers below 2^53 need only one.
 */
public final class ExactSum {

  /** Memory use of an instance with a few parts. */
  public static final int SIZE_BYTES = 80;

  private static final double EXACT_MAX = 0x1p1000;

  /** The partial sums, smallest magnitude first. */
  private double[] parts = new double[1];

  private int size;
  private double rest;

  /** Adds an integer exactly, even if no double can represent it. */
  public void addInteger(long value) {
    long low = value & 0xffff_ffffL;
    add((double) (value - low));
    add((double) low);
  }

  public void add(double value) {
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
    double roundedRight = sum - left;
    return (left - (sum - roundedRight)) + (right - roundedRight);
  }

  public void add(ExactSum other) {
    for (int part = 0; part < other.size; part++) {
      add(other.parts[part]);
    }
    rest += other.rest;
  }

  /** Numbers whose exact sum is this one. */
  public double[] terms() {
    double[] terms = Arrays.copyOf(parts, size + 1);
    terms[size] = rest;
    return terms;
  }

  public double value() {
    if (size == 0) {
      return rest;
    }
    int next = size - 1;
    double sum = parts[next];
    double error = 0;
    while (next > 0 && error == 0) {
      double before = sum;
      next--;
      sum = before + parts[next];
      error = error(before, parts[next], sum);
    }
    // A tie was rounded to even, but the smaller parts break the tie.
    if (next > 0 && (error < 0) == (parts[next - 1] < 0) && (sum + 2 * error) - sum == 2 * error) {
      sum += 2 * error;
    }
    return sum + rest;
  }
}
