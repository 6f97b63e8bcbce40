package io.heliograph.logindex.searchbox;

import java.util.List;

/** A query, or a part of one. Immutable. */
public sealed interface Expression {

  /** The expression's location in the query. */
  Span span();

  /** The empty query, which matches every record. */
  record Everything(Span span) implements Expression {}

  record AllOf(List<Expression> parts, Span span) implements Expression {
    public AllOf {
      parts = List.copyOf(parts);
    }
  }

  record AnyOf(List<Expression> parts, Span span) implements Expression {
    public AnyOf {
      parts = List.copyOf(parts);
    }
  }

  record Negation(Expression part, Span span) implements Expression {}

  /** A search in the body. */
  record Text(Criterion criterion, Span span) implements Expression {}

  /** A search in the body that looks like a condition, but whose name is not a field. */
  record TextWithColon(Name name, Criterion criterion, Span span) implements Expression {}

  /** A condition on a field. */
  record Condition(Name name, Criterion criterion, Span span) implements Expression {}

  /**
   * The name of a field.
   *
   * @param isQuoted whether the name was quoted, which always makes it an attribute key
   */
  record Name(String text, boolean isQuoted, Span span) {}
}
