package io.heliograph.traceql.syntax;

/**
 * TraceQL arithmetic. Two integers give an integer, even when divided, unless the result overflows.
 * On overflow, or with a real operand, the result is a real. A duration operand gives a duration,
 * except that dividing two durations gives a ratio.
 */
public final class Arithmetic {

  /** A result whose floating-point estimate is below this fits in a long despite rounding. */
  private static final double INTEGER_MAX = 0x1p62;

  /** Doubles represent integers below this exactly. */
  private static final double EXACT_MAX = 0x1p53;

  /** The bounds of the buckets from 1 to 2: the powers of the eighth root of 2. */
  private static final double[] BUCKET_BOUNDS = {
    1,
    1.0905077326652577,
    1.189207115002721,
    1.2968395546510096,
    1.4142135623730951,
    1.5422108254079407,
    1.681792830507429,
    1.8340080864093424
  };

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

  /** Returns the result, or {@link FieldValue.Nil} for a non-numeric operand or division by 0. */
  public static FieldValue calculate(FieldOperator operator, FieldValue left, FieldValue right) {
    if (!left.isNumber() || !right.isNumber() || (divides(operator) && right.toDouble() == 0)) {
      return FieldValue.nil();
    }
    FieldType type = type(operator, FieldType.of(left), FieldType.of(right));
    double real = calculate(operator, left.toDouble(), right.toDouble());
    boolean isRatio = operator == FieldOperator.DIVIDE && right instanceof FieldValue.Duration;
    if (isInteger(left) && isInteger(right) && !isRatio && fits(operator, real, right)) {
      long integer = calculate(operator, integer(left), integer(right), real);
      return type == FieldType.DURATION ? duration(integer) : new FieldValue.Int(integer);
    }
    return type == FieldType.DURATION ? duration(Math.round(real)) : new FieldValue.Real(real);
  }

  /** Negates a number. Returns {@link FieldValue.Nil} for other values. */
  public static FieldValue negate(FieldValue value) {
    return switch (value) {
      case FieldValue.Int(long number) when number != Long.MIN_VALUE -> new FieldValue.Int(-number);
      case FieldValue.Duration(long nanos) -> duration(-nanos);
      default -> value.isNumber() ? new FieldValue.Real(-value.toDouble()) : FieldValue.nil();
    };
  }

  /**
   * Rounds a number down to a scale with eight buckets per doubling, and keeps its type. For
   * example, all integers from 1,024 to 1,116 give 1,024, and 1,117 begins the next bucket. Numbers
   * that are not positive give 0, and other values give {@link FieldValue.Nil}.
   */
  public static FieldValue bucket(FieldValue value) {
    double number = value.toDouble();
    if (!value.isNumber() || !Double.isFinite(number)) {
      return FieldValue.nil();
    }
    double start = number > 0 ? bucketStart(bucketNumber(number)) : 0;
    return switch (value) {
      case FieldValue.Duration _ -> duration((long) Math.ceil(start));
      case FieldValue.Int _ -> new FieldValue.Int((long) Math.ceil(start));
      default -> new FieldValue.Real(start);
    };
  }

  /** Numbers the buckets of positive numbers. Bucket 0 begins at 1. */
  public static int bucketNumber(double number) {
    int doublings = Math.getExponent(number);
    double mantissa = Math.scalb(number, -doublings);
    int bucket = BUCKET_BOUNDS.length * doublings - 1;
    for (double bound : BUCKET_BOUNDS) {
      bucket += bound <= mantissa ? 1 : 0;
    }
    return bucket;
  }

  /** The least number in a bucket. */
  public static double bucketStart(int bucket) {
    int count = BUCKET_BOUNDS.length;
    return Math.scalb(BUCKET_BOUNDS[Math.floorMod(bucket, count)], Math.floorDiv(bucket, count));
  }

  private static boolean divides(FieldOperator operator) {
    return operator == FieldOperator.DIVIDE || operator == FieldOperator.REMAINDER;
  }

  private static boolean isInteger(FieldValue value) {
    return value instanceof FieldValue.Int || value instanceof FieldValue.Duration;
  }

  private static long integer(FieldValue value) {
    return value instanceof FieldValue.Duration(long nanos)
        ? nanos
        : ((FieldValue.Int) value).number();
  }

  private static boolean fits(FieldOperator operator, double result, FieldValue right) {
    return operator == FieldOperator.POWER
        ? integer(right) >= 0 && Math.abs(result) < EXACT_MAX
        : Math.abs(result) < INTEGER_MAX;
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
      default ->
          throw new IllegalArgumentException("not an arithmetic operator: " + operator.text());
    };
  }

  /** Calculates with doubles. Division by 0 gives NaN. */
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
      default ->
          throw new IllegalArgumentException("not an arithmetic operator: " + operator.text());
    };
  }

  /** Excludes the minimum long, so that every duration can be negated and printed. */
  private static FieldValue duration(long nanos) {
    return new FieldValue.Duration(Math.max(nanos, -Long.MAX_VALUE));
  }
}
