package io.heliograph.traceql.evaluation;

import io.heliograph.traceql.syntax.FieldExpr;
import io.heliograph.traceql.syntax.SpanField;
import io.heliograph.traceql.syntax.SpansetExpr;
import io.heliograph.traceql.table.StoredField;
import java.util.List;

/** Says which expressions have to see whole traces. */
public final class TraceNeeds {

  private TraceNeeds() {}

  /** Whether it takes other spans of a trace to say if one is found, or what is said of it. */
  public static boolean needs(SpansetExpr expression) {
    return switch (expression) {
      case SpansetExpr.Filter filter -> needs(filter.condition());
      case SpansetExpr.Logical logical ->
          logical.isAnd() || needs(logical.left()) || needs(logical.right());
      case SpansetExpr.Select select -> need(select.fields());
      case SpansetExpr.Pipeline pipeline -> pipeline.stages().stream().anyMatch(TraceNeeds::needs);
      case SpansetExpr.Structural structural -> true;
      case SpansetExpr.ScalarFilter filter -> true;
      case SpansetExpr.GroupBy group -> true;
      case SpansetExpr.Coalesce coalesce -> true;
    };
  }

  public static boolean need(List<FieldExpr> values) {
    return values.stream().anyMatch(TraceNeeds::needs);
  }

  public static boolean needs(FieldExpr value) {
    return switch (value) {
      case FieldExpr.Literal literal -> false;
      case FieldExpr.Attribute attribute -> attribute.ofParent();
      case FieldExpr.Intrinsic(SpanField field, var isScoped, var place) ->
          StoredField.of(field).isEmpty();
      case FieldExpr.Not not -> needs(not.condition());
      case FieldExpr.Negative negative -> needs(negative.number());
      case FieldExpr.Binary binary -> needs(binary.left()) || needs(binary.right());
    };
  }
}
