package io.heliograph.promql.syntax;

import io.heliograph.syntax.Token;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An operator between two expressions. */
public enum BinaryOperator {
  OR("or", 1, Kind.SET),
  AND("and", 2, Kind.SET),
  UNLESS("unless", 2, Kind.SET),
  EQUAL("==", 3, Kind.COMPARISON),
  NOT_EQUAL("!=", 3, Kind.COMPARISON),
  LESS("<", 3, Kind.COMPARISON),
  LESS_OR_EQUAL("<=", 3, Kind.COMPARISON),
  GREATER(">", 3, Kind.COMPARISON),
  GREATER_OR_EQUAL(">=", 3, Kind.COMPARISON),
  /** Keeps the part of a histogram below a value. */
  TRIM_UPPER("</", 3, Kind.TRIM),
  /** Keeps the part of a histogram above a value. */
  TRIM_LOWER(">/", 3, Kind.TRIM),
  ADD("+", 4, Kind.ARITHMETIC),
  SUBTRACT("-", 4, Kind.ARITHMETIC),
  MULTIPLY("*", 5, Kind.ARITHMETIC),
  DIVIDE("/", 5, Kind.ARITHMETIC),
  MODULO("%", 5, Kind.ARITHMETIC),
  ATAN2("atan2", 5, Kind.ARITHMETIC),
  POWER("^", 6, Kind.ARITHMETIC);

  /** The class of an operator. */
  public enum Kind {
    ARITHMETIC,
    COMPARISON,
    SET,
    TRIM
  }

  /** The precedence of a unary sign. It equals that of multiplication, so -2^2 is -(2^2). */
  static final int SIGN_PRECEDENCE = 5;

  private static final Map<String, BinaryOperator> BY_TEXT =
      Stream.of(values()).collect(Collectors.toMap(BinaryOperator::text, Function.identity()));

  private final String text;
  private final int precedence;
  private final Kind kind;

  BinaryOperator(String text, int precedence, Kind kind) {
    this.text = text;
    this.precedence = precedence;
    this.kind = kind;
  }

  /** The operator for a token, ignoring case, if it has at least the given precedence. */
  public static Optional<BinaryOperator> of(Token token, int precedence) {
    return token.kind() == Token.Kind.SIGN || token.kind() == Token.Kind.WORD
        ? Optional.ofNullable(BY_TEXT.get(token.text().toLowerCase(Locale.ROOT)))
            .filter(operator -> operator.precedence >= precedence)
        : Optional.empty();
  }

  /** The symbol or keyword in PromQL. */
  public String text() {
    return text;
  }

  public Kind kind() {
    return kind;
  }

  /** The minimum precedence of the right operand: {@code a ^ b ^ c} is {@code a ^ (b ^ c)}. */
  public int rightPrecedence() {
    return this == POWER ? precedence : precedence + 1;
  }

  /** Applies the operator. A comparison returns 1 for true and 0 for false. */
  public double calculate(double left, double right) {
    return switch (this) {
      case ADD -> left + right;
      case SUBTRACT -> left - right;
      case MULTIPLY -> left * right;
      case DIVIDE -> left / right;
      case MODULO -> left % right;
      case POWER -> power(left, right);
      case ATAN2 -> Math.atan2(left, right);
      default -> isTrue(left, right) ? 1 : 0;
    };
  }

  /** Follows IEEE 754, whereas the JDK returns NaN for 1 to the power of NaN or infinity. */
  private static double power(double base, double exponent) {
    boolean isOne = base == 1 || (base == -1 && Double.isInfinite(exponent));
    return isOne ? 1 : Math.pow(base, exponent);
  }

  /** Whether this comparison holds. */
  public boolean isTrue(double left, double right) {
    return switch (this) {
      case EQUAL -> left == right;
      case NOT_EQUAL -> left != right;
      case LESS -> left < right;
      case LESS_OR_EQUAL -> left <= right;
      case GREATER -> left > right;
      case GREATER_OR_EQUAL -> left >= right;
      default -> throw new IllegalStateException("unknown comparison operator: " + this);
    };
  }
}
