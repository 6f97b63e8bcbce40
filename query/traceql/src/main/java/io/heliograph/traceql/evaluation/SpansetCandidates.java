package io.heliograph.traceql.evaluation;

import io.heliograph.storage.filter.Filter;
import io.heliograph.traceql.condition.CandidateFilter;
import io.heliograph.traceql.syntax.SpansetExpr;

/** Derives store filters from a spanset expression, to select candidates before reading spans. */
public final class SpansetCandidates {

  private SpansetCandidates() {}

  /** Returns a filter that matches at least one span of every trace in the result. */
  public static Filter ofTrace(SpansetExpr expression) {
    Filter own =
        switch (expression) {
          case SpansetExpr.Logical(boolean isAnd, var left, var right, var location) ->
              isAnd
                  ? CandidateFilter.rarer(ofTrace(left), ofTrace(right))
                  : CandidateFilter.or(ofTrace(left), ofTrace(right));
          case SpansetExpr.Structural structural ->
              structural.form() == SpansetExpr.Form.NEGATED
                  ? ofTrace(structural.right())
                  : CandidateFilter.rarer(ofTrace(structural.left()), ofTrace(structural.right()));
          case SpansetExpr.Pipeline pipeline ->
              pipeline.stages().stream()
                  .map(SpansetCandidates::ofTrace)
                  .reduce(Filter.ALL, CandidateFilter::rarer);
          default -> Filter.ALL;
        };
    return CandidateFilter.rarer(ofSpans(expression), own);
  }

  /** Returns a filter that matches every span in the result. */
  public static Filter ofSpans(SpansetExpr expression) {
    return switch (expression) {
      case SpansetExpr.Filter filter -> CandidateFilter.of(filter.condition());
      case SpansetExpr.Logical logical ->
          CandidateFilter.or(ofSpans(logical.left()), ofSpans(logical.right()));
      case SpansetExpr.Structural structural ->
          structural.form() == SpansetExpr.Form.UNION
              ? CandidateFilter.or(ofSpans(structural.left()), ofSpans(structural.right()))
              : ofSpans(structural.right());
      case SpansetExpr.Pipeline pipeline ->
          CandidateFilter.and(
              pipeline.stages().stream().map(SpansetCandidates::ofSpans).toArray(Filter[]::new));
      case SpansetExpr.ScalarFilter filter -> Filter.ALL;
      case SpansetExpr.GroupBy group -> Filter.ALL;
      case SpansetExpr.Coalesce coalesce -> Filter.ALL;
      case SpansetExpr.Select select -> Filter.ALL;
    };
  }
}
