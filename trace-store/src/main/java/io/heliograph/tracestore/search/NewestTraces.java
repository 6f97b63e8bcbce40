package io.heliograph.tracestore.search;

import com.google.common.collect.Lists;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.PageScan;
import io.heliograph.storage.search.ParallelPageEvaluator;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.page.SpanPage.RowRange;
import io.heliograph.tracestore.read.TraceReads;
import io.heliograph.tracestore.search.MatchedRows.MatchedPage;
import io.heliograph.tracestore.span.TraceId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the traces that started most recently. Confined to the searching thread.
 *
 * <p>Pages are visited newest first. A trace starts no later than any of its spans, so the search
 * ends once the ranking is full and a page's spans all start before its oldest trace. A trace's
 * start within one page is an upper bound on its real start. Traces are resolved in order of that
 * bound, by looking for earlier spans, for as long as they can still enter the ranking.
 */
final class NewestTraces {

  /** Memory in bytes reserved per trace until the search ends. */
  private static final long TRACE_BYTES = 128;

  /** Fraction of the budget for scanning pages. The rest is for processing the traces found. */
  private static final double WALK_SHARE = 0.8;

  private static final double SETTLE_SHARE = 0.85;

  private final TraceReads reads;
  private final MatchedRows rows;
  private final TraceRanking best;
  private final Map<TraceId, Long> pending = new HashMap<>();
  private final Set<TraceId> settled = new HashSet<>();

  NewestTraces(TraceReads reads, MatchedRows rows, TraceRanking best) {
    this.reads = reads;
    this.rows = rows;
    this.best = best;
  }

  /** Runs until done or until most of the budget is spent, leaving the rest for the summaries. */
  void find() {
    reads.run(WALK_SHARE, this::walk);
    // Traces may be pending if the budget ran out. Use the remainder to resolve them one by one.
    reads.run(SETTLE_SHARE, () -> settle(1));
  }

  private void walk() {
    PageScan scan = rows.scan(ScanOrder.NEWEST_FIRST);
    ParallelPageEvaluator<MatchedPage> pages = reads.snapshot().evaluate(scan, rows::evaluate);
    Optional<MatchedPage> next = pages.next();
    while (next.isPresent()) {
      MatchedPage page = next.get();
      rows.keep(page);
      scan.read(() -> page.forEachTrace(trace -> consider(page, trace)));
      settle(TraceReads.BATCH);
      next = pages.next(best.leastKey());
    }
  }

  private void consider(MatchedPage matched, int trace) {
    TraceId traceId = matched.traceId(trace);
    long start = firstStart(matched.page(), matched.page().traces().rows(trace), matched.visible());
    if (!settled.contains(traceId)) {
      pending.merge(traceId, start, Math::min);
    }
  }

  /** Returns the earliest visible start, or {@code Long.MAX_VALUE}. Reads no durations. */
  private static long firstStart(SpanPage page, RowRange rows, RowSet visible) {
    LongColumn starts = page.starts();
    long first = Long.MAX_VALUE;
    for (int row = rows.from(); row < rows.to(); row++) {
      if (visible.contains(row)) {
        first = Math.min(first, starts.at(row));
      }
    }
    return first;
  }

  /**
   * Resolves the start times of the pending traces and ranks them.
   *
   * @param batch number of traces per lookup
   */
  private void settle(int batch) {
    List<Map.Entry<TraceId, Long>> newestFirst = new ArrayList<>();
    pending.forEach((traceId, start) -> newestFirst.add(Map.entry(traceId, start)));
    newestFirst.sort(Map.Entry.<TraceId, Long>comparingByValue(Comparator.reverseOrder()));
    for (List<Map.Entry<TraceId, Long>> traces : Lists.partition(newestFirst, batch)) {
      if (traces.getFirst().getValue() < best.leastKey()) {
        break;
      }
      // Most searches end with their first batch. The others copy the rest of a page at once.
      if (!settled.isEmpty() && batch > 1) {
        reads.copyAhead(pending.keySet());
      }
      settle(traces);
      traces.forEach(trace -> pending.remove(trace.getKey()));
    }
    pending.clear();
  }

  private void settle(List<Map.Entry<TraceId, Long>> batch) {
    reads.budget().reserve(TRACE_BYTES * batch.size());
    Map<TraceId, Long> starts = new HashMap<>();
    batch.forEach(trace -> starts.put(trace.getKey(), trace.getValue()));
    reads.forEachPageOf(
        starts.keySet(),
        new TimeRange(Long.MIN_VALUE, latestOfInterest(batch)),
        scanned -> {
          SpanPage page = reads.open(scanned);
          RowSet visible = rows.visible(scanned, page);
          page.traces()
              .forEachOf(
                  starts.keySet(),
                  (traceId, range) ->
                      starts.merge(traceId, firstStart(page, range, visible), Math::min));
        });
    settled.addAll(starts.keySet());
    List<TraceHit> hits = new ArrayList<>();
    starts.forEach((traceId, start) -> hits.add(new TraceHit(start, traceId)));
    best.offer(hits);
  }

  /**
   * Returns the exclusive end of the lookup range. Spans after the known starts or after the cursor
   * are irrelevant.
   */
  private long latestOfInterest(List<Map.Entry<TraceId, Long>> batch) {
    long latest = Math.min(best.greatestKey(), batch.getFirst().getValue());
    return latest == Long.MAX_VALUE ? latest : latest + 1;
  }
}
