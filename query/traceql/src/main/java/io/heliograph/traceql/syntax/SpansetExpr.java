package io.heliograph.traceql.syntax;

import io.heliograph.syntax.SourceRange;
import java.util.List;

/** Selects sets of a trace's spans from its input. Immutable. */
public sealed interface SpansetExpr extends Expr {

  /** The spans for which a condition holds. */
  record Filter(FieldExpr condition, SourceRange location) implements SpansetExpr {}

  /** The spans of both operands, provided that both match (and) or either matches (or). */
  record Logical(boolean isAnd, SpansetExpr left, SpansetExpr right, SourceRange location)
      implements SpansetExpr {}

  /** Determines which spans a structural operator returns. */
  enum Form {
    /** The right side's spans that have the relation to a span of the left side. */
    RIGHT(""),
    /** The right side's spans that have the relation to no span of the left side. */
    NEGATED("!"),
    /** The spans of both sides that have the relation to a span of the other. */
    UNION("&");

    private final String sign;

    Form(String sign) {
      this.sign = sign;
    }

    /** The sign written before the relation. */
    public String sign() {
      return sign;
    }
  }

  /** Selects spans by their relation in the trace tree. */
  record Structural(
      Relation relation, Form form, SpansetExpr left, SpansetExpr right, SourceRange location)
      implements SpansetExpr {}

  /** The sets for which a comparison of numbers holds. */
  record ScalarFilter(
      FieldOperator comparison, ScalarExpr left, ScalarExpr right, SourceRange location)
      implements SpansetExpr {}

  /** Splits each set by the values of fields. */
  record GroupBy(List<FieldExpr> fields, SourceRange location) implements SpansetExpr {
    public GroupBy {
      fields = List.copyOf(fields);
    }
  }

  /** Merges the sets into one per trace. */
  record Coalesce(SourceRange location) implements SpansetExpr {}

  /** Leaves the sets unchanged, and adds fields to the result. */
  record Select(List<FieldExpr> fields, SourceRange location) implements SpansetExpr {
    public Select {
      fields = List.copyOf(fields);
    }
  }

  /** A sequence of stages, each of which receives the output of the previous one. */
  record Pipeline(List<SpansetExpr> stages, SourceRange location) implements SpansetExpr {
    public Pipeline {
      stages = List.copyOf(stages);
    }
  }
}
