package io.heliograph.traceql.metrics;

import static com.google.common.base.Preconditions.checkArgument;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.Bytes;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.traceql.condition.CandidateFilter;
import io.heliograph.traceql.condition.ConditionCompiler;
import io.heliograph.traceql.evaluation.DirectRelation;
import io.heliograph.traceql.evaluation.IntervalSpans;
import io.heliograph.traceql.evaluation.SpanSelection;
import io.heliograph.traceql.evaluation.SpansetCandidates;
import io.heliograph.traceql.evaluation.WholeTraceAnalysis;
import io.heliograph.traceql.syntax.FieldExpr;
import io.heliograph.traceql.syntax.FieldValue;
import io.heliograph.traceql.syntax.IntrinsicField;
import io.heliograph.traceql.syntax.MetricExpr;
import io.heliograph.traceql.syntax.Printer;
import io.heliograph.traceql.syntax.Query;
import io.heliograph.traceql.syntax.SpansetExpr;
import io.heliograph.traceql.table.Sources;
import io.heliograph.traceql.table.SpanColumnTable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A compiled metrics query, which is evaluated on tables of spans. A function that occurs several
 * times is evaluated once. Immutable.
 */
public final class SpanSeriesQuery {

  /** The bound on the relative error of a quantile that is not {@linkplain #isExact exact}. */
  public static final double QUANTILE_ERROR_MAX = Buckets.RELATIVE_ERROR_MAX;

  private static final String EXACT = "exact";
  private static final String EXEMPLAR_SERIES = "exemplar_series";

  private final MetricExpr expression;
  private final MetricSteps steps;
  private final Counting counting;
  private final Sources sources;
  private final Map<MetricExpr.OfSpans, SpanFunction> functions;

  private SpanSeriesQuery(
      MetricExpr expression,
      MetricSteps steps,
      Counting counting,
      Sources sources,
      Map<MetricExpr.OfSpans, SpanFunction> functions) {
    this.expression = expression;
    this.steps = steps;
    this.counting = counting;
    this.sources = sources;
    this.functions = functions;
  }

  /**
   * Compiles a query.
   *
   * @param exemplarsMax maximum number of exemplars per series
   * @throws IllegalArgumentException if a hint is invalid
   */
  public static SpanSeriesQuery compile(Query.Metrics query, MetricSteps steps, int exemplarsMax) {
    Counting counting = Counting.of(query);
    ConditionCompiler conditions = new ConditionCompiler(new Sources());
    Map<MetricExpr.OfSpans, SpanFunction> functions = new LinkedHashMap<>();
    boolean retainsValues = hasIntervals(query.expression()) && isExact(query);
    var exemplars = new ExemplarSampler.Limits(exemplarsMax, exemplarSeries(query));
    if (steps.areWindows()) {
      conditions.sources().require(IntrinsicField.DURATION);
    }
    for (MetricExpr.OfSpans function : functions(query.expression())) {
      functions.computeIfAbsent(
          function,
          ignored -> factory(function, conditions, steps, counting, exemplars, retainsValues));
    }
    return new SpanSeriesQuery(
        query.expression(), steps, counting, conditions.sources(), functions);
  }

  private static SpanFunction factory(
      MetricExpr.OfSpans function,
      ConditionCompiler conditions,
      MetricSteps steps,
      Counting counting,
      ExemplarSampler.Limits exemplars,
      boolean retainsValues) {
    return switch (function) {
      case MetricExpr.OverTime overTime ->
          OverTimeFunction.of(overTime, conditions, steps, counting, exemplars, retainsValues);
      case MetricExpr.Comparison comparison ->
          Comparison.of(comparison, conditions, steps, counting);
    };
  }

  /** Whether a query computes quantiles. */
  public static boolean hasQuantiles(Query.Metrics query) {
    return functions(query.expression()).stream().anyMatch(SpanSeriesQuery::isQuantile);
  }

  static boolean isQuantile(MetricExpr function) {
    return function instanceof MetricExpr.OverTime overTime
        && overTime.function() == MetricExpr.Function.QUANTILE;
  }

  /**
   * Whether a query computes quantiles, and needs {@link ExactQuantiles} for them.
   *
   * @throws IllegalArgumentException if the value of the hint is not a boolean
   */
  public static boolean isExact(Query.Metrics query) {
    return isOn(query, EXACT) && hasQuantiles(query);
  }

  static boolean isOn(Query.Metrics query, String name) {
    FieldValue hint = query.hint(name).orElse(new FieldValue.Bool(false));
    checkArgument(
        hint instanceof FieldValue.Bool,
        "invalid hint %s=%s (expected: true or false)",
        name,
        Printer.print(hint));
    return hint.equals(new FieldValue.Bool(true));
  }

  /** Returns a query with the hint {@code exact=true}, in place of any other value of it. */
  public static Query.Metrics exact(Query.Metrics query) {
    return withHint(query, EXACT, true);
  }

  /**
   * Returns a query of which only some first series get exemplars. A query with an operator is
   * unchanged, because it can remove any series.
   *
   * @param count not positive for all series
   */
  public static Query.Metrics withExemplarSeries(Query.Metrics query, int count) {
    return count > 0
            && query.expression() instanceof MetricExpr.OverTime function
            && !function.by().isEmpty()
        ? withHint(query, EXEMPLAR_SERIES, new FieldValue.Int(count))
        : query;
  }

  private static int exemplarSeries(Query.Metrics query) {
    return query.hint(EXEMPLAR_SERIES).orElse(null) instanceof FieldValue.Int(long count)
        ? Math.clamp(count, 1, Integer.MAX_VALUE)
        : Integer.MAX_VALUE;
  }

  static Query.Metrics withHint(Query.Metrics query, String name, boolean isOn) {
    return withHint(query, name, new FieldValue.Bool(isOn));
  }

  private static Query.Metrics withHint(Query.Metrics query, String name, FieldValue value) {
    return new Query.Metrics(
        query.expression(),
        Stream.concat(
                query.hints().stream().filter(hint -> !hint.name().equals(name)),
                Stream.of(new Query.Hint(name, value)))
            .toList());
  }

  /** Returns the span aggregation functions in an expression. */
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

  /** Returns a filter that matches at least one span of every trace that affects the result. */
  public Filter candidates() {
    return CandidateFilter.or(
        functions.keySet().stream()
            .map(function -> SpansetCandidates.ofTrace(function.spans()))
            .toArray(Filter[]::new));
  }

  /** Returns a filter that matches every aggregated span. */
  public Filter countedSpans() {
    return CandidateFilter.or(
        functions.keySet().stream()
            .map(function -> SpansetCandidates.ofSpans(function.spans()))
            .toArray(Filter[]::new));
  }

  /** The stored fields that the query reads; empty if it reads all, as {@code compare} does. */
  public Optional<Set<Field>> storedFields() {
    return functions.keySet().stream().anyMatch(MetricExpr.Comparison.class::isInstance)
        ? Optional.empty()
        : Optional.of(sources.storedFields());
  }

  /** The spans that a join needs. Empty if the query reads only single spans. */
  public Optional<IntervalSpans> intervalSpans() {
    return functions.keySet().stream()
        .map(function -> IntervalSpans.of(function.spans(), operands(function)))
        .reduce(IntervalSpans::or)
        .filter(_ -> needsWholeTraces());
  }

  private static boolean hasIntervals(MetricExpr expression) {
    return functions(expression).stream().anyMatch(one -> IntervalSpans.hasStage(one.spans()));
  }

  /** Whether tables must contain whole traces instead of arbitrary fragments. */
  public boolean needsWholeTraces() {
    return functions.keySet().stream().anyMatch(SpanSeriesQuery::needsTraces);
  }

  /** As {@link #needsWholeTraces()}, without compiling the query. */
  public static boolean needsWholeTraces(Query.Metrics query) {
    return functions(query.expression()).stream().anyMatch(SpanSeriesQuery::needsTraces);
  }

  private static boolean needsTraces(MetricExpr function) {
    return !(function instanceof MetricExpr.OverTime overTime)
        || WholeTraceAnalysis.needs(overTime.spans())
        || WholeTraceAnalysis.need(operands(overTime));
  }

  /** Present if all functions read only the pairs of one relation. */
  public Optional<DirectRelation> directRelation() {
    Set<Optional<DirectRelation>> relations =
        functions.keySet().stream()
            .map(function -> DirectRelation.of(function.spans(), operands(function)))
            .collect(Collectors.toSet());
    return relations.size() == 1 ? relations.iterator().next() : Optional.empty();
  }

  private static List<FieldExpr> operands(MetricExpr.OfSpans function) {
    return switch (function) {
      case MetricExpr.OverTime overTime ->
          Stream.concat(overTime.by().stream(), overTime.field().stream()).toList();
      case MetricExpr.Comparison comparison -> List.of(comparison.selection().condition());
    };
  }

  /**
   * Creates an empty accumulator.
   *
   * @param budget the budget of the whole search, shared by its accumulators
   */
  public SeriesAccumulator accumulator(SearchBudget budget) {
    SeriesAccumulator accumulator = accumulator(functions, budget);
    // The windows of rules overlap, and rules have no response that could report the outcomes.
    if (!steps.areWindows()) {
      intervalStages().forEach((stage, spans) -> accumulator.tally(spans, Printer.print(stage)));
    }
    return accumulator;
  }

  /**
   * Creates an empty accumulator for a sample. Its series are estimates, without the outcomes of
   * intervals.
   *
   * @param weights returns the number of spans that each row of a table stands for
   * @param weightMax the greatest weight that a span can have
   */
  public SeriesAccumulator sampleAccumulator(
      Function<SpanColumnTable, long[]> weights, long weightMax, SearchBudget budget) {
    MemoryTracker memory = new MemoryTracker(budget);
    SampledRows rows = new SampledRows(weights, weightMax);
    Map<MetricExpr, Collector> collectors = new LinkedHashMap<>();
    functions.forEach((function, factory) -> collectors.put(function, factory.make(memory, rows)));
    return new SeriesAccumulator(
        expression, steps, counting, false, sources, collectors, budget, Optional.of(rows));
  }

  /** The distinct interval stages, each with the input of the first function that has it. */
  private Map<SpansetExpr, SpanSelection> intervalStages() {
    Map<SpansetExpr, SpanSelection> stages = new LinkedHashMap<>();
    functions.forEach((function, factory) ->
        function
            .spans()
            .throughInterval()
            .ifPresent(stage -> stages.putIfAbsent(stage, factory.spans())));
    return stages;
  }

  /**
   * Returns a thread-safe source of empty accumulators for a later pass of {@link ExactQuantiles}.
   *
   * @throws io.heliograph.base.encoding.CorruptBytesException if the plan is invalid
   */
  public Supplier<SeriesAccumulator> accumulators(Bytes plan, SearchBudget budget) {
    ByteInput in = new ByteInput(plan.unsafeArray());
    MemoryTracker shared = new MemoryTracker(budget);
    Map<MetricExpr.OfSpans, Collector.Factory> planned = new LinkedHashMap<>();
    functions.forEach((function, factory) -> {
      if (isQuantile(function)) {
        PassPlan ranges = new PassPlan(in, shared);
        planned.put(
            function,
            memory -> OverTimeCollector.ofPass((OverTimeFunction) factory, ranges, memory));
      }
    });
    return () -> accumulator(planned, budget);
  }

  private SeriesAccumulator accumulator(
      Map<MetricExpr.OfSpans, ? extends Collector.Factory> factories, SearchBudget budget) {
    MemoryTracker memory = new MemoryTracker(budget);
    Map<MetricExpr, Collector> collectors = new LinkedHashMap<>();
    factories.forEach((function, factory) -> collectors.put(function, factory.make(memory)));
    boolean takesTotals = factories.values().stream().allMatch(Collector.Factory::takesTotals);
    return new SeriesAccumulator(
        expression, steps, counting, takesTotals, sources, collectors, budget, Optional.empty());
  }
}
