package io.heliograph.traceql.syntax;

import io.heliograph.syntax.SourceRange;

/** An expression on a single span: a condition, or a value. Immutable. */
public sealed interface FieldExpr {

  /** The expression's location in the query. */
  SourceRange location();

  /** The static type of the expression's value. */
  FieldType type();

  /** A constant. */
  record Literal(FieldValue value, SourceRange location) implements FieldExpr {
    @Override
    public FieldType type() {
      return FieldType.of(value);
    }
  }

  /** A field that is read from a span. */
  sealed interface Field extends FieldExpr {}

  /**
   * An attribute.
   *
   * @param ofParent whether it refers to the parent span's attribute
   */
  record Attribute(Scope scope, String name, boolean ofParent, SourceRange location)
      implements Field {
    @Override
    public FieldType type() {
      return FieldType.ANY;
    }
  }

  /**
   * An intrinsic field, as opposed to an attribute.
   *
   * @param isScoped whether it is written with its scope, such as {@code span:name}
   */
  record Intrinsic(IntrinsicField field, boolean isScoped, SourceRange location) implements Field {
    @Override
    public FieldType type() {
      return field.type();
    }
  }

  /**
   * A field of one of the two spans of an interval.
   *
   * @param isFrom whether it is read from the span of the first point
   */
  record OfPoint(boolean isFrom, Field field, SourceRange location) implements Field {
    @Override
    public FieldType type() {
      return field.type();
    }
  }

  /** A logical negation. */
  record Not(FieldExpr condition, SourceRange location) implements FieldExpr {
    @Override
    public FieldType type() {
      return FieldType.BOOLEAN;
    }
  }

  /** An arithmetic negation. */
  record Negative(FieldExpr number, SourceRange location) implements FieldExpr {
    @Override
    public FieldType type() {
      return number.type() == FieldType.DURATION ? FieldType.DURATION : FieldType.NUMBER;
    }
  }

  /** A number that is rounded down by {@link Arithmetic#bucket}. */
  record Bucket(FieldExpr number, SourceRange location) implements FieldExpr {
    @Override
    public FieldType type() {
      return number.type() == FieldType.DURATION ? FieldType.DURATION : FieldType.NUMBER;
    }
  }

  record Binary(FieldOperator operator, FieldExpr left, FieldExpr right, SourceRange location)
      implements FieldExpr {
    @Override
    public FieldType type() {
      return operator.sort() == FieldOperator.Sort.ARITHMETIC
          ? Arithmetic.type(operator, left.type(), right.type())
          : FieldType.BOOLEAN;
    }
  }
}
