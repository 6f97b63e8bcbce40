package io.heliograph.syntax;

import java.math.BigDecimal;
import java.util.OptionalLong;

/** Durations in Go syntax, such as {@code 1h15m30.5s}, extended by days, weeks and years. */
public final class GoDuration {

  private static final long SECOND = 1_000_000_000;
  private static final long MINUTE = 60 * SECOND;
  private static final long HOUR = 60 * MINUTE;
  private static final String[] UNITS = {"d", "h", "m", "s", "ms", "us", "ns"};
  private static final long[] UNIT_NANOS = {24 * HOUR, HOUR, MINUTE, SECOND, 1_000_000, 1_000, 1};

  private GoDuration() {}

  /** Parses a whole string to nanoseconds; empty if it is invalid or overflows a long. */
  public static OptionalLong nanos(String text) {
    return nanos(text, false);
  }

  /** Parses a whole string to nanoseconds, saturating on overflow; empty if it is invalid. */
  public static OptionalLong clamped(String text) {
    return nanos(text, true);
  }

  private static OptionalLong nanos(String text, boolean isClamped) {
    int at = Decimal.afterSign(text, 0);
    if (text.length() == at + 1 && text.charAt(at) == '0') {
      return OptionalLong.of(0);
    }
    if (at == text.length()) {
      return OptionalLong.empty();
    }
    long nanos = 0;
    while (at < text.length()) {
      int unit = Decimal.end(text, at);
      int end = endOfLetters(text, unit);
      long unitNanos = unitNanos(text.substring(unit, end));
      if (unit == at || unitNanos == 0) {
        return OptionalLong.empty();
      }
      double part = Math.rint(Double.parseDouble(text.substring(at, unit)) * unitNanos);
      boolean isTooLong = part >= Long.MAX_VALUE || (long) part > Long.MAX_VALUE - nanos;
      if (isTooLong && !isClamped) {
        return OptionalLong.empty();
      }
      nanos = isTooLong ? Long.MAX_VALUE : nanos + (long) part;
      at = end;
    }
    return OptionalLong.of(text.charAt(0) == '-' ? -nanos : nanos);
  }

  private static int endOfLetters(String text, int from) {
    int at = from;
    while (at < text.length() && Character.isLetter(text.charAt(at))) {
      at++;
    }
    return at;
  }

  /** Returns 0 for an unknown unit. Microseconds may use either Unicode mu character. */
  private static long unitNanos(String unit) {
    return switch (unit) {
      case "ns" -> 1;
      case "us", "\u00b5s", "\u03bcs" -> 1_000;
      case "ms" -> 1_000_000;
      case "s" -> SECOND;
      case "m" -> MINUTE;
      case "h" -> HOUR;
      case "d" -> 24 * HOUR;
      case "w" -> 7 * 24 * HOUR;
      case "y" -> 365 * 24 * HOUR;
      default -> 0;
    };
  }

  /**
   * Formats a duration with the units that it needs, such as {@code 1d5s}. Does not support {@code
   * Long.MIN_VALUE}.
   */
  public static String text(long nanos) {
    if (nanos == 0) {
      return "0s";
    }
    StringBuilder text = new StringBuilder(nanos < 0 ? "-" : "");
    long remainingNanos = Math.abs(nanos);
    for (int unit = 0; unit < UNITS.length; unit++) {
      if (remainingNanos >= UNIT_NANOS[unit]) {
        text.append(remainingNanos / UNIT_NANOS[unit]).append(UNITS[unit]);
        remainingNanos %= UNIT_NANOS[unit];
      }
    }
    return text.toString();
  }

  /**
   * Formats a duration as Go prints it: with one unit below a second, such as {@code 1.5ms}, and
   * otherwise with all units from the largest to seconds, such as {@code 1h0m0.5s}.
   */
  public static String printed(long nanos) {
    if (nanos < 0) {
      return "-" + printed(Math.max(-nanos, 0));
    }
    if (nanos < 1_000) {
      return text(nanos);
    }
    if (nanos < SECOND) {
      return nanos < 1_000_000 ? decimal(nanos, 3) + "\u00b5s" : decimal(nanos, 6) + "ms";
    }
    return (nanos >= HOUR ? nanos / HOUR + "h" : "")
        + (nanos >= MINUTE ? nanos % HOUR / MINUTE + "m" : "")
        + decimal(nanos % MINUTE, 9)
        + "s";
  }

  private static String decimal(long number, int digits) {
    return BigDecimal.valueOf(number, digits).stripTrailingZeros().toPlainString();
  }
}
