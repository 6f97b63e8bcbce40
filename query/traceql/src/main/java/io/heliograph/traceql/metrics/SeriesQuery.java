package io.heliograph.traceql.metrics;

import static com.google.common.base.Preconditions.checkArgument;

import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.traceql.condition.CandidateFilter;
import io.heliograph.traceql.condition.ConditionCompiler;
import io.heliograph.traceql.evaluation.SpansetCandidates;
import io.heliograph.traceql.evaluation.TraceNeeds;
import io.heliograph.traceql.syntax.FieldExpr;
import io.heliograph.traceql.syntax.FieldValue;
import io.heliograph.traceql.syntax.MetricExpr;
import io.heliograph.traceql.syntax.Query;
import io.heliograph.traceql.table.Sources;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A query for series, made ready to be evaluated on tables of spans. A function that occurs more
 * than once in it is evaluated once. Immutable.
 */
public final class SeriesQuery {

  private final MetricExpr expression;
  private final Steps steps;
  private final Sources sources;
  private final Map<MetricExpr.OfSpans, Collector.Maker> functions;

  private SeriesQuery(
      MetricExpr expression,
      Steps steps,
      Sources sources,
      Map<MetricExpr.OfSpans, Collector.Maker> functions) {
    this.expression = expression;
    this.steps = steps;
    this.sources = sources;
    this.functions = functions;
  }

  /**
   * Prepares a query.
   *
   * @param exemplarsMax how many exemplars a series may have
   * @throws IllegalArgumentException if the query asks to extrapolate from a sample of spans, for
   *     the probabilities that senders put into trace states are not read
   */
  public static SeriesQuery compile(Query.Metrics query, Steps steps, int exemplarsMax) {
    checkArgument(
        !query.hint("extrapolate").equals(Optional.of(new FieldValue.Bool(true))),
        "hint extrapolate: true (expected: false)");
    ConditionCompiler conditions = new ConditionCompiler(new Sources());
    Map<MetricExpr.OfSpans, Collector.Maker> functions = new LinkedHashMap<>();
    for (MetricExpr.OfSpans function : functions(query.expression())) {
      functions.computeIfAbsent(
          function, ignored -> maker(function, conditions, steps, exemplarsMax));
    }
    return new SeriesQuery(query.expression(), steps, conditions.sources(), functions);
  }

  private static Collector.Maker maker(
      MetricExpr.OfSpans function, ConditionCompiler conditions, Steps steps, int exemplarsMax) {
    return switch (function) {
      case MetricExpr.OverTime overTime -> OverTime.of(overTime, conditions, steps, exemplarsMax);
      case MetricExpr.Comparison comparison -> Comparison.of(comparison, conditions, steps);
    };
  }

  /** The functions of spans that an expression is made of. */
  static List<MetricExpr.OfSpans> functions(MetricExpr expression) {
    return switch (expression) {
      case MetricExpr.OfSpans function -> List.of(function);
      case MetricExpr.Constant number -> List.of();
      case MetricExpr.Threshold threshold -> functions(threshold.series());
      case MetricExpr.Ranking ranking -> functions(ranking.series());
      case MetricExpr.Calculation calculation ->
          Stream.of(calculation.left(), calculation.right())
              .flatMap(side -> functions(side).stream())
              .toList();
    };
  }

  /** A filter that holds for some span of each trace that has a part in the answer. */
  public Filter candidates() {
    return CandidateFilter.or(
        functions.keySet().stream()
            .map(function -> SpansetCandidates.ofTrace(function.spans()))
            .toArray(Filter[]::new));
  }

  /** A filter that holds for each span that counts. */
  public Filter countedSpans() {
    return CandidateFilter.or(
        functions.keySet().stream()
            .map(function -> SpansetCandidates.ofSpans(function.spans()))
            .toArray(Filter[]::new));
  }

  /** Whether tables must have whole traces; else any parts of them will do. */
  public boolean needsWholeTraces() {
    return functions.keySet().stream().anyMatch(SeriesQuery::needsTraces);
  }

  private static boolean needsTraces(MetricExpr function) {
    return !(function instanceof MetricExpr.OverTime overTime)
        || TraceNeeds.needs(overTime.spans())
        || TraceNeeds.need(operands(overTime));
  }

  /**
   * Whether only root spans count, and no other span of their traces is read. The requests of
   * Grafana's Traces Drilldown are of this kind.
   */
  public boolean countsOnlyRoots() {
    return functions.keySet().stream()
        .allMatch(function ->
            TraceNeeds.needsOnlyRoots(function.spans()) && !TraceNeeds.need(operands(function)));
  }

  private static List<FieldExpr> operands(MetricExpr.OfSpans function) {
    return switch (function) {
      case MetricExpr.OverTime overTime ->
          Stream.concat(overTime.by().stream(), overTime.field().stream()).toList();
      case MetricExpr.Comparison comparison -> List.of(comparison.selection().condition());
    };
  }

  /**
   * Begins to collect spans.
   *
   * @param budget of the whole search, shared by its accumulators
   */
  public SeriesAccumulator accumulator(SearchBudget budget) {
    Memory memory = new Memory(budget);
    Map<MetricExpr, Collector> collectors = new LinkedHashMap<>();
    functions.forEach((function, maker) -> collectors.put(function, maker.make(memory)));
    boolean takesTotals = functions.values().stream().allMatch(Collector.Maker::takesTotals);
    return new SeriesAccumulator(expression, steps, takesTotals, sources, collectors, budget);
  }
}
