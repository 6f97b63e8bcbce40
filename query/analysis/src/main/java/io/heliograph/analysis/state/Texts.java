package io.heliograph.analysis.state;

import io.heliograph.analysis.schedule.Periods;
import java.math.BigDecimal;
import java.math.MathContext;

/** Formats the figures in reasons. */
final class Texts {

  private static final MathContext DIGITS = new MathContext(3);

  private Texts() {}

  static String percent(double ratio) {
    return number(Math.rint(1e4 * ratio) / 100) + " %";
  }

  static String duration(long nanos) {
    double value = (double) nanos;
    return value < 1e6
        ? number(value / 1e3) + " µs"
        : value < 1e9 ? number(value / 1e6) + " ms" : number(value / 1e9) + " s";
  }

  static String period(long nanos) {
    return Periods.text(nanos);
  }

  private static String number(double value) {
    return BigDecimal.valueOf(value).round(DIGITS).stripTrailingZeros().toPlainString();
  }
}
