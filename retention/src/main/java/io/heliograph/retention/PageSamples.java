package io.heliograph.retention;

import io.heliograph.logindex.record.RecordPage;
import io.heliograph.logindex.result.ResultStatistics;
import io.heliograph.logindex.search.MatchedPage;
import io.heliograph.logindex.search.RecordQuery;
import io.heliograph.logindex.search.RemovedRecords;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.retention.Selections.Choice;
import io.heliograph.storage.aggregate.Accumulator;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.thinning.Thinning;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.read.ReadOutcome;
import io.heliograph.tracestore.search.SpanRows;
import io.heliograph.tracestore.search.SpanScan;
import io.heliograph.tracestore.search.SpanThinning;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Counts a shard's spans or log records by their periods under two policies. Thread-safe. */
final class PageSamples {

  /**
   * @param longest the period of the items that no choice removes
   */
  record Stages(List<Choice> choices, Duration longest) {}

  record Request(
      RuleSignal signal, TimeRange range, long nowUnixNanos, Stages before, Stages after) {}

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

  static final ShardCall<Request, Cells> MEASURE =
      ShardCall.of(
          "retention.measure",
          Request.class,
          Cells.class,
          TraceMatches.CODECS,
          (shard, call, request) -> new PageSamples(request).measure(shard, call));

  private final Request request;
  private final Map<Filter, RecordQuery> queries = new ConcurrentHashMap<>();
  private final Map<Periods, Cell> cells = new ConcurrentHashMap<>();

  private PageSamples(Request request) {
    this.request = request;
  }

  private Cells measure(LocalShard shard, Call call) {
    TimeRange range = request.range;
    SearchBudget budget = call.budget();
    if (request.signal == RuleSignal.TRACES) {
      SpanScan scan = new SpanScan(range, Filter.ALL, SpanScan.Extent.SPANS);
      ReadOutcome outcome = shard.traces().scan(call.scope(), scan, budget, this::addSpans);
      CompleteReads.require(outcome.warnings(), shard.traces().gapWarnings(range));
    } else {
      ResultStatistics statistics =
          shard
              .logs()
              .aggregate(call.scope(), range, Filter.ALL, budget, () -> new Records(budget))
              .statistics();
      CompleteReads.require(statistics.warnings(), shard.logs().gapWarnings(range));
    }
    return new Cells(List.copyOf(cells.values()));
  }

  private void addSpans(SpanRows spans) {
    SpanPage page = spans.page();
    add(
        spans.inRange(),
        page.starts(),
        page.rowSizes(),
        decision -> SpanThinning.removed(decision, page));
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
          matched.rows(),
          page.orderTimes(),
          page.rowSizes(),
          decision ->
              new RemovedRecords(
                      decision, filter -> queries.computeIfAbsent(filter, LogRuleFilters::compile))
                  .in(page, budget));
    }

    @Override
    public void merge(Records other) {}
  }

  private void add(
      RowSet rows, LongColumn times, double[] sizes, Function<Thinning, RowSet> removed) {
    long[] before = periods(request.before, sizes.length, removed);
    long[] after = periods(request.after, sizes.length, removed);
    Map<Periods, Cell> ofPage = new HashMap<>();
    for (int row = rows.next(0); row >= 0; row = rows.next(row + 1)) {
      long age = request.nowUnixNanos - times.at(row);
      Periods periods =
          new Periods(before[row], after[row], after[row] <= age && age < before[row]);
      ofPage.merge(periods, new Cell(periods, 1, sizes[row] > 0 ? 1 : 0, sizes[row]), Cell::plus);
    }
    ofPage.forEach((periods, cell) -> cells.merge(periods, cell, Cell::plus));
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
