package io.heliograph.tracestore.search;

import io.heliograph.storage.search.PageKey;
import io.heliograph.storage.search.PageScan;
import io.heliograph.storage.search.ParallelPageEvaluator;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.outline.Envelope;
import io.heliograph.tracestore.outline.PageOutline;
import io.heliograph.tracestore.read.TraceReads;
import io.heliograph.tracestore.search.MatchedRows.MatchedPage;
import io.heliograph.tracestore.span.TraceId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the longest traces, reading only the pages that may contain one. Confined to the searching
 * thread, except for {@link #read}.
 *
 * <p>Pages are visited in descending order of their {@link PageOutline} bound. The search ends once
 * the ranking is full and the next bound is below its shortest trace. A trace that is not split is
 * measured in its page. Reading a split trace's fragments and checking the search's conditions are
 * deferred until no remaining page can have a longer trace, and skipped if the trace can no longer
 * enter the ranking.
 */
final class LongestByOutlines {

  /** Memory in bytes reserved per pending trace until the search ends. */
  private static final long TRACE_BYTES = 160;

  /** Fraction of the budget for scanning pages. The rest is for processing the traces found. */
  private static final double WALK_SHARE = 0.8;

  private static final double SETTLE_SHARE = 0.85;

  private record Ranked(ScannedPage page, PageOutline outline, long boundNanos) {}

  /** A matching trace with its duration, or with an upper bound if the trace is split. */
  private record Candidate(TraceHit hit, boolean isSplit) {}

  /** The matching traces of the page at an index of the page ranking. */
  private record Read(int index, List<Candidate> traces) {}

  private final TraceReads reads;
  private final MatchedRows rows;
  private final TraceRanking best;
  private final Map<PageKey, PageOutline> outlines;
  private final Set<TraceId> seenSplit = new HashSet<>();
  private final NavigableSet<Candidate> pending =
      new TreeSet<>(Comparator.comparing(Candidate::hit, TraceHit.ORDER));

  /**
   * @param outlines the outlines of the snapshot's pages, excluding corrupt pages
   */
  LongestByOutlines(
      TraceReads reads, MatchedRows rows, TraceRanking best, Map<PageKey, PageOutline> outlines) {
    this.reads = reads;
    this.rows = rows;
    this.best = best;
    this.outlines = outlines;
  }

  /** Runs until done or until most of the budget is spent, leaving the rest for the summaries. */
  void find() {
    reads.run(WALK_SHARE, this::walk);
    // Traces may be pending if the budget ran out. Use the remainder to resolve them one by one.
    reads.run(SETTLE_SHARE, () -> settle(Long.MIN_VALUE, 1));
  }

  private void walk() {
    PageScan all = rows.scan(ScanOrder.OLDEST_FIRST);
    List<Ranked> ranking = rank(all.rest());
    ParallelPageEvaluator<Read> pages = begin(all, ranking);
    int settleAt = 1;
    for (var next = pages.next(); next.isPresent(); next = pages.next()) {
      next.get().traces().forEach(this::consider);
      int done = next.get().index() + 1;
      long nextBoundNanos = done < ranking.size() ? ranking.get(done).boundNanos() : Long.MIN_VALUE;
      // Resolve at growing intervals, because batched lookups are cheaper.
      if (done >= settleAt) {
        settle(nextBoundNanos, TraceReads.BATCH);
        settleAt = done + Math.min(done, TraceReads.BATCH);
      }
      if (nextBoundNanos < best.leastKey()) {
        break;
      }
    }
    settle(Long.MIN_VALUE, TraceReads.BATCH);
  }

  private List<Ranked> rank(List<ScannedPage> pages) {
    List<Ranked> ranking = new ArrayList<>();
    for (ScannedPage page : pages) {
      PageOutline outline = outlines.get(page.key());
      if (outline != null) {
        ranking.add(new Ranked(page, outline, outline.boundNanos()));
      }
    }
    ranking.sort(Comparator.comparingLong(Ranked::boundNanos).reversed());
    return ranking;
  }

  private ParallelPageEvaluator<Read> begin(PageScan all, List<Ranked> ranking) {
    IdentityHashMap<ScannedPage, Integer> indexes = new IdentityHashMap<>(ranking.size());
    ranking.forEach(ranked -> indexes.put(ranked.page(), indexes.size()));
    return reads
        .snapshot()
        .evaluate(
            all.again(ranking.stream().map(Ranked::page).toList()),
            page ->
                Optional.ofNullable(indexes.get(page))
                    .map(index -> new Read(index, read(ranking.get(index)))));
  }

  /** Returns a page's matching traces that may enter the ranking. Thread-safe. */
  private List<Candidate> read(Ranked ranked) {
    long wanted = best.leastKey();
    PageOutline outline = ranked.outline();
    List<Candidate> traces = new ArrayList<>();
    Optional<MatchedPage> evaluated =
        ranked.boundNanos() < wanted ? Optional.empty() : rows.evaluate(ranked.page());
    evaluated.ifPresent(page ->
        page.forEachTrace(trace -> {
          if (outline.boundNanos(trace) >= wanted) {
            traces.add(candidate(page, outline, trace));
          }
        }));
    return traces;
  }

  private static Candidate candidate(MatchedPage page, PageOutline outline, int trace) {

    boolean isSplit = outline.isSplit(trace);
    long nanos = isSplit ? outline.boundNanos(trace) : page.envelope(trace).durationNanos();
    return new Candidate(new TraceHit(nanos, page.traceId(trace)), isSplit);
  }

  private void consider(Candidate trace) {
    TraceHit hit = trace.hit();
    if (trace.isSplit() ? !seenSplit.add(hit.traceId()) : !best.isWanted(hit)) {
      return;
    }
    if (!trace.isSplit() && !best.hasConditions()) {
      best.add(hit);
    } else {
      reads.reserve(TRACE_BYTES);
      pending.add(trace);
    }
  }

  /**
   * Resolves the pending traces whose duration may reach the given minimum.
   *
   * @param batch number of traces per lookup
   */
  private void settle(long minNanos, int batch) {
    for (List<Candidate> due = due(minNanos, batch); !due.isEmpty(); due = due(minNanos, batch)) {
      best.offer(measured(due));
      due.forEach(pending::remove);
    }
  }

  private List<Candidate> due(long minNanos, int batch) {
    long minKey = Math.max(minNanos, best.leastKey());
    return pending.stream()
        .limit(batch)
        .filter(candidate -> candidate.hit().sortKey() >= minKey)
        .toList();
  }

  /** Returns the traces with their exact durations, looking up the fragments of split traces. */
  private List<TraceHit> measured(List<Candidate> traces) {
    List<TraceHit> hits = new ArrayList<>();
    Set<TraceId> split = new HashSet<>();
    for (Candidate trace : traces) {
      if (trace.isSplit()) {
        split.add(trace.hit().traceId());
      } else {
        hits.add(trace.hit());
      }
    }
    if (!split.isEmpty()) {
      Map<TraceId, Envelope> envelopes = new HashMap<>();
      reads.forEachPageOf(
          split, TimeRange.ALL, page -> rows.widen(page, reads.open(page), split, envelopes));
      envelopes.forEach((id, trace) -> hits.add(new TraceHit(trace.durationNanos(), id)));
    }
    return hits;
  }
}
