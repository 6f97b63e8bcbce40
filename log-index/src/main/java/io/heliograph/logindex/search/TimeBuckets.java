package io.heliograph.logindex.search;

import static com.google.common.base.Preconditions.checkArgument;

import io.heliograph.storage.aggregate.StepGrid;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.search.TimeRange;
import java.util.Arrays;

/**
 * A time range divided into buckets of equal width; the last may be narrower. Immutable.
 *
 * @param range a bounded range
 * @param widthNanos the bucket width
 * @param count number of buckets; 0 if the range is empty
 */
public record TimeBuckets(TimeRange range, long widthNanos, int count) {

  /** Whether a range has an open end, so that its buckets depend on the data. */
  public static boolean isOpen(TimeRange range) {
    return hasOpenStart(range) || hasOpenEnd(range);
  }

  private static boolean hasOpenStart(TimeRange range) {
    return range.startUnixNanos() <= 0;
  }

  private static boolean hasOpenEnd(TimeRange range) {
    return range.endUnixNanos() == Long.MAX_VALUE;
  }

  /**
   * Divides a range into buckets.
   *
   * @param extent covers all matches, and replaces the open ends of the range
   * @param max maximum number of buckets, at least 1
   */
  public static TimeBuckets of(TimeRange requested, TimeRange extent, int max) {
    checkArgument(max >= 1, "invalid number of buckets: %s (expected: > 0)", max);
    return of(
        new TimeRange(
            (hasOpenStart(requested) ? extent : requested).startUnixNanos(),
            (hasOpenEnd(requested) ? extent : requested).endUnixNanos()),
        max);
  }

  private static TimeBuckets of(TimeRange range, int max) {
    long length = range.endUnixNanos() - range.startUnixNanos();
    long width = Math.max(1, length / max + (length % max == 0 ? 0 : 1));
    int count = (int) (length / width + (length % width == 0 ? 0 : 1));
    return new TimeBuckets(range, width, count);
  }

  /** The bucket of a time within the range. */
  public int bucket(long unixNanos) {
    return (int) Math.min(count - 1, (unixNanos - range.startUnixNanos()) / widthNanos);
  }

  /** The bucket that all rows of a page are in; negative if there is no such bucket. */
  int bucketOfAll(PageSummary page) {
    return grid().stepOfAll(page.minTimeUnixNanos(), page.maxTimeUnixNanos());
  }

  private StepGrid grid() {
    return new StepGrid(range.startUnixNanos(), widthNanos, count);
  }

  /** Returns the bucket of each matching row, indexed by row. Other entries are undefined. */
  public int[] bucketsOf(MatchedPage matched) {
    PageSummary page = matched.summary();
    int common = bucketOfAll(page);
    if (common >= 0) {
      int[] buckets = new int[page.rowCount()];
      Arrays.fill(buckets, common);
      return buckets;
    }
    int[] buckets = grid().stepsOf(matched.page().orderTimes());
    // A range that ends at the greatest time includes that time.
    if (page.maxTimeUnixNanos() == Long.MAX_VALUE) {
      Arrays.setAll(buckets, row -> buckets[row] == StepGrid.OUTSIDE ? count - 1 : buckets[row]);
    }
    return buckets;
  }

  /** The start of a bucket. */
  public long startUnixNanos(int bucket) {
    return range.startUnixNanos() + bucket * widthNanos;
  }

  /** The end of a bucket, exclusive. */
  public long endUnixNanos(int bucket) {
    long start = startUnixNanos(bucket);
    return widthNanos > range.endUnixNanos() - start ? range.endUnixNanos() : start + widthNanos;
  }
}
