package io.heliograph.detection;

import java.util.Arrays;

/**
 * A histogram of durations whose bounds double, from about a microsecond to about an hour. Bucket
 * {@code i} counts durations above 2<sup>i</sup> seconds, up to twice that, as in OTLP's
 * exponential histogram at scale 0. Immutable.
 */
public final class DurationCounts {

  /** The lowest and the highest bucket. They also count shorter and longer durations. */
  public static final int FIRST = -20;

  public static final int LAST = 11;

  /** The durations are unknown. */
  public static final DurationCounts NONE = new DurationCounts(0, new long[0]);

  private final int first;
  private final long[] counts;

  private DurationCounts(int first, long[] counts) {
    this.first = first;
    this.counts = counts;
  }

  /** Copies the counts of consecutive buckets, which begin with bucket {@code first}. */
  public static DurationCounts of(int first, long... counts) {
    if (counts.length == 0) {
      return NONE;
    }
    int low = Math.clamp(first, FIRST, LAST);
    int high = Math.clamp((long) first + counts.length - 1, FIRST, LAST);
    long[] clampedCounts = new long[high - low + 1];
    for (int i = 0; i < counts.length; i++) {
      clampedCounts[Math.clamp((long) first + i, low, high) - low] += counts[i];
    }
    return new DurationCounts(low, clampedCounts);
  }

  /** The bucket of a duration. */
  public static int bucketOf(double seconds) {
    return Math.clamp(Math.getExponent(Math.nextDown(seconds)), FIRST, LAST);
  }

  public boolean isEmpty() {
    return counts.length == 0;
  }

  /** The lowest bucket that may have a count. */
  public int first() {
    return first;
  }

  /** The bucket after the highest one that may have a count. */
  public int end() {
    return first + counts.length;
  }

  public long count(int bucket) {
    return bucket >= first && bucket < end() ? counts[bucket - first] : 0;
  }

  /** The number of durations in this bucket and all higher ones. */
  public long countFrom(int bucket) {
    long sum = 0;
    for (int i = Math.max(0, bucket - first); i < counts.length; i++) {
      sum += counts[i];
    }
    return sum;
  }

  public DurationCounts plus(DurationCounts other) {
    if (isEmpty() || other.isEmpty()) {
      return isEmpty() ? other : this;
    }
    int low = Math.min(first, other.first);
    long[] sums = new long[Math.max(end(), other.end()) - low];
    Arrays.setAll(sums, i -> count(low + i) + other.count(low + i));
    return new DurationCounts(low, sums);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof DurationCounts that
        && first == that.first
        && Arrays.equals(counts, that.counts);
  }

  @Override
  public int hashCode() {
    return 31 * first + Arrays.hashCode(counts);
  }

  @Override
  public String toString() {
    return "from bucket " + first + ": " + Arrays.toString(counts);
  }
}
