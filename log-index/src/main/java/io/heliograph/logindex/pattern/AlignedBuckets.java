package io.heliograph.logindex.pattern;

import io.heliograph.logindex.search.TimeBuckets;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * Time buckets whose inner bounds are bounds of summary slices. Any other bound would cut a slice,
 * whose records would have to be scanned. The first and the last bucket may be narrower. Immutable.
 *
 * @param grid equal buckets that start at or before the range
 * @param startUnixNanos the start of the range, within the first bucket
 */
public record AlignedBuckets(TimeBuckets grid, long startUnixNanos) {

  private static final long HOUR_NANOS = Duration.ofHours(1).toNanos();

  /** The widths below an hour. Wider buckets have whole hours. */
  private static final List<Long> WIDTHS_NANOS =
      LongStream.of(10, 20, 30, 60, 120, 300, 600, 900, 1_800)
          .mapToObj(seconds -> Duration.ofSeconds(seconds).toNanos())
          .toList();

  /** Fewer buckets could widen to a single one. */
  private static final int BUCKETS_MIN = 4;

  /** Widens buckets without adding any; empty if they are narrower than a slice, or very few. */
  public static Optional<AlignedBuckets> of(TimeBuckets equal) {
    if (equal.count() < BUCKETS_MIN || equal.widthNanos() < WIDTHS_NANOS.getFirst()) {
      return Optional.empty();
    }
    long start = equal.range().startUnixNanos();
    long end = equal.range().endUnixNanos();
    // Aligning the start can add a bucket.
    long widthMin = Math.ceilDiv(end - start, equal.count() - 1);
    long width =
        WIDTHS_NANOS.stream()
            .filter(candidate -> candidate >= widthMin)
            .findFirst()
            .orElseGet(() -> Math.ceilDiv(widthMin, HOUR_NANOS) * HOUR_NANOS);
    long origin = start - Math.floorMod(start, Math.min(width, HOUR_NANOS));
    int count = (int) Math.ceilDiv(end - origin, width);
    return Optional.of(
        new AlignedBuckets(new TimeBuckets(new TimeRange(origin, end), width, count), start));
  }

  /**
   * Counts the first bucket and the others separately, because shards count in equal buckets.
   *
   * @return the counts by the buckets of {@link #grid}
   */
  public PartialPatterns count(
      Function<TimeBuckets, PartialPatterns> counter, SearchBudget budget) {
    long bound = grid.endUnixNanos(0);
    TimeRange later = new TimeRange(bound, grid.range().endUnixNanos());
    PartialPatterns first =
        counter.apply(
            new TimeBuckets(new TimeRange(startUnixNanos, bound), bound - startUnixNanos, 1));
    PartialPatterns others =
        counter.apply(new TimeBuckets(later, grid.widthNanos(), grid.count() - 1));
    first.templates().moveBuckets(0, grid.count());
    others.templates().moveBuckets(1, grid.count());
    return PartialPatterns.sum(List.of(first, others), budget);
  }
}
