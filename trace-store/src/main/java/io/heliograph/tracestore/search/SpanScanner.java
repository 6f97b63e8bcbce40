package io.heliograph.tracestore.search;

import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.read.ReadOutcome;
import io.heliograph.tracestore.read.TraceReads;
import io.heliograph.tracestore.span.TraceId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Shows the spans of a scan, pages side by side on as many threads as there are cores. */
public final class SpanScanner {

  private final TraceReads reads;
  private final SpanScan scan;
  private final MatchedRows rows;
  private final Consumer<SpanRows> sink;

  /** Traces in several pages that one of the threads has taken. */
  private final Set<TraceId> taken = ConcurrentHashMap.newKeySet();

  private SpanScanner(TraceReads reads, SpanScan scan, Consumer<SpanRows> sink) {

    this.reads = reads;
    this.scan = scan;
    this.rows = new MatchedRows(reads, scan.filter(), scan.range());
    this.sink = sink;
  }

  /**
   * Shows the spans.
   *
   * @param sink called by several threads at once, in no order; each span is shown once. Is done
   *     with whole traces when it returns
   * @throws IllegalArgumentException if the filter is malformed
   */
  public static ReadOutcome scan(TraceReads reads, SpanScan scan, Consumer<SpanRows> sink) {
    reads.run(() -> sweep(reads, scan, page -> true, sink));
    return reads.outcome();
  }

  /** The same as one part of a read; opens only the pages that are wanted. */
  static void sweep(
      TraceReads reads, SpanScan scan, Predicate<PageSummary> isWanted, Consumer<SpanRows> sink) {
    SpanScanner scanner = new SpanScanner(reads, scan, sink);
    reads
        .snapshot()
        .sweep(
            scanner.rows.scan(ScanOrder.OLDEST_FIRST),
            scanned -> {
              if (isWanted.test(scanned.summary())) {
                scanner.show(scanned);
              }
            });
  }

  private void show(ScannedPage scanned) {
    switch (scan.extent()) {
      case SPANS -> showSpans(scanned);
      case TRACES -> rows.evaluate(scanned).ifPresent(this::showTraces);
    }
  }

  private void showSpans(ScannedPage scanned) {
    SpanPage page = new SpanPage(scanned.open());
    RowSet visible = rows.visible(scanned, page);
    RowSet inRange = visible;
    PageSummary summary = scanned.summary();
    if (!scan.range().covers(summary)) {
      LongColumn starts = page.starts();
      inRange = visible.where(row -> scan.range().contains(starts.at(row)));
    }
    if (!inRange.isEmpty()) {
      sink.accept(new SpanRows(page, visible, inRange, false, TimeRange.of(summary)));
    }
  }

  private void showTraces(MatchedRows.MatchedPage matched) {
    List<TraceId> traceIds = new ArrayList<>();
    matched.forEachTrace(trace -> traceIds.add(matched.traceId(trace)));
    traceIds.removeIf(taken::contains);
    new WholeTraces(reads, rows)
        .show(
            traceIds,
            other -> other.equals(matched.scanned()) ? matched.page() : new SpanPage(other.open()),
            taken::add,
            sink);
  }
}
