package io.heliograph.tracestore.search;

import com.google.common.collect.Iterables;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.search.PageScan;
import io.heliograph.storage.search.ParallelPageEvaluator;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.outline.Envelope;
import io.heliograph.tracestore.outline.TenantOutlines;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.read.TraceReads;
import io.heliograph.tracestore.search.MatchedRows.MatchedPage;
import io.heliograph.tracestore.span.SpanFields;
import io.heliograph.tracestore.span.TraceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Finds the longest traces. Confined to the searching thread, except for {@link #fragments}.
 *
 * <p>A fragment does not determine its trace's duration, because other fragments may be in any
 * page. If few traces match, they are collected and their fragments are looked up. If many match,
 * page outlines select the pages to read: see {@link LongestByOutlines}. If memory or time does not
 * suffice for the outlines, all matching traces are collected and measured by scanning all pages.
 */
final class LongestTraces {

  /** Maximum number of matching traces to look up by ID. */
  private static final int LOOK_UP_MAX = 1_024;

  /** Memory in bytes reserved per trace until the search ends. */
  private static final long TRACE_BYTES = 208;

  /** Cumulative fractions of the budget for each phase. The rest is for the summaries. */
  private static final double OUTLINE_SHARE = 0.4;

  private static final double COLLECT_SHARE = 0.6;
  private static final double MEASURE_SHARE = 0.7;
  private static final double OFFER_SHARE = 0.8;
  private static final double LAST_OFFER_SHARE = 0.85;

  private final TraceReads reads;
  private final MatchedRows rows;
  private final TraceRanking best;
  private final Map<TraceId, Envelope> traces = new HashMap<>();

  LongestTraces(TraceReads reads, MatchedRows rows, TraceRanking best) {
    this.reads = reads;
    this.rows = rows;
    this.best = best;
  }

  /** Runs until done or until most of the budget is spent, leaving the rest for the summaries. */
  void find(Supplier<TenantOutlines> outlines) {
    if (findIfFewMatch()) {
      return;
    }
    var outlined =
        reads.attempt(OUTLINE_SHARE, () -> outlines.get().of(reads, rows.range(), Long.MAX_VALUE));
    if (outlined.isPresent()) {
      new LongestByOutlines(reads, rows, best, outlined.get()).find();
      return;
    }
    reads.run(COLLECT_SHARE, () -> collect(Integer.MAX_VALUE));
    offerCollected();
  }

  /** Ranks the traces, or returns false as soon as more than {@value #LOOK_UP_MAX} match. */
  boolean findIfFewMatch() {
    reads.run(COLLECT_SHARE, () -> collect(LOOK_UP_MAX));
    if (traces.size() > LOOK_UP_MAX) {
      return false;
    }
    offerCollected();
    return true;
  }

  private void offerCollected() {
    Map<TraceId, Envelope> envelopes = new HashMap<>(traces);
    reads.run(MEASURE_SHARE, () -> measure(envelopes));
    List<TraceHit> hits = new ArrayList<>();
    envelopes.forEach((traceId, trace) -> hits.add(new TraceHit(trace.durationNanos(), traceId)));
    hits.removeIf(hit -> !best.isWanted(hit));
    hits.sort(TraceHit.ORDER);
    reads.run(OFFER_SHARE, LAST_OFFER_SHARE, hits, this::offer);
  }

  private void measure(Map<TraceId, Envelope> envelopes) {
    Consumer<Map<TraceId, Envelope>> widen =
        page ->
            page.forEach((traceId, inPage) -> envelopes.merge(traceId, inPage, Envelope::union));
    reads.evaluateAll(pagesOfTraces(), this::fragments, widen);
    for (List<TraceId> batch : Iterables.partition(traces.keySet(), LOOK_UP_MAX)) {
      reads.copy(batch).forEach(page -> fragments(page).ifPresent(widen));
    }
  }

  /** Collects matching traces until there are more than {@code max}. */
  private void collect(int max) {
    PageScan scan = rows.scan(ScanOrder.OLDEST_FIRST);
    ParallelPageEvaluator<MatchedPage> pages = reads.snapshot().evaluate(scan, rows::evaluate);
    for (var next = pages.next(); next.isPresent(); next = pages.next()) {
      MatchedPage page = next.get();
      scan.read(
          () -> page.forEachTrace(trace -> include(page.traceId(trace), page.envelope(trace))));
      if (traces.size() > max) {
        return;
      }
    }
  }

  /** The pages that can have spans of the traces. */
  private PageScan pagesOfTraces() {
    if (traces.size() > LOOK_UP_MAX) {
      return reads.scanAround(rows.range());
    }
    Candidates fragments = SpanFields.traces(List.copyOf(traces.keySet()));
    return reads.scan(fragments, TimeRange.ALL, ScanOrder.OLDEST_FIRST);
  }

  /** Returns the traces' envelopes in a page. Thread-safe, because collection has finished. */
  private Optional<Map<TraceId, Envelope>> fragments(ScannedPage scanned) {
    Map<TraceId, Envelope> inPage = new HashMap<>();
    rows.widen(scanned, new SpanPage(scanned.openMasked()), traces.keySet(), inPage);
    return inPage.isEmpty() ? Optional.empty() : Optional.of(inPage);
  }

  private void include(TraceId traceId, Envelope inPage) {
    if (!traces.containsKey(traceId)) {
      reads.reserve(TRACE_BYTES);
    }
    traces.merge(traceId, inPage, Envelope::union);
  }

  /** Offers the next longest traces unless the ranking is already full. */
  private void offer(List<TraceHit> hits) {
    if (!best.isFull()) {
      best.offer(hits);
    }
  }
}
