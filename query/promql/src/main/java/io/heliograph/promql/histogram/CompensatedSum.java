package io.heliograph.promql.histogram;

/**
 * A sum that tracks its rounding error (Neumaier's variant of Kahan summation), so that small
 * values are not lost when large ones cancel out. Confined to one thread.
 */
public final class CompensatedSum {

  private double sum;
  private double lost;

  public void add(double value) {
    double next = sum + value;
    lost += roundingError(sum, value, next);
    sum = next;
  }

  public double value() {
    return sum + lost;
  }

  /** The sum without its rounding error. */
  double rounded() {
    return sum;
  }

  /** The rounding error. */
  double lost() {
    return lost;
  }

  /** The compensated sum divided by {@code divisor}. */
  public double dividedBy(double divisor) {
    return (sum + lost) / divisor;
  }

  /** The rounding error of the addition {@code a + b = rounded}. */
  public static double roundingError(double a, double b, double rounded) {
    // Knuth's two-sum has no branch that depends on the data; it is NaN if a step overflows.
    double ofB = rounded - a;
    double error = (a - (rounded - ofB)) + (b - ofB);
    return Double.isNaN(error) ? errorNearOverflow(a, b, rounded) : error;
  }

  private static double errorNearOverflow(double a, double b, double rounded) {
    if (Double.isInfinite(rounded)) {
      return 0;
    }
    return Math.abs(a) >= Math.abs(b) ? (a - rounded) + b : (b - rounded) + a;
  }
}
