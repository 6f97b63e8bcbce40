package io.heliograph.logql.literal;

import io.heliograph.syntax.Decimal;
import java.util.Locale;
import java.util.OptionalDouble;

/** Parses byte sizes, such as {@code 5 MiB}, {@code 3k} or {@code 1,000B}. */
public final class ByteSize {

  private static final String PREFIXES = "kmgtpe";

  private ByteSize() {}

  /**
   * Parses a size, rounded down to whole bytes. Units are case-insensitive and default to bytes.
   */
  public static OptionalDouble parse(String text) {
    String digits = text.indexOf(',') < 0 ? text : text.replace(",", "");
    int end = Decimal.end(digits, 0);
    double factor = factor(digits.substring(end).strip().toLowerCase(Locale.ROOT));
    return end == 0 || factor == 0
        ? OptionalDouble.empty()
        : OptionalDouble.of(Math.floor(Double.parseDouble(digits.substring(0, end)) * factor));
  }

  /** Returns the bytes per unit, or 0 for an unknown unit. */
  private static double factor(String unit) {
    if (unit.isEmpty() || unit.equals("b")) {
      return 1;
    }
    int power = PREFIXES.indexOf(unit.charAt(0)) + 1;
    return switch (unit.substring(1)) {
      case "", "b" -> power == 0 ? 0 : Math.pow(1000, power);
      case "i", "ib" -> power == 0 ? 0 : Math.pow(1024, power);
      default -> 0;
    };
  }
}
