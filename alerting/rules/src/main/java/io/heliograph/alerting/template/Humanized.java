package io.heliograph.alerting.template;

import io.heliograph.syntax.GoNumbers;
import io.heliograph.templates.TemplateException;
import io.heliograph.templates.TemplateValues;
import java.time.Duration;

/** Formats numbers for humans, with four significant digits. */
final class Humanized {

  private static final String[] GREATER = {"k", "M", "G", "T", "P", "E", "Z", "Y"};
  private static final String[] GREATER_BINARY = {"ki", "Mi", "Gi", "Ti", "Pi", "Ei", "Zi", "Yi"};
  private static final String[] SMALLER = {"m", "u", "n", "p", "f", "a", "z", "y"};

  private static final double NANOS_PER_SECOND = 1e9;

  private Humanized() {}

  /** Converts a number, duration or numeric string to a double. */
  static double number(Object value) {
    return switch (value) {
      case Double number -> number;
      case Long number -> number;
      case Duration duration -> duration.toNanos() / NANOS_PER_SECOND;
      case String text when text.equalsIgnoreCase("nan") -> Double.NaN;
      case String text ->
          GoNumbers.parse(text)
              .orElseThrow(() -> new TemplateException("'" + text + "' (expected: a number)"));
      default -> throw TemplateValues.unexpected(value, "a number");
    };
  }

  private static String digits(double number) {
    return GoNumbers.shortest(number, 4);
  }

  /** Formats with SI prefixes, such as 1.235M. */
  static String metric(double number) {
    if (number == 0 || !Double.isFinite(number)) {
      return digits(number);
    }
    return Math.abs(number) >= 1 ? scaled(number, 1_000, GREATER) : small(number);
  }

  /** Formats with binary prefixes, such as 1.177Mi. */
  static String binary(double number) {
    return Math.abs(number) <= 1 || !Double.isFinite(number)
        ? digits(number)
        : scaled(number, 1_024, GREATER_BINARY);
  }

  private static String scaled(double number, int base, String[] prefixes) {
    double scaledValue = number;
    String prefix = "";
    for (int i = 0; i < prefixes.length && Math.abs(scaledValue) >= base; i++) {
      prefix = prefixes[i];
      scaledValue /= base;
    }
    return digits(scaledValue) + prefix;
  }

  private static String small(double number) {
    double scaledValue = number;
    String prefix = "";
    for (int i = 0; i < SMALLER.length && Math.abs(scaledValue) < 1; i++) {
      prefix = SMALLER[i];
      scaledValue *= 1_000;
    }
    return digits(scaledValue) + prefix;
  }

  /** Seconds as days, hours, minutes and seconds. */
  static String duration(double seconds) {
    if (!Double.isFinite(seconds)) {
      return digits(seconds);
    }
    if (Math.abs(seconds) < 1) {
      return (seconds == 0 ? digits(seconds) : small(seconds)) + "s";
    }
    String sign = seconds < 0 ? "-" : "";
    long wholeSeconds = (long) Math.abs(seconds);
    if (wholeSeconds < 60) {
      return sign + digits(Math.abs(seconds)) + "s";
    }
    String days = wholeSeconds >= 86_400 ? wholeSeconds / 86_400 + "d " : "";
    String hours = wholeSeconds >= 3_600 ? wholeSeconds / 3_600 % 24 + "h " : "";
    return sign + days + hours + wholeSeconds / 60 % 60 + "m " + wholeSeconds % 60 + "s";
  }
}
