package io.heliograph.tracestore.search;

import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.paging.TopRows;
import io.heliograph.storage.search.PageScan;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.page.SpanPage.RowRange;
import io.heliograph.tracestore.read.TraceReads;
import io.heliograph.tracestore.search.MatchedRows.MatchedPage;
import io.heliograph.tracestore.span.SpanFields;
import io.heliograph.tracestore.span.TraceId;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the longest traces: exactly if few traces match, otherwise by their durations within single
 * pages. Confined to the searching thread, except for {@link #longest}.
 *
 * <p>Nearly every trace lies in one page, and for the others the root's page usually gives the
 * duration. The approximate ranking therefore reads no page outside the range, and keeps only the
 * few longest traces regardless of data volume. {@link LongestTraces} is exact, but needs the
 * traces of all pages if many match.
 *
 * <p>After the newest pages, the index excludes those without a long span. A rare trace of short
 * spans that are far apart can therefore be missed.
 */
public final class SlowestTraces {

  /** Number of candidates that are measured in full per requested trace. */
  private static final int MEASURED = 2;

  private static final Comparator<TraceSummary> LONGEST_FIRST =
      Comparator.<TraceSummary>comparingLong(trace -> trace.endUnixNanos() - trace.startUnixNanos())
          .reversed()
          .thenComparing(TraceSummary::traceId);

  /** Number of pages that are read regardless of their span durations. */
  private static final int NEWEST_PAGES = 64;

  /** A trace with its duration in one page. */
  private record Leader(TraceHit hit, long longestSpanNanos) {

    static final Comparator<Leader> ORDER = Comparator.comparing(Leader::hit, TraceHit.ORDER);

    static Leader of(MatchedPage page, int trace) {
      RowRange spans = page.page().traces().rows(trace);
      LongColumn durations = page.page().durations();
      long longest = Long.MIN_VALUE;
      for (int row = spans.from(); row < spans.to(); row++) {
        if (page.visible().contains(row)) {
          longest = Math.max(longest, durations.at(row));
        }
      }
      TraceHit hit = new TraceHit(page.envelope(trace).durationNanos(), page.traceId(trace));
      return new Leader(hit, longest);
    }
  }

  private final MatchedRows rows;
  private final int wanted;

  /** The longest traces found so far, longest first. */
  private List<Leader> leaders = List.of();

  private SlowestTraces(MatchedRows rows, int wanted) {
    this.rows = rows;
    this.wanted = wanted;
  }

  /**
   * Finds the traces, longest first.
   *
   * @param range the range in which a matching span must start
   * @throws IllegalArgumentException if the filter is malformed
   */
  public static TraceSearchResult find(
      TraceReads reads, TimeRange range, Filter filter, int limit) {
    TraceSearch search = new TraceSearch(range, filter, TraceOrder.DURATION, limit, "");
    MatchedRows rows = new MatchedRows(reads, filter, range);
    TraceSummaries summaries = new TraceSummaries(reads, rows, search);
    TraceRanking exact = new TraceRanking(summaries, Optional.empty(), limit);
    List<TraceHit> hits =
        new LongestTraces(reads, rows, exact).findIfFewMatch()
            ? exact.hits()
            : new SlowestTraces(rows, MEASURED * limit).candidates(reads);
    List<TraceSummary> traces =
        summaries.of(hits).stream().sorted(LONGEST_FIRST).limit(limit).toList();
    return new TraceSearchResult(traces, "", reads.snapshot().applied(), reads.outcome());
  }

  private List<TraceHit> candidates(TraceReads reads) {
    reads.run(() -> walk(reads));
    return leaders.stream().map(Leader::hit).toList();
  }

  /** Batches double in size, so that the index is queried only a few times. */
  private void walk(TraceReads reads) {
    PageScan scan = rows.scan(ScanOrder.NEWEST_FIRST);
    List<ScannedPage> pages = scan.rest();
    int from = 0;
    while (from < pages.size()) {
      int to = Math.min(pages.size(), Math.max(NEWEST_PAGES, 2 * from));
      List<ScannedPage> batch = withLongSpans(pages.subList(from, to));
      reads.evaluateAll(scan.again(batch), this::longest, this::include);
      from = to;
    }
  }

  /**
   * The pages with a span at least as long as the longest span of some leader. If a leader consists
   * of short spans that are far apart, few pages are excluded.
   */
  private List<ScannedPage> withLongSpans(List<ScannedPage> pages) {
    if (leaders.size() < wanted) {
      return pages;
    }
    long nanos = leaders.stream().mapToLong(Leader::longestSpanNanos).min().orElseThrow();
    Candidates longSpans = new Candidates.Range(SpanFields.DURATION_RANGE, nanos, Long.MAX_VALUE);
    return pages.stream().filter(page -> page.canMatch(longSpans)).toList();
  }

  private void include(List<Leader> ofPage) {
    Set<TraceId> seen = new HashSet<>();
    leaders =
        Stream.concat(leaders.stream(), ofPage.stream())
            .sorted(Leader.ORDER)
            .filter(leader -> seen.add(leader.hit().traceId()))
            .limit(wanted)
            .toList();
  }

  /** The longest traces of a page. Thread-safe. */
  private Optional<List<Leader>> longest(ScannedPage scanned) {
    TopRows<Leader> best = new TopRows<>(wanted, Leader.ORDER);
    rows.evaluate(scanned)
        .ifPresent(page ->
            page.forEachTrace(trace -> {
              var _ = best.offer(Leader.of(page, trace));
            }));
    return best.size() == 0 ? Optional.empty() : Optional.of(best.inOrder());
  }
}
