package io.heliograph.traceql.syntax;

/**
 * Recognizes {@code nestedSetParent < 0}, with which Grafana selects root spans. The number is -1
 * exactly for the spans without a parent ID, so the test needs no other span.
 */
public final class RootTest {

  private RootTest() {}

  /** Returns the same test of {@code span:parentID}, or any other expression unchanged. */
  public static FieldExpr simplify(FieldExpr expression) {
    if (expression
            instanceof
            FieldExpr.Binary(
                FieldOperator operator,
                FieldExpr.Intrinsic field,
                FieldExpr.Literal(FieldValue.Int(long number), var constantRange),
                var range)
        && field.field() == IntrinsicField.NESTED_SET_PARENT) {
      boolean isRoot =
          (operator == FieldOperator.LESS && number == 0)
              || (operator == FieldOperator.EQUAL && number == -1);
      if (isRoot || (operator == FieldOperator.GREATER_OR_EQUAL && number == 0)) {
        return new FieldExpr.Binary(
            isRoot ? FieldOperator.EQUAL : FieldOperator.NOT_EQUAL,
            new FieldExpr.Intrinsic(IntrinsicField.PARENT_ID, true, field.location()),
            new FieldExpr.Literal(FieldValue.nil(), constantRange),
            range);
      }
    }
    return expression;
  }
}
