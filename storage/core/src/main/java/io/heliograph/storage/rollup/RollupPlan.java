package io.heliograph.storage.rollup;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.budget.ThinnedRange;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.search.TimeRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Divides the rows of a rollup for one query: the slices that it uses, and the times that it must
 * read elsewhere because it cannot use a slice without parts. Immutable once constructed.
 *
 * @param <T> what the query has read from a slice
 */
public final class RollupPlan<H, T> {

  private final H header;
  private final Coverage coverage;
  private final Optional<PartitionReader> thinned;
  private final List<T> slices = new ArrayList<>();
  private final RangeSet<Long> cuts = TreeRangeSet.create();
  private final List<TimeSlice> estimated = new ArrayList<>();

  /**
   * Reads the widest usable slices that overlap a range and lie within the wanted times. The reader
   * gets the newest first, as it gets partitions.
   */
  RollupPlan(
      Rollup<H> rollup,
      Optional<PartitionReader> thinned,
      TimeRange range,
      RangeSet<Long> wanted,
      Function<TimeSlice, Optional<T>> reader) {
    this.header = rollup.header();
    this.coverage = rollup.coverage();
    this.thinned = thinned;
    divide(rollup.hours(), range, wanted, reader);
  }

  private void divide(
      List<TimeSlice> level,
      TimeRange range,
      RangeSet<Long> wanted,
      Function<TimeSlice, Optional<T>> reader) {
    for (TimeSlice slice : level.reversed()) {
      Range<Long> times = Range.closed(slice.firstUnixNanos(), slice.lastUnixNanos());
      if (!range.meets(slice.firstUnixNanos(), slice.lastUnixNanos())
          || !wanted.intersects(times)) {
        continue;
      }
      Optional<T> read =
          slice.isSummed() && wanted.encloses(times) ? reader.apply(slice) : Optional.empty();
      if (read.isPresent()) {
        slices.add(read.get());
      } else if (!slice.parts().isEmpty()) {
        divide(slice.parts(), range, wanted, reader);
      } else if (thinned.isPresent()) {
        estimated.add(slice.load());
      } else {
        cuts.addAll(wanted.subRangeSet(times));
      }
    }
  }

  Coverage coverage() {
    return coverage;
  }

  /** The times of the unused slices, as closed ranges. */
  RangeSet<Long> cuts() {
    return cuts;
  }

  /** The partition, if the rollup is a frozen one. */
  public Optional<PartitionReader> thinned() {
    return thinned;
  }

  public H header() {
    return header;
  }

  public List<T> slices() {
    return slices.reversed();
  }

  /**
   * The slices of a thinned partition that the query cannot use as they are. Their rows cannot be
   * scanned instead, so the query must estimate from them and {@link #report} that.
   */
  public List<TimeSlice> estimated() {
    return estimated.reversed();
  }

  /**
   * Flags a query's result for one of {@link #estimated}.
   *
   * @param isEstimated false if the query could not count the slice at all
   */
  public void report(TimeSlice slice, TimeRange range, boolean isEstimated, SearchBudget budget) {
    thinned
        .flatMap(partition -> partition.thinnedIn(Long.MIN_VALUE, Long.MAX_VALUE))
        .map(all ->
            new ThinnedRange(
                all.signal(), slice.firstUnixNanos(), slice.lastUnixNanos(), isEstimated))
        .flatMap(times -> times.within(range.startUnixNanos(), range.lastUnixNanos()))
        .ifPresent(budget::thinned);
  }
}
