package io.heliograph.query.records.line;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.warning.Warning;
import io.heliograph.logindex.LogIndex;
import io.heliograph.logindex.LogScan;
import io.heliograph.logindex.LogSearch.Order;
import io.heliograph.logindex.record.RecordPage;
import io.heliograph.logindex.result.Aggregated;
import io.heliograph.logindex.result.ResultStatistics;
import io.heliograph.logindex.search.PageMatcher;
import io.heliograph.logindex.search.RecordPredicate;
import io.heliograph.logindex.search.RecordsInOrder;
import io.heliograph.logql.page.LabelColumn;
import io.heliograph.logql.page.LineAccumulator;
import io.heliograph.logql.pipeline.LineSelector;
import io.heliograph.logql.pipeline.LogLine;
import io.heliograph.logql.pipeline.LogSource;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.storage.budget.Truncation;
import io.heliograph.storage.estimate.SampledRows;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** One shard's log index as a source of lines. Serves one read, on its thread. */
public final class StoredLines implements LogSource {

  private static final int DECODED_PAGES_MAX = 32;

  private final LogIndex index;
  private final int shard;
  private final Call call;
  private final long sampleRows;
  private final RecordLabels labels = new RecordLabels();
  private final BodyText texts = new BodyText();
  private Supplier<List<Warning>> warnings = List::of;
  private Optional<Truncation> truncation = Optional.empty();
  private Optional<SampledRows> sample = Optional.empty();

  public StoredLines(LocalShard shard, Call call) {
    this(shard, call, 0);
  }

  /**
   * @param sampleRows the size of the sample that {@link #aggregate} reads; 0 for all lines
   */
  public StoredLines(LocalShard shard, Call call, long sampleRows) {
    this.sampleRows = sampleRows;
    this.index = shard.logs();
    this.shard = shard.number();
    this.call = call;
  }

  /** Warnings about missing data so far, a sentence each. */
  public List<Warning> warnings() {
    return warnings.get();
  }

  /** The times of the lines that {@link #aggregate} read, if a limit stopped it. */
  public Optional<Truncation> truncation() {
    return truncation;
  }

  /** The sample that {@link #aggregate} read, if there was one. */
  public Optional<SampledRows> sample() {
    return sample;
  }

  @Override
  public void read(Request request, Supplier<LineSelector> selectors, Sink sink) {
    TimeRange range = new TimeRange(request.startUnixNanos(), request.endUnixNanos());
    LogScan scan =
        new LogScan(
            range,
            LineFilters.of(index, call, range).pages(request),
            request.isNewestFirst() ? Order.NEWEST_FIRST : Order.OLDEST_FIRST);
    LinePredicate linePredicate = new LinePredicate(selectors);
    Optional<PageMatcher> search = search(request);
    RecordPredicate selection =
        (page, rows, budget) -> {
          budget.reading(page.rowCount());
          search.ifPresent(matcher -> rows.and(matcher.match(page, rows, budget)));
          linePredicate.retain(page, rows, budget);
        };
    // The records of overlapping pages alternate.
    LoadingCache<RecordPage, IntFunction<Labels>> attributes =
        CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumSize(DECODED_PAGES_MAX)
            .build(
                CacheLoader.from(page ->
                    LabelColumn.byRow(
                        request.attributeLabels(), new LabelColumns(page, labels)::metadata)));
    RecordsInOrder.Visitor visitor =
        new RecordsInOrder.Visitor() {
          @Override
          public void begin(Supplier<ResultStatistics> statistics) {
            warnings = () -> statistics.get().warnings();
          }

          @Override
          public boolean record(RecordPage page, int row) {
            Labels own = labels.own(page, row);
            if (!request.attributeLabels().isEmpty()) {
              own = own.with(attributes.getUnchecked(page).apply(row));
            }
            return emitLine(page, row, own, sink);
          }
        };
    var _ = index.scan(call.scope(), scan, selection, call.budget(), visitor);
  }

  /** The index uses a scan's filter only to skip pages, so searches are also applied to rows. */
  private static Optional<PageMatcher> search(Request request) {
    List<Filter> searches = LineFilters.searches(request.matchers());
    return searches.isEmpty()
        ? Optional.empty()
        : Optional.of(PageMatcher.of(new Filter.And(searches)));
  }

  private boolean emitLine(RecordPage page, int row, Labels own, Sink sink) {
    ByteOutput text = texts.render(page, row);
    return sink.accept(
        new LogLine(
            page.orderTimes().at(row),
            text.array(),
            0,
            text.length(),
            labels.stream(page, row),
            own));
  }

  @Override
  public <A extends LineAccumulator<A>> A aggregate(Request request, Supplier<A> accumulators) {
    TimeRange range = new TimeRange(request.startUnixNanos(), request.endUnixNanos());
    LineFilters filters = LineFilters.of(index, call, range);
    Optional<PageMatcher> search = search(request);
    Filter pages = filters.pages(request);
    Supplier<RecordAccumulator<A>> records =
        () ->
            new RecordAccumulator<>(
                accumulators.get(), shard, search, filters::areTalliesByLabel, call.budget());
    Aggregated<RecordAccumulator<A>> result =
        sampleRows == 0
            ? index.aggregate(call.scope(), range, pages, call.budget(), records)
            : index.aggregateSample(call.scope(), range, pages, sampleRows, call.budget(), records);
    sample =
        result.statistics().sample().map(size -> size.withMatches(result.merged().matchedRows()));
    warnings = result.statistics()::warnings;
    truncation = result.statistics().truncation();
    return result.merged().lines();
  }
}
