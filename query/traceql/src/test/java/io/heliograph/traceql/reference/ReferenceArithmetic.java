package io.heliograph.traceql.reference;

import io.heliograph.traceql.syntax.FieldOperator;
import io.heliograph.traceql.syntax.FieldValue;
import java.math.BigInteger;

/** Calculations with small numbers, whose results are far from the limits of types. */
final class ReferenceArithmetic {

  private ReferenceArithmetic() {}

  static FieldValue calculate(FieldOperator operator, FieldValue left, FieldValue right) {
    boolean divides = operator == FieldOperator.DIVIDE || operator == FieldOperator.REMAINDER;
    if (!left.isNumber() || !right.isNumber() || (divides && right.toDouble() == 0)) {
      return FieldValue.nil();
    }
    boolean isReal = left instanceof FieldValue.Real || right instanceof FieldValue.Real;
    boolean isLeftDuration = left instanceof FieldValue.Duration;
    boolean isRightDuration = right instanceof FieldValue.Duration;
    boolean isRatio = operator == FieldOperator.DIVIDE && isRightDuration;
    boolean isNegativePower = operator == FieldOperator.POWER && right.toDouble() < 0;
    boolean isDuration =
        switch (operator) {
          case ADD, SUBTRACT, MULTIPLY -> isLeftDuration || isRightDuration;
          case DIVIDE -> isLeftDuration && !isRightDuration;
          case REMAINDER -> isLeftDuration;
          default -> false;
        };
    if (isReal || isRatio || isNegativePower) {
      double result = real(operator, left.toDouble(), right.toDouble());
      return isDuration ? new FieldValue.Duration(Math.round(result)) : new FieldValue.Real(result);
    }
    long result = whole(operator, whole(left), whole(right)).longValueExact();
    return isDuration ? new FieldValue.Duration(result) : new FieldValue.Int(result);
  }

  /** The greatest power of the eighth root of 2 that is not above a number. */
  static FieldValue bucket(FieldValue value) {
    if (!value.isNumber() || !Double.isFinite(value.toDouble())) {
      return FieldValue.nil();
    }
    double start = 0;
    for (int step = -512; root(step) <= value.toDouble(); step++) {
      start = root(step);
    }
    long whole = (long) Math.ceil(start);
    return switch (value) {
      case FieldValue.Real _ -> new FieldValue.Real(start);
      case FieldValue.Duration _ -> new FieldValue.Duration(whole);
      default -> new FieldValue.Int(whole);
    };
  }

  private static double root(int step) {
    return Math.scalb(StrictMath.pow(2, Math.floorMod(step, 8) / 8.0), Math.floorDiv(step, 8));
  }

  private static BigInteger whole(FieldValue value) {
    return ReferenceConditions.exact(value).toBigIntegerExact();
  }

  private static BigInteger whole(FieldOperator operator, BigInteger left, BigInteger right) {
    return switch (operator) {
      case ADD -> left.add(right);
      case SUBTRACT -> left.subtract(right);
      case MULTIPLY -> left.multiply(right);
      case DIVIDE -> left.divide(right);
      case REMAINDER -> left.remainder(right);
      case POWER -> left.pow(right.intValueExact());
      default -> throw new IllegalArgumentException("arithmetic: " + operator);
    };
  }

  static double real(FieldOperator operator, double left, double right) {
    return switch (operator) {
      case ADD -> left + right;
      case SUBTRACT -> left - right;
      case MULTIPLY -> left * right;
      case DIVIDE -> right == 0 ? Double.NaN : left / right;
      case REMAINDER -> right == 0 ? Double.NaN : left % right;
      case POWER -> StrictMath.pow(left, right);
      default -> throw new IllegalArgumentException("arithmetic: " + operator);
    };
  }
}
