package io.heliograph.promql.histogram;

import java.util.Arrays;
import java.util.function.DoubleUnaryOperator;
import java.util.function.IntUnaryOperator;

/**
 * The bucket counts on one side of zero, as a dense array like in OTLP, trimmed to start and end
 * with a populated bucket. Buckets outside the array are empty. Equal contents are therefore equal
 * objects, and addition is a plain loop. The cost is memory for wide gaps, bounded by the number of
 * buckets in a schema. Immutable.
 */
public final class BucketCounts {

  /** The counts of a histogram without buckets. */
  public static final BucketCounts NONE = new BucketCounts(0);

  private final int first;
  private final double[] counts;

  /**
   * Creates counts for consecutive buckets.
   *
   * @param first index of the first bucket. Bucket {@code i} of an exponential schema ends at the
   *     i-th power of its base. OTLP indexes by the lower bound, so its index is one less.
   * @param counts number of observations per bucket; may begin and end with empty buckets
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

  /** Index of the first populated bucket; 0 if there is none. */
  public int first() {
    return first;
  }

  /** Index after the last populated bucket. */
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

  /** Applies an operation to every populated bucket. Empty ones stay empty, even times infinity. */
  BucketCounts map(DoubleUnaryOperator operation) {
    double[] mapped = new double[counts.length];
    for (int i = 0; i < counts.length; i++) {
      mapped[i] = counts[i] == 0 ? 0 : operation.applyAsDouble(counts[i]);
    }
    return isEmpty() ? this : new BucketCounts(first, mapped);
  }

  /** The greater count of each bucket. */
  BucketCounts atLeast(BucketCounts other) {
    int from = Math.min(first, other.first);
    double[] greater = new double[Math.max(end(), other.end()) - from];
    Arrays.setAll(greater, i -> Math.max(at(from + i), other.at(from + i)));
    return new BucketCounts(from, greater);
  }

  /** Moves each count to the bucket given by {@code mapping}, which must preserve order. */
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
