package io.heliograph.query.export;

import io.heliograph.base.log.LogEnds;
import io.heliograph.base.warning.Warning;
import io.heliograph.logindex.record.RecordEncoder;
import io.heliograph.logindex.record.RecordPage;
import io.heliograph.logindex.search.MatchedPage;
import io.heliograph.logindex.search.PageMatcher;
import io.heliograph.logql.pipeline.LineSelector;
import io.heliograph.logql.pipeline.PipelineExecution;
import io.heliograph.logql.syntax.LogQuery;
import io.heliograph.logql.syntax.Parser;
import io.heliograph.query.call.Call;
import io.heliograph.query.records.line.LineFilters;
import io.heliograph.query.records.line.LinePredicate;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.origin.OriginEncoder;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.Slice;
import io.heliograph.wire.WireWriter;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Consumer;

/**
 * The log records that match a filter and a LogQL query.
 *
 * @param logql a valid log query without {@code distinct}; empty for none
 */
record RecordExport(Filter filter, String logql) implements ItemScan {

  @Override
  public List<Warning> run(
      LocalShard shard, Call call, TimeRange range, LogEnds position, ItemSink sink) {
    Filter candidates = filter;
    PageMatcher matcher = PageMatcher.of(filter);
    if (!logql.isEmpty()) {
      LogQuery query = Parser.parseLogQuery(logql);
      PipelineExecution execution = new PipelineExecution(call.budget(), InstantSource.system());
      candidates = Filter.and(filter, LineFilters.of(shard.logs(), call, range).of(query));
      matcher = matcher.where(new LinePredicate(() -> new LineSelector(query, execution)));
    }
    long endOffset = position.end(shard.number());
    boolean isUnfiltered = filter.equals(Filter.ALL) && logql.isEmpty();
    ItemSink.Pages<MatchedPage> pages =
        new ItemSink.Pages<>(
            sink,
            page -> isUnfiltered && page.maxLogOffset() < endOffset,
            reader(matcher, endOffset, call, sink));
    return shard
        .logs()
        .aggregate(
            call.scope(), range, candidates, ScanOrder.OLDEST_FIRST, call.budget(), () -> pages)
        .statistics()
        .warnings();
  }

  private static Consumer<MatchedPage> reader(
      PageMatcher matcher, long endOffset, Call call, ItemSink sink) {
    return found -> {
      RecordPage page = found.page();
      RowSet rows = matcher.match(page, call.budget());
      rows.and(found.rows());
      if (found.summary().maxLogOffset() >= endOffset) {
        rows.and(rows.where(row -> page.offset(row) < endOffset));
      }
      if (!rows.isEmpty()) {
        sink.add(found.summary().minTimeUnixNanos(), rows.count(), out -> write(page, rows, out));
      }
    };
  }

  /** Writes records in the order of their arrival, which decides between equal timestamps. */
  private static void write(RecordPage page, RowSet rows, BatchWriter out) {
    WireWriter item = new WireWriter();
    RecordEncoder encoder = new RecordEncoder(page);
    OriginEncoder origins = page.origins();
    for (int row : rows.toArray()) {
      long unixNanos = page.orderTimes().at(row);
      byte[] record = encoder.record(row).unsafeArray();
      item.reset().begin(OtlpTag.ScopeItems.ITEMS).raw(record, 0, record.length);
      if (encoder.hasNoTime(row)) {
        // Otherwise the record would move to the time of its import.
        item.fixed64(OtlpTag.LogRecord.OBSERVED_TIME_UNIX_NANO, unixNanos);
      }
      item.end();
      out.item(
          origins.resource(page.resourceRow(row)),
          origins.scope(page.scopeRow(row)),
          new Slice().wrap(item.array(), 0, item.size()),
          unixNanos);
    }
  }
}
