package io.heliograph.logql.literal;

/**
 * Parses the common forms of numbers and durations from bytes, without allocation. For any other
 * input the result is NaN, and the caller uses the general parser.
 */
public final class PlainNumbers {

  /**
   * This many digits and their power of ten are exact doubles, so one division rounds correctly.
   */
  private static final int DIGITS_MAX = 15;

  private static final double[] POWERS = {
    1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15
  };

  private PlainNumbers() {}

  /** Parses {@code text[from, to)} if it is digits with at most one decimal point. */
  public static double decimal(byte[] text, int from, int to) {
    long mantissa = 0;
    int point = -1;
    for (int at = from; at < to; at++) {
      int digit = text[at] - '0';
      if (digit >= 0 && digit <= 9) {
        mantissa = 10 * mantissa + digit;
      } else if (text[at] == '.' && point < 0) {
        point = at;
      } else {
        return Double.NaN;
      }
    }
    int digits = point < 0 ? to - from : to - from - 1;
    if (digits == 0 || digits > DIGITS_MAX) {
      return Double.NaN;
    }
    return mantissa / POWERS[point < 0 ? 0 : to - point - 1];
  }

  /** Parses {@code text[from, to)} if it is such a decimal followed by s, ms, us or ns. */
  public static double durationNanos(byte[] text, int from, int to) {
    if (to - from < 2 || text[to - 1] != 's') {
      return Double.NaN;
    }
    double nanos =
        switch (text[to - 2]) {
          case 'm' -> decimal(text, from, to - 2) * 1e6;
          case 'u' -> decimal(text, from, to - 2) * 1e3;
          case 'n' -> decimal(text, from, to - 2);
          default -> decimal(text, from, to - 1) * 1e9;
        };
    return nanos < Long.MAX_VALUE ? Math.rint(nanos) : Double.NaN;
  }
}
