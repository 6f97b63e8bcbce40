package io.heliograph.traceql.syntax;

import io.heliograph.syntax.Place;

/** An expression on a single span: a condition, or a value. Immutable. */
public sealed interface FieldExpr {

  /** Where it is in the query. */
  Place place();

  /** The type of its value, as far as that is known. */
  FieldType type();

  /** A constant. */
  record Literal(FieldValue value, Place place) implements FieldExpr {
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
   * @param ofParent whether the parent's is meant
   */
  record Attribute(Scope scope, String name, boolean ofParent, Place place) implements Field {
    @Override
    public FieldType type() {
      return FieldType.ANY;
    }
  }

  /**
   * A field that is no attribute.
   *
   * @param isScoped whether it is written with its scope, such as {@code span:name}
   */
  record Intrinsic(SpanField field, boolean isScoped, Place place) implements Field {
    @Override
    public FieldType type() {
      return field.type();
    }
  }

  /** The opposite of a condition. */
  record Not(FieldExpr condition, Place place) implements FieldExpr {
    @Override
    public FieldType type() {
      return FieldType.BOOLEAN;
    }
  }

  /** A number with the other sign. */
  record Negative(FieldExpr number, Place place) implements FieldExpr {
    @Override
    public FieldType type() {
      return number.type() == FieldType.DURATION ? FieldType.DURATION : FieldType.NUMBER;
    }
  }

  record Binary(FieldOperator operator, FieldExpr left, FieldExpr right, Place place)
      implements FieldExpr {
    @Override
    public FieldType type() {
      return operator.sort() == FieldOperator.Sort.ARITHMETIC
          ? Arithmetic.type(operator, left.type(), right.type())
          : FieldType.BOOLEAN;
    }
  }
}
