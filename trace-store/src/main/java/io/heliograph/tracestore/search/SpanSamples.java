package io.heliograph.tracestore.search;

import io.heliograph.storage.filter.CandidateDerivation;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.search.PageSampler;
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
   * Reads a range's pages with a {@link PageSampler}.
   *
   * @param filter skips pages that cannot match; the other pages are evaluated whole
   * @param evaluation returns empty to skip a page; called concurrently
   * @return whether the sink got all pages that it wanted; if not, {@link #outcome} has the reason
   * @throws IllegalArgumentException if the filter is malformed
   */
  public <T> boolean read(
      TimeRange range,
      Filter filter,
      Function<SpanRows, Optional<T>> evaluation,
      PageSampler.Sink<T> sink) {
    MatchedRows inRange = new MatchedRows(reads, Filter.ALL, range);
    ParallelPageEvaluator<T> pages =
        reads
            .snapshot()
            .evaluate(
                reads.scan(candidates(filter), range, ScanOrder.SCATTERED),
                page -> inRange.evaluate(page).map(SpanSamples::rows).flatMap(evaluation));
    AtomicBoolean isComplete = new AtomicBoolean();
    reads.run(() -> isComplete.set(PageSampler.read(pages, sink)));
    return isComplete.get();
  }

  private static Candidates candidates(Filter filter) {
    return CandidateDerivation.derive(SpanFilter.bind(filter), SpanFields.INSTANCE);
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
    Candidates candidates = candidates(filter);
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
