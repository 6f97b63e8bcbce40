package io.heliograph.promql.syntax;

import io.heliograph.syntax.Token;
import io.heliograph.syntax.Token.Kind;
import io.heliograph.syntax.Tokens;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * Parses duration expressions. Confined to one thread.
 *
 * @param seconds converts a literal to seconds
 */
record DurationParser(Tokens tokens, ToDoubleFunction<Token> seconds) {

  private static final String WHERE = "duration";

  /** A range or a step. */
  DurationExpr positive() {
    Token first = tokens.peek();
    DurationExpr duration = duration(0);
    if (duration instanceof DurationExpr.Literal(double length, boolean ignored) && length <= 0) {
      throw tokens.error(first.location(), "invalid duration: " + length + " s (expected: > 0)");
    }
    return duration;
  }

  /** An offset. Arithmetic needs parentheses, because {@code x offset 1m + y} is a sum. */
  DurationExpr ofOffset() {
    boolean isNegative = tokens.takeMinus();
    DurationExpr offset = operand();
    return isNegative ? negative(offset) : offset;
  }

  private DurationExpr duration(int precedence) {
    tokens.begin();
    DurationExpr left = signed();
    for (Optional<BinaryOperator> next = operator(precedence);
        next.isPresent();
        next = operator(precedence)) {
      BinaryOperator operator = next.get();
      Token operatorToken = tokens.next();
      DurationExpr right = duration(operator.rightPrecedence());
      if ((operator == BinaryOperator.DIVIDE || operator == BinaryOperator.MODULO)
          && right instanceof DurationExpr.Literal(double length, boolean ignored)
          && length == 0) {
        throw tokens.error(operatorToken.location(), "duration divided by 0");
      }
      left = new DurationExpr.Binary(left, operator, right);
    }
    tokens.end(1);
    return left;
  }

  private Optional<BinaryOperator> operator(int precedence) {
    return BinaryOperator.of(tokens.peek(), precedence)
        .filter(operator -> operator.kind() == BinaryOperator.Kind.ARITHMETIC)
        .filter(operator -> operator != BinaryOperator.ATAN2);
  }

  private DurationExpr signed() {
    if (tokens.take("-")) {
      return negative(duration(BinaryOperator.SIGN_PRECEDENCE + 1));
    }
    return tokens.take("+") ? duration(BinaryOperator.SIGN_PRECEDENCE + 1) : operand();
  }

  private static DurationExpr negative(DurationExpr duration) {
    return duration instanceof DurationExpr.Literal(double length, boolean isDuration)
        ? new DurationExpr.Literal(-length, isDuration)
        : new DurationExpr.Negative(duration);
  }

  private DurationExpr operand() {
    Token token = tokens.peek();
    if (token.is("(")) {
      DurationExpr inner = tokens.inParentheses(WHERE, () -> duration(0));
      return inner instanceof DurationExpr.Parentheses
          ? inner
          : new DurationExpr.Parentheses(inner);
    }
    if (token.kind() == Kind.NUMBER || token.kind() == Kind.DURATION) {
      double length = seconds.applyAsDouble(tokens.next());
      if (!Modifiers.isInRange(length)) {
        throw tokens.error(
            token.location(),
            "duration is too long: " + token.text() + " (expected: <= 292 years)");
      }
      return new DurationExpr.Literal(length, token.kind() == Kind.DURATION);
    }
    return call();
  }

  private DurationExpr call() {
    if (tokens.takeWord("step")) {
      tokens.expectNoArguments(WHERE);
      return new DurationExpr.Step();
    }
    if (tokens.takeWord("range")) {
      tokens.expectNoArguments(WHERE);
      return new DurationExpr.Range();
    }
    boolean isMax = tokens.takeWord("max_of");
    if (!isMax && !tokens.takeWord("min_of")) {
      throw tokens.unexpected(WHERE, "a number, such as 5m, step() or range()");
    }
    tokens.expect("(", WHERE);
    DurationExpr left = duration(0);
    tokens.expect(",", WHERE);
    DurationExpr right = duration(0);
    tokens.expect(")", WHERE);
    return new DurationExpr.Extreme(isMax, left, right);
  }
}
