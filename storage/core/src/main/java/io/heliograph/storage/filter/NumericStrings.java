package io.heliograph.storage.filter;

import io.heliograph.storage.filter.Filter.Comparison;
import java.math.BigDecimal;
import java.math.RoundingMode;

/**
 * Orders strings that are decimal numbers, as journald and Loki's clients send them, by value.
 *
 * <p>A comparison is typed, so {@code >= 500} misses "503", and {@code >= "500"} matches "99".
 * Filters are stored in deletions, so a new kind of filter would be a new format of their frames.
 * The order is therefore written as a regular expression. A greater number has more integer digits,
 * or a greater digit after an equal start: above 42.5 are {@code [1-9]\d{2,}}, {@code [5-9]\d} and
 * {@code 4[3-9]} with any fraction, {@code 42\.[6-9]\d*} and {@code 42\.50*[1-9]\d*}.
 */
public final class NumericStrings {

  private static final String FRACTION = "(\\.\\d+)?";

  private NumericStrings() {}

  /** Like {@link Filter#compare} for an order, which also applies to strings if it has a number. */
  public static Filter compare(Field field, Comparison order, Value value) {
    Filter typed = Filter.compare(field, order, value);
    // Without this condition, the expression would also match the strings inside a map.
    Filter isString = Filter.compare(field, Comparison.GREATER_OR_EQUAL, Value.of(""));
    return value instanceof Value.Int || value instanceof Value.Real
        ? Filter.or(typed, Filter.and(isString, new Filter.Regex(field, pattern(order, value))))
        : typed;
  }

  /** The expression for an order with a number, which is bounded to 21 digits on each side. */
  public static String pattern(Comparison order, Value value) {
    double real = value instanceof Value.Real(double given) ? Math.clamp(given, -1e21, 1e21) : 0;
    BigDecimal number =
        value instanceof Value.Int(long whole) ? new BigDecimal(whole) : BigDecimal.valueOf(real);
    String size = number.abs().setScale(21, RoundingMode.UP).stripTrailingZeros().toPlainString();
    boolean isGreater = order == Comparison.GREATER || order == Comparison.GREATER_OR_EQUAL;
    boolean orEqual = order == Comparison.GREATER_OR_EQUAL || order == Comparison.LESS_OR_EQUAL;
    String sign = isGreater ? "\\+?" : "-";
    // Above -5 are all numbers without a minus sign, and the negative ones of a size below 5.
    return (number.signum() == 0 ? orEqual : (number.signum() < 0) == isGreater)
        ? sign + "\\d+" + FRACTION + (isGreater ? "|-" : "|\\+?") + sizes(size, false, orEqual)
        : sign + sizes(size, true, orEqual);
  }

  /** Nests the digits from the last to the first, which keeps the expression short. */
  private static String sizes(String size, boolean isGreater, boolean orEqual) {
    int point = (size + ".").indexOf('.');
    String more = isGreater ? (point < size.length() ? "" : "\\.") + "0*[1-9]\\d*" : "[^\\s\\S]";
    String rest = "(" + more + (!orEqual ? ")" : point < size.length() ? "|0*)" : "|(\\.0+)?)");
    for (int at = size.length() - 1; at >= 0; at--) {
      int digit = size.charAt(at) - '0';
      rest = (at == point ? "\\." : digit) + rest;
      if (at != point && digit != (isGreater ? 9 : 0)) {
        rest += "|[" + (isGreater ? (digit + 1) + "-9]" : "0-" + (digit - 1) + "]");
        rest += at < point ? "\\d{" + (point - at - 1) + "}" + FRACTION : "\\d*";
      }
      // A string that ends within the fraction is less.
      rest = "(" + rest + (!isGreater && at >= point && at != point + 1 ? "|)" : ")");
    }
    String lengths = isGreater ? "[1-9]\\d{" + point + ",}" : "\\d{1," + (point - 1) + "}";
    return "0*(" + rest + (isGreater || point > 1 ? "|" + lengths + FRACTION : "") + ")";
  }
}
