package io.heliograph.logql.template;

import io.heliograph.logql.literal.ByteSize;
import io.heliograph.syntax.Decimal;
import io.heliograph.syntax.GoDuration;
import io.heliograph.templates.Arguments;
import io.heliograph.templates.TemplateException;
import io.heliograph.templates.TemplateFunction;
import java.util.List;
import java.util.function.DoubleBinaryOperator;
import java.util.function.LongBinaryOperator;

/**
 * Template functions for integer and floating-point arithmetic. Strings are converted to numbers.
 */
final class NumberFunctions {

  private static final double NANOS_PER_SECOND = 1e9;

  static final List<TemplateFunction> ALL =
      List.of(
          integers("add", Long::sum),
          TemplateFunction.of("sub", 2, a -> integer(a.value(0)) - integer(a.value(1))),
          integers("mul", (left, right) -> left * right),
          TemplateFunction.of("div", 2, a -> integer(a.value(0)) / divisor(a.value(1))),
          TemplateFunction.of("mod", 2, a -> integer(a.value(0)) % divisor(a.value(1))),
          integers("max", Math::max),
          integers("min", Math::min),
          reals("addf", Double::sum),
          reals("subf", (left, right) -> left - right),
          reals("mulf", (left, right) -> left * right),
          reals("divf", (left, right) -> left / right),
          reals("maxf", Math::max),
          reals("minf", Math::min),
          TemplateFunction.of("ceil", 1, a -> Math.ceil(real(a.value(0)))),
          TemplateFunction.of("floor", 1, a -> Math.floor(real(a.value(0)))),
          new TemplateFunction("round", 2, 3, NumberFunctions::rounded),
          TemplateFunction.of("int", 1, a -> integer(a.value(0))),
          TemplateFunction.of("float64", 1, a -> real(a.value(0))),
          TemplateFunction.of("bytes", 1, a -> bytes(a.text(0))),
          TemplateFunction.of("duration", 1, a -> seconds(a.text(0))),
          TemplateFunction.of("duration_seconds", 1, a -> seconds(a.text(0))));

  private NumberFunctions() {}

  private static TemplateFunction integers(String name, LongBinaryOperator operator) {
    return TemplateFunction.from(
        name,
        1,
        a ->
            a.values(0).stream()
                .mapToLong(NumberFunctions::integer)
                .reduce(operator)
                .orElseThrow());
  }

  private static TemplateFunction reals(String name, DoubleBinaryOperator operator) {
    return TemplateFunction.from(
        name,
        1,
        a ->
            a.values(0).stream().mapToDouble(NumberFunctions::real).reduce(operator).orElseThrow());
  }

  /** Converts a value to an integer; 0 for a string that is not an integer. */
  static long integer(Object value) {
    return switch (value) {
      case Long number -> number;
      case Double number -> number.longValue();
      case Boolean truth -> truth ? 1 : 0;
      case String text -> integer(text);
      default -> 0;
    };
  }

  private static long integer(String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      double number = Decimal.parse(text).orElse(0);
      return number == Math.rint(number) ? (long) number : 0;
    }
  }

  /** Converts a value to a double; 0 for a string that is not a number. */
  private static double real(Object value) {
    return switch (value) {
      case Double number -> number;
      case String text -> Decimal.parse(text).orElse(0);
      default -> integer(value);
    };
  }

  private static long divisor(Object value) {
    long number = integer(value);
    if (number == 0) {
      throw new TemplateException("division by zero");
    }
    return number;
  }

  /**
   * Rounds a number to a given number of decimal places.
   *
   * @param arguments the number, the decimal places, and optionally the fraction at which to round
   *     up
   */
  private static double rounded(Arguments arguments) {
    double number = real(arguments.value(0));
    double roundUpAt = arguments.count() > 2 ? real(arguments.value(2)) : 0.5;
    double power = Math.pow(10, real(arguments.value(1)));
    double digits = Math.abs(number) * power;
    double floor = Math.floor(digits);
    double rounded = digits - floor >= roundUpAt ? Math.ceil(digits) : floor;
    return Math.copySign(rounded / power, number);
  }

  private static long bytes(String text) {
    return (long)
        ByteSize.parse(text)
            .orElseThrow(() ->
                new TemplateException(
                    "bytes: cannot parse the value (expected: a size such as 5MB)"));
  }

  private static double seconds(String text) {
    return GoDuration.nanos(text)
            .orElseThrow(() ->
                new TemplateException(
                    "duration: cannot parse the value (expected: a duration such as 1m30s)"))
        / NANOS_PER_SECOND;
  }
}
