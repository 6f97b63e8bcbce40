package io.heliograph.promql.histogram;

/** The comparison of values in Prometheus's test files: equal except for their last digits. */
public final class AlmostEqual {

  private static final double TOLERANCE = 1e-6;
  private static final long STALE_NAN = 0x7ff0000000000002L;

  private AlmostEqual() {}

  /** Whether two numbers are equal, or differ by less than a millionth of the sum of both. */
  public static boolean test(double expected, double actual) {
    if (isStale(expected) || isStale(actual)) {
      return isStale(expected) && isStale(actual);
    }
    if (expected == actual || (Double.isNaN(expected) && Double.isNaN(actual))) {
      return true;
    }
    double difference = Math.abs(expected - actual);
    double size = Math.abs(expected) + Math.abs(actual);
    if (expected == 0 || actual == 0 || size < Double.MIN_NORMAL) {
      return difference < TOLERANCE * Double.MIN_NORMAL;
    }
    return difference / Math.min(size, Double.MAX_VALUE) < TOLERANCE;
  }

  private static boolean isStale(double value) {
    return Double.doubleToRawLongBits(value) == STALE_NAN;
  }

  /**
   * Whether a histogram is what a test expects with a literal: the same schema and zero threshold,
   * almost equal counts and sum, and the same hint if one is spelled out.
   */
  public static boolean test(HistogramLiteral literal, FloatHistogram actual) {
    FloatHistogram expected = literal.histogram();
    return expected.schema().equals(actual.schema())
        && test(expected.count(), actual.count())
        && test(expected.sum(), actual.sum())
        && expected.zero().threshold() == actual.zero().threshold()
        && test(expected.zero().count(), actual.zero().count())
        && test(expected.negative(), actual.negative())
        && test(expected.positive(), actual.positive())
        && (!literal.hasResetHint() || expected.resetHint() == actual.resetHint());
  }

  private static boolean test(BucketCounts expected, BucketCounts actual) {
    if (expected.first() != actual.first() || expected.end() != actual.end()) {
      return false;
    }
    for (int i = expected.first(); i < expected.end(); i++) {
      if (!test(expected.at(i), actual.at(i))) {
        return false;
      }
    }
    return true;
  }
}
