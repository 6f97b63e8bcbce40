package io.heliograph.traceql.evaluation;

import io.heliograph.traceql.syntax.FieldExpr;
import io.heliograph.traceql.syntax.IntrinsicField;
import io.heliograph.traceql.syntax.RootTest;
import io.heliograph.traceql.syntax.ScalarExpr;
import io.heliograph.traceql.syntax.SpansetExpr;
import io.heliograph.traceql.table.StoredField;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Determines which expressions need whole traces. */
public final class WholeTraceAnalysis {

  private static final Set<IntrinsicField> OF_TRACE =
      Set.of(
          IntrinsicField.TRACE_DURATION,
          IntrinsicField.TRACE_FAILED,
          IntrinsicField.ROOT_NAME,
          IntrinsicField.ROOT_SERVICE);

  private WholeTraceAnalysis() {}

  /** Whether a span's match, or its result fields, depend on other spans of its trace. */
  public static boolean needs(SpansetExpr expression) {
    return switch (expression) {
      case SpansetExpr.Filter filter -> needs(filter.condition());
      case SpansetExpr.Logical logical ->
          logical.isAnd() || needs(logical.left()) || needs(logical.right());
      case SpansetExpr.Select select -> need(select.fields());
      case SpansetExpr.Pipeline pipeline ->
          pipeline.stages().stream().anyMatch(WholeTraceAnalysis::needs);
      case SpansetExpr.Structural structural -> true;
      case SpansetExpr.ScalarFilter filter -> true;
      case SpansetExpr.GroupBy group -> true;
      case SpansetExpr.Coalesce coalesce -> true;
      case SpansetExpr.Interval interval -> true;
    };
  }

  /**
   * Whether an expression reads only the spans that pass its filters, as <code>
   * { a } &amp;&amp; { b }</code> and <code>{ a } | count() &gt; 2</code> do.
   */
  static boolean needsOnlyMatches(SpansetExpr expression) {
    return switch (expression) {
      case SpansetExpr.Filter filter -> !needs(filter.condition());
      case SpansetExpr.Logical logical ->
          needsOnlyMatches(logical.left()) && needsOnlyMatches(logical.right());
      case SpansetExpr.Select select -> !need(select.fields());
      case SpansetExpr.GroupBy group -> !need(group.fields());
      case SpansetExpr.Pipeline pipeline ->
          pipeline.stages().stream().allMatch(WholeTraceAnalysis::needsOnlyMatches);
      case SpansetExpr.ScalarFilter filter ->
          needsOnlyMatches(filter.left()) && needsOnlyMatches(filter.right());
      case SpansetExpr.Coalesce _ -> true;
      case SpansetExpr.Structural _, SpansetExpr.Interval _ -> false;
    };
  }

  private static boolean needsOnlyMatches(ScalarExpr number) {
    return switch (number) {
      case ScalarExpr.Constant _ -> true;
      case ScalarExpr.Aggregate aggregate -> !need(aggregate.field().stream().toList());
      case ScalarExpr.Calculation both ->
          needsOnlyMatches(both.left()) && needsOnlyMatches(both.right());
      case ScalarExpr.OfSpans nested ->
          needsOnlyMatches(nested.spans()) && needsOnlyMatches(nested.value());
    };
  }

  public static boolean need(List<FieldExpr> values) {
    return values.stream().anyMatch(WholeTraceAnalysis::needs);
  }

  public static boolean needs(FieldExpr value) {
    return anyField(value, field -> StoredField.of(field).isEmpty());
  }

  /** Whether a value depends on more than the two spans of an interval. */
  static boolean needsThirdSpan(FieldExpr value) {
    return anyField(
        value,
        field ->
            switch (field) {
              case FieldExpr.OfPoint ofPoint -> needsThirdSpan(ofPoint.field());
              case FieldExpr.Intrinsic own when own.field() == IntrinsicField.INTERVAL -> false;
              default -> needs(field);
            });
  }

  /** Whether a value depends on more than its span and the fields of its trace as a whole. */
  static boolean needsTree(FieldExpr value) {
    return anyField(
        value,
        field ->
            needs(field)
                && !(field instanceof FieldExpr.Intrinsic own && OF_TRACE.contains(own.field())));
  }

  private static boolean anyField(FieldExpr value, Predicate<FieldExpr.Field> test) {
    return switch (RootTest.simplify(value)) {
      case FieldExpr.Literal literal -> false;
      case FieldExpr.Field field -> test.test(field);
      case FieldExpr.Not not -> anyField(not.condition(), test);
      case FieldExpr.Bucket bucket -> anyField(bucket.number(), test);
      case FieldExpr.Negative negative -> anyField(negative.number(), test);
      case FieldExpr.Binary binary ->
          anyField(binary.left(), test) || anyField(binary.right(), test);
    };
  }
}
