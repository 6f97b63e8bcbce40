package io.heliograph.tracestore.read;

import com.google.common.math.LongMath;
import io.heliograph.storage.budget.Reservation;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.page.HiddenSpans;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.page.SpanPage.RowRange;
import io.heliograph.tracestore.page.SpanParts;
import io.heliograph.tracestore.span.TraceId;
import io.heliograph.tracestore.tree.SpanIndex;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * All pages that contain spans of a trace. After the first few, pages are decoded one at a time, so
 * a trace may be larger than memory. Spans outside the scope are replaced with placeholders, and a
 * trace with only such spans has no pages. Confined to the reading thread.
 */
final class TraceFragments {

  /** Consecutive spans of the trace in one page. */
  record Fragment(ScannedPage page, RowRange rows) {}

  /** Maximum number of pages that stay open until they are read. */
  private static final int PAGES_KEPT = 8;

  private final TraceReads reads;
  private final TraceId traceId;
  private final Reservation memory;
  private final List<Fragment> fragments = new ArrayList<>();
  private final SpanParts parts;
  private boolean hasVisibleSpan;
  private int spanCount;
  private long sizeBytes;
  private @Nullable DuplicateSpans repeated;

  /** The open pages of the first fragments, which usually are all fragments. */
  private final IdentityHashMap<Fragment, SpanPage> opened = new IdentityHashMap<>();

  private TraceFragments(TraceReads reads, TraceId traceId, SpanParts parts, Reservation memory) {
    this.reads = reads;
    this.traceId = traceId;
    this.parts = parts;
    this.memory = memory;
  }

  /**
   * Finds the pages.
   *
   * @param memory used to detect duplicate spans; reusable once {@link #repeated} has been called
   */
  static TraceFragments find(
      TraceReads reads, TraceId traceId, SpanParts parts, Reservation memory) {
    TraceFragments found = new TraceFragments(reads, traceId, parts, memory);
    reads.run(() -> reads.forEachPageOf(List.of(traceId), TimeRange.ALL, found::include));
    if (!found.hasVisibleSpan) {
      found.fragments.clear();
      found.spanCount = 0;
    }
    if (!found.fragments.isEmpty() && reads.snapshot().hasScannedGaps()) {
      reads.run(() -> reads.snapshot().limitGapsTo(found.extent()));
    }
    reads.run(() ->
        reads.addGapsOfSources(
            traceId, () -> found.fragments.isEmpty() ? TimeRange.ALL : found.extent()));
    return found;
  }

  /** The time range from the first start to the last end of the spans. */
  private TimeRange extent() {
    long first = Long.MAX_VALUE;
    long last = Long.MIN_VALUE;
    for (Fragment fragment : fragments) {
      SpanPage page = open(fragment);
      for (int row = fragment.rows().from(); row < fragment.rows().to(); row++) {
        long start = page.starts().at(row);
        first = Math.min(first, start);
        last = Math.max(last, LongMath.saturatedAdd(start, page.durations().at(row)));
      }
    }
    return TimeRange.closed(first, last);
  }

  private void include(ScannedPage scanned) {
    SpanPage page = open(scanned);
    RowRange rows = page.rowsOf(traceId);
    if (!rows.isEmpty()) {
      sizeBytes += SpanIndex.sizeBytes(rows.size()) + 2L * Long.BYTES * rows.size();
      memory.growTo(sizeBytes);
      Fragment fragment = new Fragment(scanned, rows);
      fragments.add(fragment);
      if (opened.size() < PAGES_KEPT) {
        opened.put(fragment, page);
      }
      spanCount = Math.addExact(spanCount, rows.size());
    }
  }

  List<Fragment> fragments() {
    return fragments;
  }

  /** Opens a fragment's page unless it is already open. */
  SpanPage open(Fragment fragment) {
    SpanPage kept = opened.get(fragment);
    return kept != null ? kept : open(fragment.page());
  }

  /** Drops the decoded columns of a fragment that has been read. */
  void close(Fragment fragment) {
    opened.remove(fragment);
  }

  private SpanPage open(ScannedPage scanned) {
    SpanPage page = new SpanPage(scanned.openMasked());
    RowRange rows = page.rowsOf(traceId);
    RowSet visible = RowSet.none(page.rowCount());
    visible.add(rows.from(), rows.to());
    visible.and(page.visibleIn(scanned));
    hasVisibleSpan |= !visible.isEmpty();
    return visible.count() == rows.size()
        ? page
        : HiddenSpans.replace(page, traceId, visible, parts);
  }

  /** Number of spans found, including duplicates. */
  int spanCount() {
    return spanCount;
  }

  /** Returns the duplicate detector for this trace. */
  DuplicateSpans repeated() {
    DuplicateSpans known = repeated;
    if (known == null) {
      known = new DuplicateSpans(traceId);
      findRepeated(known);
      repeated = known;
    }
    return known;
  }

  private void findRepeated(DuplicateSpans found) {
    long[] spanIds = new long[spanCount];
    int count = 0;
    for (Fragment fragment : fragments) {
      int at = count;
      reads.run(() -> open(fragment).readSpanIds(fragment.rows(), spanIds, at));
      count += fragment.rows().size();
    }
    SpanIndex seen = new SpanIndex(spanIds, spanCount);
    if (seen.putAll(IntStream.range(0, spanCount).toArray()) < spanCount) {
      for (int span = 0; span < spanCount; span++) {
        if (seen.rowOf(spanIds[span]) != span) {
          found.expect(spanIds[span]);
        }
      }
    }
  }
}
