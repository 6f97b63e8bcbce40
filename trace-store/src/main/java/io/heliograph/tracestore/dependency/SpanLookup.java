package io.heliograph.tracestore.dependency;

import com.google.common.base.Suppliers;
import com.google.common.collect.Lists;
import com.google.common.math.LongMath;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.rollup.RollupReader;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.page.HiddenSpans;
import io.heliograph.tracestore.page.PagePeerAttributes;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.read.ReadOutcome;
import io.heliograph.tracestore.read.TraceReads;
import io.heliograph.tracestore.red.TraceCalls;
import io.heliograph.tracestore.span.SpanFields;
import io.heliograph.tracestore.span.SpanRef;
import io.heliograph.tracestore.span.TraceId;
import io.heliograph.tracestore.statement.StatementText;
import io.heliograph.wire.trace.SpanPeer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Finds many spans by ID in one shard. Unlike a read of their traces, it decodes only a few
 * columns. Immutable.
 *
 * @param spans the spans to find, in time order if possible, because each batch opens the pages
 *     that it needs
 * @param range pages outside it are skipped
 * @param sample the calls in whose traces most of the spans are. If those come from the stored
 *     sample, it is searched first
 */
public record SpanLookup(List<SpanRef> spans, TimeRange range, Optional<CallSample> sample)
    implements DependencyRead<SpanLookup.Result> {

  /** The longest time between a call and a related span that is still found. */
  private static final long MARGIN_NANOS = Duration.ofHours(24).toNanos();

  private static final int BATCH = 256;

  /**
   * A span that exists.
   *
   * @param isSend whether it sends or creates a message
   */
  public record Found(SpanRef span, String name, long startUnixNanos, boolean isSend) {}

  /** The spans of a shard, unordered. */
  public record Result(List<Found> spans, ReadOutcome outcome) {}

  /** A lookup of spans that are related to calls in a range. */
  public static SpanLookup around(
      List<SpanRef> spans, TimeRange calls, Optional<CallSample> sample) {
    return new SpanLookup(
        spans,
        new TimeRange(
            LongMath.saturatedSubtract(calls.startUnixNanos(), MARGIN_NANOS),
            LongMath.saturatedAdd(calls.endUnixNanos(), MARGIN_NANOS)),
        sample);
  }

  @Override
  public Result read(TraceReads reads, RollupReader rollups, StoredCalls stored) {
    // The scan of the calls reports the gaps in the range of the query.
    reads.snapshot().ignoreGaps();
    List<Found> found = new ArrayList<>();
    reads.run(() -> {
      sample.ifPresent(calls -> stored.lookUp(calls, view -> read(view, spans, found)));
      Set<SpanRef> known = found.stream().map(Found::span).collect(Collectors.toSet());
      Lists.partition(spans.stream().filter(span -> !known.contains(span)).toList(), BATCH)
          .forEach(batch -> read(reads, batch, found));
    });
    return new Result(found, reads.outcome());
  }

  private void read(TraceReads reads, List<SpanRef> batch, List<Found> found) {
    Set<SpanRef> wanted = Set.copyOf(batch);
    Set<TraceId> traces = batch.stream().map(SpanRef::traceId).collect(Collectors.toSet());
    reads.evaluateAll(
        reads.snapshot().scanTraces(SpanFields.traces(List.copyOf(traces)), range, reads.budget()),
        scanned -> Optional.of(find(scanned, traces, wanted)),
        found::addAll);
  }

  private static List<Found> find(ScannedPage scanned, Set<TraceId> traces, Set<SpanRef> wanted) {
    SpanPage page = new SpanPage(scanned.openMasked());
    RowSet visible = page.visibleIn(scanned);
    List<Found> found = new ArrayList<>();
    Supplier<PagePeerAttributes> attributes = Suppliers.memoize(() -> new PagePeerAttributes(page));
    page.traces()
        .forEachOf(
            traces,
            (traceId, rows) -> {
              for (int row = rows.from(); row < rows.to(); row++) {
                SpanRef span = new SpanRef(traceId, page.spanId(row));
                if (wanted.contains(span)) {
                  String name =
                      visible.contains(row)
                          ? StatementText.truncated(page.names().at(row).utf8())
                          : HiddenSpans.NAME;
                  found.add(
                      new Found(span, name, page.starts().at(row), isSend(page, row, attributes)));
                }
              }
            });
    return found;
  }

  private static boolean isSend(SpanPage page, int row, Supplier<PagePeerAttributes> attributes) {
    int kind = (int) page.kinds().at(row);
    if (kind == TraceCalls.PRODUCER || !SpanPeer.isPossible(kind)) {
      return kind == TraceCalls.PRODUCER;
    }
    SpanPeer peer = new SpanPeer().read(kind, attributes.get().at(row));
    return peer.type() == SpanPeer.Type.MESSAGING && peer.role() == SpanPeer.Role.CALLER;
  }
}
