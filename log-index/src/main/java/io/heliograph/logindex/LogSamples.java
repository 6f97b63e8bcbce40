package io.heliograph.logindex;

import io.heliograph.logindex.result.ResultStatistics;
import io.heliograph.logindex.search.MatchedPage;
import io.heliograph.logindex.search.RecordQuery;
import io.heliograph.logindex.search.RecordSource;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.sample.Sample;
import io.heliograph.storage.search.PageSampler;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.storage.search.SliceScan;
import io.heliograph.storage.search.TimeRange;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A snapshot of log records to sample from. Repeated reads return the records in the same order.
 * Confined to one thread at a time.
 */
public final class LogSamples implements AutoCloseable {

  private final SearchSnapshot snapshot;
  private final Optional<Sample> sample;
  private final RecordSource source;

  LogSamples(SearchSnapshot snapshot, Optional<Sample> sample, SearchBudget budget) {
    this.snapshot = snapshot;
    this.sample = sample;
    this.source =
        sample.isPresent()
            ? new RecordSource(sample.get(), budget)
            : new RecordSource(snapshot, budget);
  }

  /** Present if the reads have a stored sample in place of all records. */
  public Optional<Sample> sample() {
    return sample;
  }

  /**
   * Reads a range's pages with a {@link PageSampler}.
   *
   * @param filter skips pages that cannot match; the other pages are evaluated whole
   * @param evaluation returns empty to skip a page; called concurrently
   * @return whether the sink got all pages that it wanted; if not, {@link #statistics} says why
   */
  public <T> boolean read(
      TimeRange range,
      Filter filter,
      Function<MatchedPage, Optional<T>> evaluation,
      PageSampler.Sink<T> sink) {
    RecordQuery query = RecordQuery.wholePages(filter, range, ScanOrder.SCATTERED);
    AtomicBoolean isComplete = new AtomicBoolean();
    return source.run(
            () -> isComplete.set(PageSampler.read(source.evaluate(query, evaluation), sink)))
        && isComplete.get();
  }

  /**
   * Visits the pages with matching records in some slices.
   *
   * @param visitor gets the matches, including those between the slices
   * @throws IllegalArgumentException if the filter is malformed
   */
  public void readSlices(SliceScan slices, Filter filter, Consumer<MatchedPage> visitor) {
    source.readSlices(slices, filter, visitor);
  }

  /** The read's warnings and statistics so far. */
  public ResultStatistics statistics() {
    return source.statistics();
  }

  @Override
  public void close() {
    sample.ifPresent(Sample::close);
    snapshot.close();
  }
}
