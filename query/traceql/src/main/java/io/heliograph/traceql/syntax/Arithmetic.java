package io.heliograph.traceql.syntax;

/**
 * Calculates with numbers. Two integers make an integer, also when they are divided, unless it is
 * too large for one; then, and with reals, the result is a real. Calculations with a duration make
 * a duration, except that two durations have a ratio.
 */
public final class Arithmetic {

  /** Results below it are integers for sure, however the estimate of them is rounded. */
  private static final double WHOLE_MAX = 0x1p62;

  /** Below it a double is exact. */
  private static final double EXACT_MAX = 0x1p53;

  private Arithmetic() {}

  /** The type of the result. */
  static FieldType type(FieldOperator operator, FieldType left, FieldType right) {
    boolean isDuration =
        switch (operator) {
          case DIVIDE -> left == FieldType.DURATION && right != FieldType.DURATION;
          case REMAINDER -> left == FieldType.DURATION;
          case POWER -> false;
          default -> left == FieldType.DURATION || right == FieldType.DURATION;
        };
    return isDuration ? FieldType.DURATION : FieldType.NUMBER;
  }

  /** The result; {@link FieldValue.Nil} if a side is no number, or for a division by 0. */
  public static FieldValue calculate(FieldOperator operator, FieldValue left, FieldValue right) {
    if (!left.isNumber() || !right.isNumber() || (divides(operator) && right.toDouble() == 0)) {
      return FieldValue.nil();
    }
    FieldType type = type(operator, FieldType.of(left), FieldType.of(right));
    double real = calculate(operator, left.toDouble(), right.toDouble());
    boolean isRatio = operator == FieldOperator.DIVIDE && right instanceof FieldValue.Duration;
    if (isWhole(left) && isWhole(right) && !isRatio && fits(operator, real, right)) {
      long whole = calculate(operator, whole(left), whole(right), real);
      return type == FieldType.DURATION ? duration(whole) : new FieldValue.Int(whole);
    }
    return type == FieldType.DURATION ? duration(Math.round(real)) : new FieldValue.Real(real);
  }

  /** The number with the other sign; {@link FieldValue.Nil} if it is none. */
  public static FieldValue negate(FieldValue value) {
    return switch (value) {
      case FieldValue.Int(long number) when number != Long.MIN_VALUE -> new FieldValue.Int(-number);
      case FieldValue.Duration(long nanos) -> duration(-nanos);
      default -> value.isNumber() ? new FieldValue.Real(-value.toDouble()) : FieldValue.nil();
    };
  }

  private static boolean divides(FieldOperator operator) {
    return operator == FieldOperator.DIVIDE || operator == FieldOperator.REMAINDER;
  }

  private static boolean isWhole(FieldValue value) {
    return value instanceof FieldValue.Int || value instanceof FieldValue.Duration;
  }

  private static long whole(FieldValue value) {
    return value instanceof FieldValue.Duration(long nanos)
        ? nanos
        : ((FieldValue.Int) value).number();
  }

  private static boolean fits(FieldOperator operator, double result, FieldValue right) {
    return operator == FieldOperator.POWER
        ? whole(right) >= 0 && Math.abs(result) < EXACT_MAX
        : Math.abs(result) < WHOLE_MAX;
  }

  /**
   * @param real the result as a double
   */
  private static long calculate(FieldOperator operator, long left, long right, double real) {
    return switch (operator) {
      case ADD -> left + right;
      case SUBTRACT -> left - right;
      case MULTIPLY -> left * right;
      case DIVIDE -> left / right;
      case REMAINDER -> left % right;
      case POWER -> (long) real;
      default -> throw new IllegalArgumentException("arithmetic operator: " + operator.text());
    };
  }

  /** The same for doubles; NaN for a division by 0. */
  public static double calculate(FieldOperator operator, double left, double right) {
    if (divides(operator) && right == 0) {
      return Double.NaN;
    }
    return switch (operator) {
      case ADD -> left + right;
      case SUBTRACT -> left - right;
      case MULTIPLY -> left * right;
      case DIVIDE -> left / right;
      case REMAINDER -> left % right;
      case POWER -> StrictMath.pow(left, right);
      default -> throw new IllegalArgumentException("arithmetic operator: " + operator.text());
    };
  }

  /** The least number is none, so that each duration has an opposite and can be written. */
  private static FieldValue duration(long nanos) {
    return new FieldValue.Duration(Math.max(nanos, -Long.MAX_VALUE));
  }
}
