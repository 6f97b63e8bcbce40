package io.heliograph.syntax;

import java.util.OptionalLong;

/** Durations in Go syntax, such as {@code 1h15m30.5s}, extended by days, weeks and years. */
public final class GoDuration {

  private static final String[] UNITS = {"d", "h", "m", "s", "ms", "us", "ns"};
  private static final long[] UNIT_NANOS = {
    86_400_000_000_000L, 3_600_000_000_000L, 60_000_000_000L, 1_000_000_000, 1_000_000, 1_000, 1
  };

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
      case "s" -> 1_000_000_000;
      case "m" -> 60_000_000_000L;
      case "h" -> 3_600_000_000_000L;
      case "d" -> 86_400_000_000_000L;
      case "w" -> 7 * 86_400_000_000_000L;
      case "y" -> 365 * 86_400_000_000_000L;
      default -> 0;
    };
  }

  /** Formats a duration with units. Does not support {@code Long.MIN_VALUE}. */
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
}
