package io.heliograph.traceql.evaluation;

import io.heliograph.storage.filter.Filter;
import io.heliograph.traceql.condition.CandidateFilter;
import io.heliograph.traceql.syntax.FieldExpr;
import io.heliograph.traceql.syntax.Relation;
import io.heliograph.traceql.syntax.SpansetExpr;
import java.util.List;
import java.util.Optional;

/**
 * The two sides of <code>{ a } &gt; { b }</code> or <code>{ b } &lt; { a }</code>, in a query that
 * reads no other spans than those of such pairs. Immutable.
 */
public record DirectRelation(Filter parents, Filter children) {

  /**
   * @param operands the values that are read from the expression's result
   */
  public static Optional<DirectRelation> of(SpansetExpr expression, List<FieldExpr> operands) {
    List<SpansetExpr> stages = IntervalSpans.stages(expression).toList();
    if (!(stages.getFirst() instanceof SpansetExpr.Structural pair
            && pair.left() instanceof SpansetExpr.Filter left
            && pair.right() instanceof SpansetExpr.Filter right)
        || (pair.relation() != Relation.CHILD && pair.relation() != Relation.PARENT)
        || pair.form() == SpansetExpr.Form.NEGATED
        || WholeTraceAnalysis.need(List.of(left.condition(), right.condition()))
        || WholeTraceAnalysis.need(operands)
        || stages.stream().skip(1).anyMatch(WholeTraceAnalysis::needs)) {
      return Optional.empty();
    }
    Filter first = CandidateFilter.of(left.condition());
    Filter second = CandidateFilter.of(right.condition());
    return Optional.of(
        pair.relation() == Relation.CHILD
            ? new DirectRelation(first, second)
            : new DirectRelation(second, first));
  }
}
