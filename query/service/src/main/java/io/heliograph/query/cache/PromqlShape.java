package io.heliograph.query.cache;

import static com.google.common.math.LongMath.saturatedAdd;
import static com.google.common.math.LongMath.saturatedMultiply;
import static com.google.common.math.LongMath.saturatedSubtract;
import static io.heliograph.query.cache.StepTimes.NANOS_PER_MILLI;

import com.google.common.collect.Range;
import io.heliograph.promql.evaluation.PromqlQuery;
import io.heliograph.promql.evaluation.QueryContext;
import io.heliograph.promql.evaluation.ReferenceTime;
import io.heliograph.promql.range.RangeBounds;
import io.heliograph.promql.series.SampleRange;
import io.heliograph.promql.syntax.DurationExpr;
import io.heliograph.promql.syntax.Expr;
import io.heliograph.promql.syntax.Expr.RangeEnds;
import io.heliograph.promql.syntax.Expr.VectorSelector;
import io.heliograph.promql.syntax.TimeShift;
import io.heliograph.query.promql.RangeNaming.Selection;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The samples that a PromQL query reads, and whether its steps are independent of its range.
 * Immutable once constructed.
 */
final class PromqlShape {

  private static final Set<String> FUNCTIONS_OF_RANGE = Set.of("start", "end", "range");

  /**
   * The times at which a subexpression is evaluated, in Unix milliseconds.
   *
   * @param slack the maximum amount by which subqueries can move a time when they align their steps
   */
  private record Times(long first, long last, long slack) {}

  private final QueryContext context;
  private final List<Selection> selections = new ArrayList<>();
  private final List<Range<Long>> reads = new ArrayList<>();
  private boolean isSplittable = true;

  /**
   * @param query the query to analyze; its source is not read
   */
  PromqlShape(PromqlQuery query) {
    context = new QueryContext(query);
    visit(query.expression(), new Times(query.steps().start(), query.steps().end(), 0));
  }

  /** The selectors, with exactly the ranges that the engine requests from the store. */
  List<Selection> selections() {
    return selections;
  }

  /** See {@link SteppedQuery#reads}. */
  List<Range<Long>> reads() {
    return reads;
  }

  boolean isSplittable() {
    return isSplittable;
  }

  private void visit(Expr expression, Times times) {
    switch (expression) {
      case VectorSelector selector -> {
        long after = selector.ends() == RangeEnds.SMOOTHED ? lookback() : 0;
        select(selector, times, lookback(), after);
      }
      case Expr.MatrixSelector matrix -> {
        VectorSelector selector = matrix.series();
        long range = millis(matrix.range(), matrix);
        RangeBounds bounds =
            new RangeBounds(reference(selector.shift()), range, selector.ends(), lookback());
        select(selector, times, range + bounds.before() - 1, bounds.after());
      }
      case Expr.Subquery subquery -> visitSubquery(subquery, times);
      default -> {
        check(expression);
        expression.parts().forEach(part -> visit(part, times));
      }
    }
  }

  private void check(Expr expression) {
    if (expression instanceof Expr.Call call && call.function().name().equals("info")) {
      // info() selects series by the labels of its argument's result.
      isSplittable = false;
      reads.add(Range.closed(Long.MIN_VALUE, Long.MAX_VALUE));
    } else if (expression instanceof Expr.Call call) {
      isSplittable &= !FUNCTIONS_OF_RANGE.contains(call.function().name());
    }
  }

  private void visitSubquery(Expr.Subquery subquery, Times times) {
    ReferenceTime reference = reference(subquery.shift());
    long interval =
        subquery
            .step()
            .map(step -> millis(step, subquery))
            .orElse(context.query().settings().subqueryStepMillis());
    long before = reference.of(times.first) - millis(subquery.range(), subquery);
    long first = Math.floorDiv(before, interval) * interval + interval;
    long last = Math.floorDiv(reference.of(times.last), interval) * interval;
    isSplittable &= first <= last;
    visit(subquery.expression(), new Times(first, Math.max(first, last), times.slack + interval));
  }

  private void select(VectorSelector selector, Times times, long before, long after) {
    ReferenceTime reference = reference(selector.shift());
    long from = reference.of(times.first) - before;
    long to = reference.of(times.last) + after;
    SampleRange range = SampleRange.of(from, to).with(context.usedLabels(selector));
    selections.add(new Selection(selector.matchers(), range));
    long first = saturatedMultiply(saturatedSubtract(from, times.slack), NANOS_PER_MILLI);
    long end = saturatedMultiply(saturatedAdd(to, times.slack + 1), NANOS_PER_MILLI);
    // Durations of centuries saturate, so the range that a single step reads is unknown.
    isSplittable &= first > Long.MIN_VALUE / 2 && end < Long.MAX_VALUE / 2 && first < end;
    reads.add(Range.closed(Math.min(first, end), Math.max(first, saturatedSubtract(end, 1))));
  }

  private long lookback() {
    return context.query().settings().lookbackMillis();
  }

  private ReferenceTime reference(TimeShift shift) {
    isSplittable &= shift.at().isEmpty() && shift.offset().filter(this::usesRange).isEmpty();
    return context.reference(shift);
  }

  private long millis(DurationExpr duration, Expr owner) {
    isSplittable &= !usesRange(duration);
    return context.positiveMillis(duration, owner.location());
  }

  private boolean usesRange(DurationExpr duration) {
    return switch (duration) {
      case DurationExpr.Range _ -> true;
      case DurationExpr.Literal _, DurationExpr.Step _ -> false;
      case DurationExpr.Parentheses(var inner) -> usesRange(inner);
      case DurationExpr.Negative(var inner) -> usesRange(inner);
      case DurationExpr.Binary(var left, _, var right) -> usesRange(left) || usesRange(right);
      case DurationExpr.Extreme(_, var left, var right) -> usesRange(left) || usesRange(right);
    };
  }
}
