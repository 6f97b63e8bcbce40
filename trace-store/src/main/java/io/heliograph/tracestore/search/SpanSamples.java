package io.heliograph.tracestore.search;

import io.heliograph.storage.filter.CandidateDerivation;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.search.PageScan;
import io.heliograph.storage.search.ParallelPageEvaluator;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.SliceScan;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.read.ReadOutcome;
import io.heliograph.tracestore.read.TraceReads;
import io.heliograph.tracestore.span.SpanFields;
import io.heliograph.tracestore.span.SpanFilter;
import io.heliograph.tracestore.span.TraceId;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A snapshot of spans to sample from. Repeated reads return the spans in the same order. Confined
 * to one thread at a time.
 */
public final class SpanSamples implements AutoCloseable {

  private final TraceReads reads;

  public SpanSamples(TraceReads reads) {
    this.reads = reads;
  }

  /**
   * Reads pages from the scans round-robin until the consumer has enough of each.
   *
   * @param scans the scans; their extent is always treated as {@link SpanScan.Extent#SPANS}
   * @param evaluation returns empty to skip a page; called concurrently
   * @param consumer called on the calling thread
   * @return whether the read completed; if not, {@link #outcome} gives the reason
   * @throws IllegalArgumentException if a filter is malformed
   */
  public <T> boolean read(
      List<SpanScan> scans,
      Function<SpanRows, Optional<T>> evaluation,
      ParallelPageEvaluator.ResultConsumer<T> consumer) {
    List<ParallelPageEvaluator<T>> pages =
        scans.stream().map(scan -> evaluate(scan, evaluation)).toList();
    AtomicBoolean isComplete = new AtomicBoolean();
    reads.run(() -> {
      ParallelPageEvaluator.readRoundRobin(pages, consumer);
      isComplete.set(true);
    });
    return isComplete.get();
  }

  private <T> ParallelPageEvaluator<T> evaluate(
      SpanScan scan, Function<SpanRows, Optional<T>> evaluation) {
    MatchedRows inRange = new MatchedRows(reads, Filter.ALL, scan.range());
    Candidates candidates =
        CandidateDerivation.derive(SpanFilter.bind(scan.filter()), SpanFields.INSTANCE);
    PageScan pages = reads.scan(candidates, scan.range(), ScanOrder.SCATTERED);
    return reads
        .snapshot()
        .evaluate(
            pages, page -> inRange.evaluate(page).flatMap(spans -> evaluation.apply(rows(spans))));
  }

  private static SpanRows rows(MatchedRows.MatchedPage spans) {
    return new SpanRows(
        spans.page(),
        spans.visible(),
        spans.matched(),
        false,
        TimeRange.of(spans.scanned().summary()));
  }

  /**
   * Visits the pages with matching spans that start in some slices.
   *
   * @param visitor gets the matches as {@link SpanRows#inRange}, including those between the slices
   * @throws IllegalArgumentException if the filter is malformed
   */
  public void readSlices(SliceScan slices, Filter filter, Consumer<SpanRows> visitor) {
    MatchedRows matches = new MatchedRows(reads, filter, slices.range());
    Candidates candidates =
        CandidateDerivation.derive(SpanFilter.bind(filter), SpanFields.INSTANCE);
    reads.run(() ->
        slices.forEachPage(
            slice -> reads.scan(candidates, slice, ScanOrder.OLDEST_FIRST),
            page -> visit(matches, page, visitor)));
  }

  /** Visits the pages that may have spans of some traces that start in a range. */
  public void readTraces(
      Collection<TraceId> traceIds, TimeRange range, Consumer<SpanRows> visitor) {
    MatchedRows inRange = new MatchedRows(reads, Filter.ALL, range);
    reads.run(() -> reads.forEachPageOf(traceIds, range, page -> visit(inRange, page, visitor)));
  }

  private static void visit(MatchedRows matches, ScannedPage page, Consumer<SpanRows> visitor) {
    matches.evaluate(page).map(SpanSamples::rows).ifPresent(visitor);
  }

  /** The read's warnings and statistics so far. */
  public ReadOutcome outcome() {
    return reads.outcome();
  }

  @Override
  public void close() {
    reads.snapshot().close();
  }
}
