package io.heliograph.tracestore.search;

import io.heliograph.base.log.LogEnds;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.page.EncodedPage;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.paging.StoreBehindException;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.copy.SpanCopy;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.page.SpanPageCopy;
import io.heliograph.tracestore.read.TraceReads;
import io.heliograph.tracestore.span.SpanFields;
import io.heliograph.tracestore.span.TraceId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Copies the spans of traces to another of their homes. Confined to the reading thread. */
public final class SpanCopier {

  private final TraceReads reads;
  private final MatchedRows rows;
  private final Set<TraceId> wanted;
  private final List<SpanCopy.Page> pages = new ArrayList<>();

  private SpanCopier(TraceReads reads, Set<TraceId> wanted, LogEnds pinned) {
    this.reads = reads;
    this.rows = new MatchedRows(reads, Filter.ALL, TimeRange.ALL, pinned);
    this.wanted = wanted;
  }

  /**
   * Returns one page for each page that has spans of the traces.
   *
   * @param shard the number of this shard
   * @param pinned the frames that are visible to the destination; empty for all
   * @throws StoreBehindException if the snapshot lacks some of those frames
   */
  public static SpanCopy copy(
      TraceReads reads, int shard, List<TraceId> traceIds, Optional<LogEnds> pinned) {
    SearchSnapshot snapshot = reads.snapshot();
    LogEnds visible = pinned.orElseGet(snapshot::applied);
    if (!visible.isWithin(snapshot.applied())) {
      throw new StoreBehindException(snapshot.applied(), visible);
    }
    SpanCopier copier = new SpanCopier(reads, new HashSet<>(traceIds), visible);
    reads.run(() -> reads.forEachPage(SpanFields.traces(traceIds), TimeRange.ALL, copier::add));
    // Only the destination knows the time range whose gaps matter.
    snapshot.ignoreGaps();
    return new SpanCopy(shard, copier.pages, reads.outcome().warnings(), snapshot.hasScannedGaps());
  }

  private void add(ScannedPage scanned) {
    PageReader columns = scanned.open();
    SpanPage page = new SpanPage(columns);
    RowSet copied = RowSet.none(page.rowCount());
    List<TraceId> traceIds = new ArrayList<>();
    page.traces()
        .forEachOf(
            wanted,
            (traceId, range) -> {
              traceIds.add(traceId);
              copied.add(range.from(), range.to());
            });
    copied.and(rows.visible(scanned, page));
    if (copied.isEmpty()) {
      return;
    }
    // Copying a large trace span by span would cost far more than the rest of the page.
    if (columns instanceof EncodedPage stored
        && rows.hasArrived(scanned)
        && 2 * copied.count() >= page.rowCount()) {
      add(traceIds, scanned.summary(), stored.toByteArray());
    } else {
      SpanPageCopy.write(
          page, copied, (encoded, _, _, summary, _) -> add(traceIds, summary, copy(encoded)));
    }
  }

  private void add(List<TraceId> traceIds, PageSummary summary, byte[] bytes) {
    reads.reserve(bytes.length);
    pages.add(new SpanCopy.Page(traceIds, summary, bytes));
  }

  private static byte[] copy(ByteBuffer encoded) {
    byte[] bytes = new byte[encoded.remaining()];
    encoded.get(bytes);
    return bytes;
  }
}
