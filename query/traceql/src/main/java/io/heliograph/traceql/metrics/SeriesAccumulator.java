package io.heliograph.traceql.metrics;

import static java.util.Objects.requireNonNull;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.traceql.evaluation.SpanSelection;
import io.heliograph.traceql.syntax.MetricExpr;
import io.heliograph.traceql.table.Sources;
import io.heliograph.traceql.table.SpanColumnTable;
import io.heliograph.traceql.table.TableView;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Aggregates the spans of tables into series, independently of table order. Each thread has its own
 * accumulator, and they are merged at the end. Confined to one thread.
 */
public final class SeriesAccumulator {

  private final MetricExpr expression;
  private final MetricSteps steps;
  private final Counting counting;
  private final WeightedSteps weighted;
  private final boolean takesTotals;
  private final Sources sources;
  private final Map<MetricExpr, Collector> collectors;
  private final SearchBudget budget;
  private final Optional<SampledRows> sample;
  private final Map<SpanSelection, IntervalTally> tallies = new LinkedHashMap<>();

  SeriesAccumulator(
      MetricExpr expression,
      MetricSteps steps,
      Counting counting,
      boolean takesTotals,
      Sources sources,
      Map<MetricExpr, Collector> collectors,
      SearchBudget budget,
      Optional<SampledRows> sample) {
    this.sample = sample;
    this.expression = expression;
    this.steps = steps;
    this.counting = counting;
    this.weighted = new WeightedSteps(steps);
    this.takesTotals = takesTotals;
    this.sources = sources;
    this.collectors = collectors;
    this.budget = budget;
  }

  /** Also counts the outcomes of a selection's interval stage. Must precede the first table. */
  void tally(SpanSelection selection, String stage) {
    IntervalTally tally = new IntervalTally(stage, steps, counting);
    budget.reserve(tally.sizeBytes());
    tallies.put(selection, tally);
  }

  /**
   * Adds the spans of a table.
   *
   * @param inRange the spans that start in the query's time range; only these are aggregated
   * @throws io.heliograph.base.file.CapacityExceededException if the series exceed the memory limit
   * @throws io.heliograph.storage.budget.SearchBudgetExceededException if the time limit is
   *     exceeded
   */
  public void add(SpanColumnTable spans, RowSet inRange) {
    TableView table = new TableView(spans, sources, budget);
    sample.ifPresent(rows -> rows.next(table));
    collectors.values().forEach(collector -> weighted.add(spans, collector.add(table, inRange)));
    tallies.forEach((selection, tally) ->
        tally.add(selection.view(table).intervals().orElseThrow(), spans, inRange));
  }

  /** For a sample: see {@link Collector#matchedUnits}. */
  public long matchedUnits() {
    return collectors.values().stream().mapToLong(Collector::matchedUnits).min().orElse(0);
  }

  /**
   * Adds all spans of a table from their totals, if those are enough for the query.
   *
   * @param starts a range within the query's range that contains all span starts
   * @param totals supplies the totals of all spans, or empty if unknown; called only if the query
   *     can use them
   * @param mayHaveWeights whether a span may have a sampling weight, which totals lack
   * @return false if the spans themselves have to be added
   */
  public boolean addTotals(
      TimeRange starts,
      Supplier<Optional<List<SpanTotal>>> totals,
      BooleanSupplier mayHaveWeights) {
    int step = steps.ofAll(starts);
    if (!takesTotals || step == MetricSteps.NONE) {
      return false;
    }
    boolean needsWeights = counting == Counting.WEIGHTED || !weighted.contains(step);
    Optional<List<SpanTotal>> known =
        totals
            .get()
            .filter(all ->
                collectors.values().stream()
                    .noneMatch(
                        collector -> collector.needsSpans(step, starts.startUnixNanos(), all)))
            .filter(_ -> !(needsWeights && mayHaveWeights.getAsBoolean()));
    known.ifPresent(
        all -> collectors.values().forEach(collector -> collector.addTotals(step, all)));
    return known.isPresent();
  }

  /** Merges another accumulator of the same query. The other one must not be used afterwards. */
  public void merge(SeriesAccumulator other) {
    Iterator<Collector> theirs = other.collectors.values().iterator();
    collectors.values().forEach(collector -> collector.merge(theirs.next()));
    Iterator<IntervalTally> theirTallies = other.tallies.values().iterator();
    tallies.values().forEach(tally -> tally.add(theirTallies.next(), steps));
    weighted.add(other.weighted);
  }

  /** Writes the partial result, for a merge on another server. */
  public void encode(ByteOutput out) {
    collectors.values().forEach(collector -> collector.encode(out));
    tallies.values().forEach(tally -> tally.encode(out));
    weighted.encode(out);
  }

  /**
   * Merges the output of {@link #encode} of an accumulator of the same query.
   *
   * @throws io.heliograph.base.encoding.CorruptBytesException if the bytes are invalid
   */
  public void merge(ByteInput in) {
    collectors.values().forEach(collector -> collector.merge(in));
    tallies.values().forEach(tally -> tally.merge(in));
    weighted.merge(in);
  }

  public WeightedSteps weighted() {
    return weighted;
  }

  /** The outcomes of the query's distinct interval stages so far. */
  public List<IntervalTally> intervals() {
    return List.copyOf(tallies.values());
  }

  /** Returns the series so far, sorted by labels. */
  public List<SpanMetricSeries> series() {
    return series(function -> collector(function).series());
  }

  /** As {@link #series()}, with given series of the functions. */
  List<SpanMetricSeries> series(Function<MetricExpr, Stream<SpanMetricSeries>> collected) {
    return new SeriesOperators(collected, new MemoryTracker(budget)).sorted(expression);
  }

  Set<MetricExpr> functions() {
    return collectors.keySet();
  }

  Collector collector(MetricExpr function) {
    return requireNonNull(collectors.get(function));
  }
}
