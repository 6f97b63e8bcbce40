package io.heliograph.traceql.syntax;

import io.heliograph.regex.Regex;
import io.heliograph.syntax.SourceRange;
import io.heliograph.syntax.Token;
import io.heliograph.syntax.Tokens;

/** Checks the types of field expressions. Confined to one thread. */
record FieldTypes(Tokens tokens) {

  void requireBoolean(FieldExpr expression, String subject) {
    require(expression.type().mayBeBoolean(), expression, subject, "true or false");
  }

  void requireNumber(FieldExpr expression, String subject) {
    require(expression.type().mayBeNumber(), expression, subject, "a number");
  }

  private void require(boolean isValid, FieldExpr expression, String subject, String expected) {
    if (!isValid) {
      throw tokens.error(
          expression.location(),
          subject + ": " + expression.type() + " (expected: " + expected + ")");
    }
  }

  /**
   * Checks the operand types of an operator.
   *
   * @param operatorToken the operator's token, for error messages
   */
  void check(FieldOperator operator, Token operatorToken, FieldExpr left, FieldExpr right) {
    String side = "operand of " + operator.text();
    switch (operator.sort()) {
      case LOGIC -> {
        requireBoolean(left, side);
        requireBoolean(right, side);
      }
      case ARITHMETIC -> {
        requireNumber(left, side);
        requireNumber(right, side);
      }
      case REGEX -> regex(left, right, side);
      case COMPARISON -> comparison(operator, operatorToken, left.type(), right.type());
    }
  }

  private void comparison(
      FieldOperator operator, Token operatorToken, FieldType left, FieldType right) {
    boolean isEquality = operator == FieldOperator.EQUAL || operator == FieldOperator.NOT_EQUAL;
    if (!left.mayEqual(right) || (!isEquality && !(left.hasOrder() && right.hasOrder()))) {
      String problem = left + " " + operator.text() + " " + right;
      String expected = isEquality ? "values of one type" : "two numbers or two strings";
      throw tokens.error(operatorToken.location(), problem + " (expected: " + expected + ")");
    }
  }

  private void regex(FieldExpr left, FieldExpr right, String side) {
    FieldType type = left.type();
    require(type == FieldType.ANY || type == FieldType.TEXT, left, side, "a string");
    if (!(right
        instanceof FieldExpr.Literal(FieldValue.Text(String pattern), SourceRange location))) {
      throw tokens.error(right.location(), side + " (expected: a regular expression in quotes)");
    }
    try {
      Regex.compileWithAnyDot(pattern);
    } catch (IllegalArgumentException e) {
      throw tokens.error(location, "invalid regular expression: " + e.getMessage());
    }
    tokens.countRegex(pattern, location);
  }
}
