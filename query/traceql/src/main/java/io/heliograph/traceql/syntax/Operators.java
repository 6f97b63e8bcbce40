package io.heliograph.traceql.syntax;

import io.heliograph.syntax.SourceRange;
import io.heliograph.syntax.SyntaxException;
import io.heliograph.syntax.Token;
import io.heliograph.syntax.Tokens;
import io.heliograph.traceql.syntax.FieldOperator.Sort;
import java.util.Optional;

/**
 * Resolves an operator outside braces by its operand types: {@code >} compares numbers, but selects
 * children between spansets. Confined to one thread.
 */
record Operators(Tokens tokens) {

  Expr combine(Token operator, Expr left, Expr right) {
    SourceRange location = left.location().to(right.location());
    if (left instanceof SpansetExpr first && right instanceof SpansetExpr second) {
      return spans(operator, first, second, location);
    }
    if (left instanceof ScalarExpr first && right instanceof ScalarExpr second) {
      return numbers(operator, first, second, location);
    }
    if (left instanceof SpansetExpr || right instanceof SpansetExpr) {
      throw invalidOperands(operator, "two numbers, or spans on both sides");
    }
    return series(operator, left, right, location);
  }

  private SyntaxException invalidOperands(Token operator, String expected) {
    return tokens.error(
        operator.location(),
        "invalid operands of " + operator.text() + " (expected: " + expected + ")");
  }

  private SpansetExpr spans(
      Token operator, SpansetExpr left, SpansetExpr right, SourceRange location) {
    String text = operator.text();
    if (text.equals("&&") || text.equals("||")) {
      return new SpansetExpr.Logical(text.equals("&&"), left, right, location);
    }
    for (SpansetExpr.Form form : SpansetExpr.Form.values()) {
      for (Relation relation : Relation.values()) {
        if (text.equals(form.sign() + relation.text())) {
          return new SpansetExpr.Structural(relation, form, left, right, location);
        }
      }
    }
    throw invalidOperands(operator, "numbers");
  }

  private Expr numbers(
      Token operatorToken, ScalarExpr left, ScalarExpr right, SourceRange location) {
    FieldOperator operator = fieldOperator(operatorToken, "spans");
    if (operator.sort() == Sort.COMPARISON) {
      return new SpansetExpr.ScalarFilter(operator, left, right, location);
    }
    if (left instanceof ScalarExpr.Constant(FieldValue first, SourceRange ignored)
        && right instanceof ScalarExpr.Constant(FieldValue second, SourceRange alsoIgnored)) {
      FieldValue result = Arithmetic.calculate(operator, first, second);
      if (!Double.isFinite(result.toDouble())) {
        throw invalidOperands(operatorToken, "a finite result");
      }
      return new ScalarExpr.Constant(result, location);
    }
    return new ScalarExpr.Calculation(operator, left, right, location);
  }

  /** Returns the arithmetic or comparison operator for a token, and fails for any other. */
  private FieldOperator fieldOperator(Token operatorToken, String expectedOperands) {
    Optional<FieldOperator> operator =
        FieldOperator.of(operatorToken.text())
            .filter(known -> known.sort() == Sort.ARITHMETIC || known.sort() == Sort.COMPARISON);
    return operator.orElseThrow(() -> invalidOperands(operatorToken, expectedOperands));
  }

  private Expr series(Token operatorToken, Expr left, Expr right, SourceRange location) {
    FieldOperator operator = fieldOperator(operatorToken, "spans");
    MetricExpr first = series(operatorToken, left);
    MetricExpr second = series(operatorToken, right);
    if (operator.sort() == Sort.COMPARISON) {
      if (first instanceof MetricExpr.Constant
          || !(right instanceof ScalarExpr.Constant(FieldValue number, SourceRange ignored))) {
        throw invalidOperands(operatorToken, "series and then a number");
      }
      return new MetricExpr.Threshold(first, operator, number, location);
    }
    if (isDuration(left) || isDuration(right)) {
      throw invalidOperands(operatorToken, "series, or a number without a unit");
    }
    return new MetricExpr.Calculation(operator, first, second, location);
  }

  private MetricExpr series(Token operatorToken, Expr side) {
    return switch (side) {
      case MetricExpr.Comparison comparison ->
          throw invalidOperands(operatorToken, "series that are not from compare()");
      case MetricExpr series -> series;
      case ScalarExpr.Constant(FieldValue value, SourceRange location) ->
          new MetricExpr.Constant(value, location);
      default -> throw invalidOperands(operatorToken, "series, or a number");
    };
  }

  private static boolean isDuration(Expr side) {
    return side instanceof ScalarExpr.Constant(FieldValue.Duration duration, SourceRange location);
  }
}
