package io.heliograph.alerting.query;

/** The expression that a rule evaluates. Its {@code toString} is the form that people are shown. */
public sealed interface Expression permits PromqlExpression, StoreExpression {

  /** As it was written; positions in messages refer to it. */
  String text();

  Language language();

  /**
   * Reads an expression in PromQL.
   *
   * @throws io.heliograph.syntax.SyntaxException if it makes no sense
   */
  static PromqlExpression parse(String text) {
    return PromqlExpression.parse(text);
  }
}
