package io.heliograph.tracestore.search;

import io.heliograph.base.log.LogEnds;
import io.heliograph.storage.filter.CandidateDerivation;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.SharedPageFilter;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.PageScan;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.copy.CopiedPage;
import io.heliograph.tracestore.outline.Envelope;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.page.SpanPage.RowRange;
import io.heliograph.tracestore.page.SpanResolver;
import io.heliograph.tracestore.page.TraceRows;
import io.heliograph.tracestore.read.TraceReads;
import io.heliograph.tracestore.span.SpanFields;
import io.heliograph.tracestore.span.SpanFilter;
import io.heliograph.tracestore.span.TraceId;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.IntConsumer;

/**
 * Determines which spans of a page are visible to a search, and which of them match. Confined to
 * the searching thread, except for {@link #evaluate}.
 */
final class MatchedRows {

  private final TraceReads reads;
  private final Candidates candidates;
  private final SharedPageFilter filter;
  private final ServicePatterns services;
  private final TimeRange range;
  private final LogEnds pinned;

  /** Caches the matching spans of pages that are still open. */
  private final Map<SpanPage, RowSet> known = new WeakHashMap<>();

  /**
   * All frames of the snapshot are visible, unless the read is pinned.
   *
   * @throws IllegalArgumentException if the filter is malformed
   */
  MatchedRows(TraceReads reads, Filter filter, TimeRange range) {
    this(reads, filter, range, reads.visibleFrames());
  }

  /**
   * @param pinned the end of the frames that are visible to the search
   */
  MatchedRows(TraceReads reads, Filter filter, TimeRange range, LogEnds pinned) {
    Filter bound = SpanFilter.bind(filter);
    this.reads = reads;
    this.candidates = CandidateDerivation.derive(bound, SpanFields.INSTANCE);
    this.filter = SharedPageFilter.compile(bound);
    this.services = new ServicePatterns(bound, reads.budget());
    this.range = range;
    this.pinned = pinned;
  }

  /** The range of start times of matching spans. */
  TimeRange range() {
    return range;
  }

  /** Starts a scan of the pages that may contain a match. */
  PageScan scan(ScanOrder order) {
    return reads.scan(candidates, range, order);
  }

  /** Whether a page of the {@link #scan} must be opened. Thread-safe. */
  boolean mayMatch(ScannedPage scanned) {
    return services.mayMatch(scanned);
  }

  /** An open page with its visible and matching spans. */
  record MatchedPage(ScannedPage scanned, SpanPage page, RowSet visible, RowSet matched) {

    /** Visits the numbers of the traces with a matching span. Reads no time columns. */
    void forEachTrace(IntConsumer visitor) {
      TraceRows traces = page.traces();
      int row = matched.next(0);
      for (int trace = 0; row >= 0 && trace < traces.count(); trace++) {
        RowRange range = traces.rows(trace);
        if (row < range.to()) {
          visitor.accept(trace);
          row = matched.next(range.to());
        }
      }
    }

    TraceId traceId(int trace) {
      return page.traces().id(trace);
    }

    /** Returns the envelope of the trace's visible spans in this page. */
    Envelope envelope(int trace) {
      return Envelope.of(page, page.traces().rows(trace), visible);
    }
  }

  /** Opens a page and evaluates the filter; empty if no span matches. Thread-safe. */
  Optional<MatchedPage> evaluate(ScannedPage scanned) {
    if (!mayMatch(scanned)) {
      return Optional.empty();
    }
    SpanPage page = reads.roots().open(scanned);
    RowSet visible = visible(scanned, page);
    RowSet matched = match(scanned, page, visible);
    return matched.isEmpty()
        ? Optional.empty()
        : Optional.of(new MatchedPage(scanned, page, visible, matched));
  }

  /** Caches an evaluated page, so that it is neither opened nor evaluated again. */
  void keep(MatchedPage evaluated) {
    reads.keep(evaluated.scanned(), evaluated.page());
    known.put(evaluated.page(), evaluated.matched());
  }

  /** Whether all spans of a page had arrived when the search began. */
  boolean hasArrived(ScannedPage scanned) {
    return scanned instanceof CopiedPage
        || scanned.summary().maxLogOffset() < pinned.end(scanned.logPartition());
  }

  /** The spans in the scope that had arrived when the search began. */
  RowSet visible(ScannedPage scanned, SpanPage page) {
    long end = pinned.end(scanned.logPartition());
    if (hasArrived(scanned)) {
      return page.visibleIn(scanned);
    }
    if (scanned.summary().minLogOffset() >= end) {
      return RowSet.none(page.rowCount());
    }
    LongColumn offsets = page.logOffsets();
    return page.visibleIn(scanned).where(row -> offsets.at(row) < end);
  }

  /** Extends the envelopes of the given traces with their visible spans in a page. */
  void widen(
      ScannedPage scanned, SpanPage page, Set<TraceId> traceIds, Map<TraceId, Envelope> envelopes) {
    RowSet visible = visible(scanned, page);
    page.traces()
        .forEachOf(
            traceIds,
            (traceId, rows) -> {
              Envelope inPage = Envelope.of(page, rows, visible);
              if (!inPage.equals(Envelope.NONE)) {
                envelopes.merge(traceId, inPage, Envelope::union);
              }
            });
  }

  /** Returns the visible spans that start in the range and match. Do not modify the result. */
  RowSet matched(ScannedPage scanned, SpanPage page, RowSet visible) {
    return known.computeIfAbsent(page, unknown -> match(scanned, page, visible));
  }

  /** As {@link #matched}, without the cache. Thread-safe. */
  RowSet match(ScannedPage scanned, SpanPage page, RowSet visible) {
    RowSet matched = RowSet.none(page.rowCount());
    PageSummary summary = scanned.summary();
    if (!range.meets(summary.minTimeUnixNanos(), summary.maxTimeUnixNanos())) {
      return matched;
    }
    matched.or(visible);
    if (!matched.isEmpty()) {
      matched.and(filter.evaluate(new SpanResolver(page), visible, reads.budget()));
      if (!range.covers(summary)) {
        range.retain(matched, page.starts());
      }
    }
    return matched;
  }
}
