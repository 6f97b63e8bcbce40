package io.heliograph.logindex;

import io.heliograph.logindex.result.ResultStatistics;
import io.heliograph.logindex.search.MatchedPage;
import io.heliograph.logindex.search.RecordQuery;
import io.heliograph.logindex.search.RecordSource;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.sample.Sample;
import io.heliograph.storage.search.ParallelPageEvaluator;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.storage.search.SliceScan;
import java.util.List;
import java.util.Optional;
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
   * Reads pages from the queries round-robin until the taker has enough of each.
   *
   * @param queries created by {@link RecordQuery#sample}
   * @param evaluation returns empty to skip a page; called concurrently
   * @param consumer called on the calling thread
   * @return whether the read completed; if not, {@link #statistics} gives the reason
   */
  public <T> boolean read(
      List<RecordQuery> queries,
      Function<MatchedPage, Optional<T>> evaluation,
      ParallelPageEvaluator.ResultConsumer<T> consumer) {
    List<ParallelPageEvaluator<T>> pages =
        queries.stream().map(query -> source.evaluate(query, evaluation)).toList();
    return source.run(() -> ParallelPageEvaluator.readRoundRobin(pages, consumer));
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
