package io.heliograph.promql.histogram;

import java.util.Arrays;
import java.util.function.DoubleUnaryOperator;
import java.util.function.IntUnaryOperator;

/**
 * Counts of the buckets on one side of zero: a row without gaps, as OTLP sends it, that begins and
 * ends with a bucket in use. Buckets outside the row are empty. So equal contents are equal objects
 * and adding two rows is a plain loop; the price is memory for wide gaps, at most enough for all
 * buckets of a schema. Immutable.
 */
public final class BucketCounts {

  /** The counts of a histogram without buckets. */
  public static final BucketCounts NONE = new BucketCounts(0);

  private final int first;
  private final double[] counts;

  /**
   * Counts of consecutive buckets.
   *
   * @param first index of the first one: bucket {@code i} of an exponential schema ends at the i-th
   *     power of its base. OTLP numbers by the lower bound, which is one less.
   * @param counts number of observations in each, may begin and end with empty buckets
   */
  public BucketCounts(int first, double... counts) {
    int from = 0;
    int to = counts.length;
    while (from < to && counts[from] == 0) {
      from++;
    }
    while (to > from && counts[to - 1] == 0) {
      to--;
    }
    this.first = from == to ? 0 : first + from;
    this.counts = Arrays.copyOfRange(counts, from, to);
  }

  /** Whether every bucket is empty. */
  public boolean isEmpty() {
    return counts.length == 0;
  }

  /** Index of the first bucket in use, 0 if there is none. */
  public int first() {
    return first;
  }

  /** Index after the last bucket in use. */
  public int end() {
    return first + counts.length;
  }

  /** Number of observations in the bucket with this index. */
  public double at(int index) {
    return index < first || index >= end() ? 0 : counts[index - first];
  }

  boolean isWithin(int lowest, int highest) {
    return isEmpty() || (first >= lowest && (long) first + counts.length - 1 <= highest);
  }

  /** Number of observations up to and including the bucket with this index. */
  double sumUpTo(int index) {
    double sum = 0;
    for (int i = first; i < end() && i <= index; i++) {
      sum += at(i);
    }
    return sum;
  }

  BucketCounts after(int index) {
    int from = Math.clamp((long) index + 1 - first, 0, counts.length);
    return from == 0 ? this : new BucketCounts(first + from, tail(from));
  }

  private double[] tail(int from) {
    return Arrays.copyOfRange(counts, from, counts.length);
  }

  /** Applies an operation to every bucket in use; an empty one stays empty, even times infinity. */
  BucketCounts map(DoubleUnaryOperator operation) {
    return new BucketCounts(
        first, Arrays.stream(counts).map(c -> c == 0 ? 0 : operation.applyAsDouble(c)).toArray());
  }

  /** Moves each count to the bucket that {@code mapping} names. It keeps their order. */
  BucketCounts regrouped(IntUnaryOperator mapping) {
    CompensatedCounts regrouped = new CompensatedCounts();
    regrouped.add(this, mapping, 1);
    return regrouped.dividedBy(1);
  }

  /** Whether any bucket holds fewer observations than in {@code earlier}. */
  boolean fellSince(BucketCounts earlier) {
    for (int i = earlier.first; i < earlier.end(); i++) {
      if (at(i) < earlier.at(i)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof BucketCounts that
        && first == that.first
        && Arrays.equals(counts, that.counts);
  }

  @Override
  public int hashCode() {
    return 31 * first + Arrays.hashCode(counts);
  }

  @Override
  public String toString() {
    return first + ":" + Arrays.toString(counts);
  }
}
