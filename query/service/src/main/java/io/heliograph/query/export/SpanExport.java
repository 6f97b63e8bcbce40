package io.heliograph.query.export;

import com.carrotsearch.hppc.sorting.IndirectSort;
import io.heliograph.base.log.LogEnds;
import io.heliograph.base.warning.Warning;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.spancopy.ShardCopySources;
import io.heliograph.query.traceql.SpanMatcher;
import io.heliograph.storage.aggregate.Aggregation;
import io.heliograph.storage.origin.OriginEncoder;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.page.SpanEncoder;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.page.SpanPage.RowRange;
import io.heliograph.tracestore.search.SpanRows;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.Slice;
import io.heliograph.wire.WireWriter;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The spans that a TraceQL query selects.
 *
 * @param query empty for all spans
 */
record SpanExport(String query) implements ItemScan {

  @Override
  public List<Warning> run(
      LocalShard shard, Call call, TimeRange range, LogEnds position, ItemSink sink) {
    SpanMatcher matcher = new SpanMatcher(query.isEmpty() ? "{}" : query);
    Consumer<SpanRows> reader =
        spans -> {
          RowSet rows = matcher.select(spans, call.budget());
          if (!rows.isEmpty()) {
            sink.add(
                spans.startRange().startUnixNanos(),
                rows.count(),
                out -> write(spans.page(), rows, out));
          }
        };
    ItemSink.Pages<SpanRows> pages = new ItemSink.Pages<>(sink, _ -> query.isEmpty(), reader);
    return ShardCopySources.forScans(shard, call, Optional.of(position))
        .aggregate(call.scope(), matcher.scan(range), call.budget(), new Aggregation<>(() -> pages))
        .warnings();
  }

  /**
   * Columns are fast only in row order, which is by trace. In that order nearly every span would
   * repeat its resource, so the spans are encoded first and grouped afterwards.
   */
  private static void write(SpanPage page, RowSet selected, BatchWriter out) {
    WireWriter spans = new WireWriter();
    SpanEncoder encoder = new SpanEncoder(page, spans);
    byte[][] traceIds = traceIdsByRow(page);
    int[] rows = selected.toArray();
    int[] offsets = new int[rows.length + 1];
    for (int i = 0; i < rows.length; i++) {
      encoder.write(traceIds[rows[i]], rows[i], OtlpTag.ScopeItems.ITEMS);
      offsets[i + 1] = spans.size();
    }
    OriginEncoder origins = page.origins();
    LongColumn resources = page.resources();
    LongColumn scopes = page.scopes();
    LongColumn starts = page.starts();
    Slice span = new Slice();
    for (int i :
        IndirectSort.mergesort(
            0, rows.length, (a, b) -> byOrigin(resources, scopes, rows[a], rows[b]))) {
      out.item(
          origins.resource((int) resources.at(rows[i])),
          origins.scope((int) scopes.at(rows[i])),
          span.wrap(spans.array(), offsets[i], offsets[i + 1] - offsets[i]),
          starts.at(rows[i]));
    }
  }

  private static int byOrigin(LongColumn resources, LongColumn scopes, int left, int right) {
    int byResource = Long.compare(resources.at(left), resources.at(right));
    return byResource != 0 ? byResource : Long.compare(scopes.at(left), scopes.at(right));
  }

  private static byte[][] traceIdsByRow(SpanPage page) {
    byte[][] ids = new byte[page.rowCount()][];
    for (int trace = 0; trace < page.traces().count(); trace++) {
      RowRange rows = page.traces().rows(trace);
      Arrays.fill(ids, rows.from(), rows.to(), page.traces().id(trace).toBytes().toArray());
    }
    return ids;
  }
}
