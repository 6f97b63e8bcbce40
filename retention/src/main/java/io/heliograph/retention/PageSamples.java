package io.heliograph.retention;

import io.heliograph.logindex.LogIndex;
import io.heliograph.logindex.record.RecordPage;
import io.heliograph.logindex.result.ResultStatistics;
import io.heliograph.logindex.search.MatchedPage;
import io.heliograph.logindex.search.RecordQuery;
import io.heliograph.logindex.search.RemovedRecords;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.spancopy.ShardCopySources;
import io.heliograph.retention.Policy.Stage;
import io.heliograph.retention.Selections.Choice;
import io.heliograph.storage.aggregate.Accumulator;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.sample.Sample;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.thinning.Thinning;
import io.heliograph.tracestore.SampledSpans;
import io.heliograph.tracestore.TraceStore;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.page.SpanPage.RowRange;
import io.heliograph.tracestore.read.ReadOutcome;
import io.heliograph.tracestore.search.SpanScan;
import io.heliograph.tracestore.search.SpanThinning;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Counts a shard's spans or log records by their periods under two policies. Thread-safe. */
final class PageSamples {

  /**
   * @param longest the period of the items that no choice removes
   */
  record Stages(List<Choice> choices, Duration longest) {}

  record Request(
      RuleSignal signal, TimeRange range, long nowUnixNanos, Stages before, Stages after) {}

  /**
   * The items of a range under two policies.
   *
   * @param rows the size of the stored sample to read
   */
  record Change(Policy before, Policy after, TimeRange range, long nowUnixNanos, long rows) {

    List<Stage> stages() {
      return Stream.of(before, after).flatMap(it -> it.ages().stream().map(it::stage)).toList();
    }

    /**
     * @param choices one for each of the {@link #stages}
     */
    Request request(TimeRange window, List<Choice> choices) {
      int split = before.ages().size();
      return new Request(
          after.signal(),
          window,
          nowUnixNanos,
          new Stages(choices.subList(0, split), before.longest()),
          new Stages(choices.subList(split, choices.size()), after.longest()));
    }
  }

  /**
   * @param isRemoved whether the item's age is between the new and the old period
   */
  record Periods(long beforeNanos, long afterNanos, boolean isRemoved) {}

  /**
   * @param writtenRows the rows that are not in memory
   * @param bytes the size of those rows in their pages
   */
  record Cell(Periods periods, double rows, double writtenRows, double bytes) {

    Cell plus(Cell other) {
      return new Cell(
          periods, rows + other.rows, writtenRows + other.writtenRows, bytes + other.bytes);
    }
  }

  record Cells(List<Cell> cells) {}

  /**
   * The weighted cells of a stored sample.
   *
   * @param groups {@link #GROUPS} independent parts of the sample, whose spread gives its error
   * @param rows the number of items that were read
   * @param weightMax the most items that one of them represents
   */
  record Sampled(List<Cells> groups, long rows, long weightMax) {}

  static final int GROUPS = 24;

  static final ShardCall<Request, Cells> MEASURE =
      ShardCall.of(
          "retention.measure",
          Request.class,
          Cells.class,
          TraceMatches.CODECS,
          (shard, call, request) -> new PageSamples(request, 1).measure(shard, call));

  /** Log records must not depend on a filter for traces: their traces are not in a sample. */
  static final ShardCall<Change, Sampled> SAMPLE =
      ShardCall.of("retention.sample", Change.class, Sampled.class, PageSamples::sample);

  private final Request request;
  private final Map<Filter, RecordQuery> queries = new ConcurrentHashMap<>();
  private final List<Map<Periods, Cell>> groups;
  private final LongAdder rowCount = new LongAdder();
  private final LongAccumulator weightMax = new LongAccumulator(Math::max, 1);

  private PageSamples(Request request, int groups) {
    this.request = request;
    this.groups =
        Stream.<Map<Periods, Cell>>generate(ConcurrentHashMap::new).limit(groups).toList();
  }

  private Cells measure(LocalShard shard, Call call) {
    if (request.signal == RuleSignal.TRACES) {
      addSpans(shard.traces(), call, _ -> Optional.empty());
    } else {
      addRecords(shard.logs(), call, 0);
    }
    return result().groups.getFirst();
  }

  private static Sampled sample(LocalShard shard, Call call, Change change) {
    if (change.after.signal() == RuleSignal.LOGS) {
      PageSamples counts = of(change, _ -> List.of());
      counts.addRecords(shard.logs(), call, change.rows);
      return counts.result();
    }
    try (SampledSpans spans =
        ShardCopySources.forScans(shard, call)
            .sample(call.scope(), change.range, change.rows, Sample.Unit.TRACES, call.budget())) {
      PageSamples counts =
          of(change, scan -> List.of(TraceMatches.findIn(spans.store(), call, scan)));
      counts.addSpans(spans.store(), call, spans::weights);
      return counts.result();
    }
  }

  private static PageSamples of(
      Change change, Function<TraceMatches.Request, List<TraceMatches.Found>> finder) {
    List<Choice> choices =
        Selections.of(finder, change.after.signal(), change.range, change.stages(), false);
    return new PageSamples(change.request(change.range, choices), GROUPS);
  }

  private Sampled result() {
    return new Sampled(
        groups.stream().map(cells -> new Cells(List.copyOf(cells.values()))).toList(),
        rowCount.sum(),
        weightMax.get());
  }

  private void addSpans(TraceStore store, Call call, Function<SpanPage, Optional<long[]>> weights) {
    SpanScan scan = new SpanScan(request.range, Filter.ALL, SpanScan.Extent.SPANS);
    ReadOutcome outcome =
        store.scan(
            call.scope(),
            scan,
            call.budget(),
            spans -> {
              SpanPage page = spans.page();
              int[] traces = new int[page.rowCount()];
              for (int trace = 0; trace < page.traces().count(); trace++) {
                RowRange rows = page.traces().rows(trace);
                Arrays.fill(traces, rows.from(), rows.to(), page.traces().id(trace).hashCode());
              }
              add(
                  new Rows(spans.inRange(), page.starts(), weights.apply(page), row -> traces[row]),
                  page::rowSizes,
                  decision -> SpanThinning.removed(decision, page));
            });
    CompleteReads.require(outcome.warnings(), store.gapWarnings(request.range));
  }

  /**
   * @param sampleRows the size of the stored sample to read; 0 for all records
   */
  private void addRecords(LogIndex logs, Call call, long sampleRows) {
    TimeRange range = request.range;
    SearchBudget budget = call.budget();
    Supplier<Records> records = () -> new Records(budget);
    ResultStatistics statistics =
        (sampleRows == 0
                ? logs.aggregate(call.scope(), range, Filter.ALL, budget, records)
                : logs.aggregateSample(
                    call.scope(), range, Filter.ALL, sampleRows, budget, records))
            .statistics();
    CompleteReads.require(statistics.warnings(), logs.gapWarnings(range));
  }

  /** Holds no state: all workers add to the same cells. */
  private final class Records implements Accumulator<MatchedPage, Records> {

    private final SearchBudget budget;

    Records(SearchBudget budget) {
      this.budget = budget;
    }

    @Override
    public void add(MatchedPage matched) {
      RecordPage page = matched.page();
      PageSamples.this.add(
          new Rows(matched.rows(), page.orderTimes(), matched.weights(), row -> row),
          page::rowSizes,
          decision ->
              new RemovedRecords(
                      decision, filter -> queries.computeIfAbsent(filter, LogRuleFilters::compile))
                  .in(page, budget));
    }

    @Override
    public void merge(Records other) {}
  }

  /**
   * The rows of a page to count.
   *
   * @param weights empty if all are 1
   * @param units returns equal numbers for the rows that are sampled together
   */
  private record Rows(
      RowSet counted, LongColumn times, Optional<long[]> weights, IntUnaryOperator units) {}

  private void add(Rows page, Supplier<double[]> rowSizes, Function<Thinning, RowSet> removed) {
    RowSet rows = page.counted;
    long[] before = periods(request.before, rows.size(), removed);
    long[] after = periods(request.after, rows.size(), removed);
    // Sizes decode every column. A sample has few rows of the newest pages, and they are many.
    boolean isSparse =
        page.weights
            .filter(all -> 2 * Arrays.stream(all).filter(it -> it == 0).count() > all.length)
            .isPresent();
    double[] sizes = isSparse ? new double[rows.size()] : rowSizes.get();
    List<Map<Periods, Cell>> ofPage =
        Stream.<Map<Periods, Cell>>generate(HashMap::new).limit(groups.size()).toList();
    for (int row = rows.next(0); row >= 0; row = rows.next(row + 1)) {
      long age = request.nowUnixNanos - page.times.at(row);
      Periods periods =
          new Periods(before[row], after[row], after[row] <= age && age < before[row]);
      double weight = page.weights.isPresent() ? page.weights.get()[row] : 1;
      Cell cell = new Cell(periods, weight, sizes[row] > 0 ? weight : 0, weight * sizes[row]);
      ofPage
          .get(Math.floorMod(page.units.applyAsInt(row), groups.size()))
          .merge(periods, cell, Cell::plus);
    }
    rowCount.add(rows.count());
    page.weights.ifPresent(all -> weightMax.accumulate(Arrays.stream(all).max().orElse(1)));
    for (int group = 0; group < groups.size(); group++) {
      Map<Periods, Cell> cells = groups.get(group);
      ofPage.get(group).forEach((periods, cell) -> cells.merge(periods, cell, Cell::plus));
    }
  }

  /** For each row, the age of the first choice that removes it. */
  private static long[] periods(Stages stages, int rows, Function<Thinning, RowSet> removed) {
    long[] periods = new long[rows];
    Arrays.fill(periods, stages.longest.toNanos());
    for (Choice choice : stages.choices.reversed()) {
      RowSet ending =
          removed.apply(
              new Thinning(
                  0, Long.MAX_VALUE, choice.age(), TimeRange.ALL, choice.expired(), choice.kept()));
      for (int row = ending.next(0); row >= 0; row = ending.next(row + 1)) {
        periods[row] = choice.age().toNanos();
      }
    }
    return periods;
  }
}
