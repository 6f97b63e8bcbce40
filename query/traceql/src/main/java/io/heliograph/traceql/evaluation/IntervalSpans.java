package io.heliograph.traceql.evaluation;

import io.heliograph.storage.filter.Filter;
import io.heliograph.traceql.condition.CandidateFilter;
import io.heliograph.traceql.syntax.FieldExpr;
import io.heliograph.traceql.syntax.IntervalPoint;
import io.heliograph.traceql.syntax.Printer;
import io.heliograph.traceql.syntax.SpansetExpr;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The spans of a trace that decide the result of a query, so that a join by trace ID can omit the
 * others. Immutable.
 *
 * @param needed matches them; {@link Filter#ALL} if the query needs whole traces
 * @param ambiguous {@link IntervalPairing} reads the tree if several spans of a trace match it
 * @param dependent and one matches this
 * @param hasBounds whether the query also reads fields of the trace as a whole, such as its
 *     duration. It then needs the roots, the first and the last span, and a failed one
 */
public record IntervalSpans(Filter needed, Filter ambiguous, Filter dependent, boolean hasBounds) {

  private static final IntervalSpans ALL = new IntervalSpans(Filter.ALL, Filter.NONE, Filter.NONE);

  private IntervalSpans(Filter needed, Filter ambiguous, Filter dependent) {
    this(needed, ambiguous, dependent, false);
  }

  /** Whether a stage of the expression is an interval, complete or not. */
  public static boolean hasStage(SpansetExpr expression) {
    return stages(expression).anyMatch(SpansetExpr.Interval.class::isInstance);
  }

  /**
   * @param operands the values that are read from the expression's result
   */
  public static IntervalSpans of(SpansetExpr expression, List<FieldExpr> operands) {
    List<SpansetExpr> others =
        stages(expression)
            .filter(stage -> !isPerSpan(stage, WholeTraceAnalysis::needsThirdSpan))
            .toList();
    boolean readsOtherSpans = !others.isEmpty() || needThirdSpan(operands);
    if (readsOtherSpans && !needsTree(expression, operands)) {
      return new IntervalSpans(
          SpansetCandidates.ofSpans(expression), Filter.NONE, Filter.NONE, true);
    }
    if (!others.isEmpty()
        && !WholeTraceAnalysis.need(operands)
        && WholeTraceAnalysis.needsOnlyMatches(expression)) {
      return new IntervalSpans(
          CandidateFilter.or(matches(expression), SpansetCandidates.ofTrace(expression)),
          Filter.NONE,
          Filter.NONE);
    }
    if (others.size() > 1 || needThirdSpan(operands)) {
      return ALL;
    }
    if (others.isEmpty()) {
      return new IntervalSpans(SpansetCandidates.ofSpans(expression), Filter.NONE, Filter.NONE);
    }
    return others.getFirst() instanceof SpansetExpr.Interval(var from, var to, _, _)
            && !needThirdSpan(List.of(from.condition(), to.condition()))
        ? ofPoints(from, to)
        : ALL;
  }

  private static boolean needsTree(SpansetExpr expression, List<FieldExpr> operands) {
    return operands.stream().anyMatch(WholeTraceAnalysis::needsTree)
        || !stages(expression).allMatch(stage -> isPerSpan(stage, WholeTraceAnalysis::needsTree));
  }

  /** Matches the spans that pass any filter of the first stage. Later stages see no others. */
  private static Filter matches(SpansetExpr expression) {
    return switch (expression) {
      case SpansetExpr.Filter filter -> CandidateFilter.of(filter.condition());
      case SpansetExpr.Logical logical ->
          CandidateFilter.or(matches(logical.left()), matches(logical.right()));
      case SpansetExpr.Pipeline pipeline -> matches(pipeline.stages().getFirst());
      default -> Filter.ALL;
    };
  }

  private static IntervalSpans ofPoints(IntervalPoint from, IntervalPoint to) {
    Filter first = CandidateFilter.of(from.condition());
    Filter second = CandidateFilter.of(to.condition());
    if (Printer.print(from.condition()).equals(Printer.print(to.condition()))) {
      // Unless only one first point is left, each second point takes that of its own span.
      return new IntervalSpans(first, Filter.NONE, Filter.NONE);
    }
    Filter both = CandidateFilter.or(first, second);
    return from.choice() == IntervalPoint.Choice.EACH
        ? new IntervalSpans(both, first, second)
        : new IntervalSpans(both, Filter.NONE, Filter.NONE);
  }

  /** The spans that either of two queries needs. */
  public IntervalSpans or(IntervalSpans other) {
    if (equals(ALL) || other.equals(ALL)) {
      return ALL;
    }
    return new IntervalSpans(
        CandidateFilter.or(needed, other.needed),
        CandidateFilter.or(ambiguous, other.ambiguous),
        CandidateFilter.or(dependent, other.dependent),
        hasBounds || other.hasBounds);
  }

  static Stream<SpansetExpr> stages(SpansetExpr expression) {
    return expression instanceof SpansetExpr.Pipeline pipeline
        ? pipeline.stages().stream().flatMap(IntervalSpans::stages)
        : Stream.of(expression);
  }

  /** Whether a stage selects or groups each span regardless of the others. */
  private static boolean isPerSpan(SpansetExpr stage, Predicate<FieldExpr> needsOthers) {
    return switch (stage) {
      case SpansetExpr.Filter filter -> !needsOthers.test(filter.condition());
      case SpansetExpr.GroupBy group -> group.fields().stream().noneMatch(needsOthers);
      case SpansetExpr.Select select -> select.fields().stream().noneMatch(needsOthers);
      case SpansetExpr.Coalesce _ -> true;
      default -> false;
    };
  }

  private static boolean needThirdSpan(List<FieldExpr> values) {
    return values.stream().anyMatch(WholeTraceAnalysis::needsThirdSpan);
  }
}
