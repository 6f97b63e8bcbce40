package io.heliograph.syntax;

import java.util.OptionalDouble;

/** Parses decimal numbers with an optional exponent. */
public final class Decimal {

  private Decimal() {}

  /** Parses a whole string as a number. Accepts the names of infinity and NaN, ignoring case. */
  public static OptionalDouble parse(String text) {
    int digits = afterSign(text, 0);
    int end = end(text, digits);
    if (end == digits) {
      return special(text, digits);
    }
    if (end < text.length() && (text.charAt(end) | 0x20) == 'e') {
      int exponent = afterSign(text, end + 1);
      int exponentEnd = endOfDigits(text, exponent);
      end = exponentEnd == exponent ? end : exponentEnd;
    }
    return end == text.length()
        ? OptionalDouble.of(Double.parseDouble(text))
        : OptionalDouble.empty();
  }

  private static OptionalDouble special(String text, int from) {
    String name = text.substring(from);
    if (name.equalsIgnoreCase("nan")) {
      return OptionalDouble.of(Double.NaN);
    }
    if (!name.equalsIgnoreCase("inf") && !name.equalsIgnoreCase("infinity")) {
      return OptionalDouble.empty();
    }
    return OptionalDouble.of(
        text.startsWith("-") ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY);
  }

  static int afterSign(String text, int from) {
    boolean hasSign =
        from < text.length() && (text.charAt(from) == '-' || text.charAt(from) == '+');
    return hasSign ? from + 1 : from;
  }

  /** The end of a run of digits with at most one point; {@code from} if there is no digit. */
  public static int end(String text, int from) {
    int integerEnd = endOfDigits(text, from);
    if (integerEnd == text.length() || text.charAt(integerEnd) != '.') {
      return integerEnd;
    }
    int fraction = endOfDigits(text, integerEnd + 1);
    return fraction - from == 1 ? from : fraction;
  }

  private static int endOfDigits(String text, int from) {
    int at = from;
    while (at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9') {
      at++;
    }
    return at;
  }
}
