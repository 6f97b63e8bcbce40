package io.heliograph.traceql.syntax;

import io.heliograph.syntax.SourceRange;
import java.util.Optional;
import java.util.stream.Stream;

/** A number computed from a spanset. Immutable. */
public sealed interface ScalarExpr extends Expr {

  /** A constant: an integer, a real or a duration. */
  record Constant(FieldValue value, SourceRange location) implements ScalarExpr {}

  /** Aggregate functions over a spanset. */
  enum Function {
    COUNT("count"),
    MIN("min"),
    MAX("max"),
    AVERAGE("avg"),
    SUM("sum");

    private final String text;

    Function(String text) {
      this.text = text;
    }

    /** The function's name in queries. */
    public String text() {
      return text;
    }

    static Optional<Function> of(String text) {
      return Stream.of(values()).filter(function -> function.text.equals(text)).findFirst();
    }
  }

  /**
   * An aggregate over the spanset.
   *
   * @param field the field to aggregate; empty for the count
   */
  record Aggregate(Function function, Optional<FieldExpr> field, SourceRange location)
      implements ScalarExpr {}

  record Calculation(
      FieldOperator operator, ScalarExpr left, ScalarExpr right, SourceRange location)
      implements ScalarExpr {}

  /** A number computed from the spans that a pipeline selects from the set. */
  record OfSpans(SpansetExpr spans, ScalarExpr value, SourceRange location) implements ScalarExpr {}
}
