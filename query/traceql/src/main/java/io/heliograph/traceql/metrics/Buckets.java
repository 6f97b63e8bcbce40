package io.heliograph.traceql.metrics;

import io.heliograph.storage.table.Counts;
import org.jspecify.annotations.Nullable;

/**
 * Exponential buckets, eight per power of two, like the trace store's duration buckets. Bucket
 * numbers follow the order of the values: bucket 0 holds zeros, positive values are above it and
 * negative values below. A positive bucket includes its upper bound and excludes its lower bound.
 */
final class Buckets {

  /** Stands for the bucket of NaN. */
  static final int NONE = Integer.MIN_VALUE;

  private static final int PER_DOUBLING = 8;
  private static final int MANTISSA_BITS = 52;
  private static final long MANTISSA = (1L << MANTISSA_BITS) - 1;

  /** The bucket whose lower bound is 1. Large enough that the smallest double is above bucket 0. */
  private static final int BUCKET_OF_ONE = 9_000;

  /** The mantissa bits of the bucket boundaries within a power of two. */
  private static final long[] BOUNDS = bounds();

  /** The mantissa's highest bits, which select a range that contains at most one boundary. */
  private static final int RANGE_BITS = 4;

  /** By range: the number of boundaries up to its start, other than the first. */
  private static final int[] PART_OF_RANGE = new int[1 << RANGE_BITS];

  /** By range: the next boundary after its start. */
  private static final long[] BOUND_OF_RANGE = new long[1 << RANGE_BITS];

  static {
    for (int range = 0; range < PART_OF_RANGE.length; range++) {
      int next = 1;
      while (next < PER_DOUBLING && BOUNDS[next] <= (long) range << (MANTISSA_BITS - RANGE_BITS)) {
        next++;
      }
      PART_OF_RANGE[range] = next - 1;
      BOUND_OF_RANGE[range] = next < PER_DOUBLING ? BOUNDS[next] : MANTISSA + 1;
    }
  }

  private Buckets() {}

  private static long[] bounds() {
    long[] bounds = new long[PER_DOUBLING];
    for (int part = 0; part < bounds.length; part++) {
      double bound = StrictMath.pow(2, (double) part / PER_DOUBLING);
      bounds[part] = Double.doubleToRawLongBits(bound) & MANTISSA;
    }
    return bounds;
  }

  /** The bucket of a number that isn't NaN. */
  static int of(double number) {
    if (number == 0) {
      return 0;
    }
    int bucket = ofPositive(Math.abs(number));
    return number > 0 ? bucket : -bucket;
  }

  /** Writes the bucket of each number, or {@link #NONE}. */
  static void of(double[] numbers, int count, int[] buckets) {
    for (int i = 0; i < count; i++) {
      double number = numbers[i];
      buckets[i] = number > 0 ? ofPositive(number) : Double.isNaN(number) ? NONE : of(number);
    }
  }

  /* Branch-free. The next smaller double is in the same bucket, with the lower bound included. */
  private static int ofPositive(double number) {
    long bits = Double.doubleToRawLongBits(number) - 1;
    long mantissa = bits & MANTISSA;
    int range = (int) (mantissa >>> (MANTISSA_BITS - RANGE_BITS));
    int isPastBound = (int) ((BOUND_OF_RANGE[range] - 1 - mantissa) >>> (Long.SIZE - 1));
    int doubling = (int) (bits >>> MANTISSA_BITS) - Double.MAX_EXPONENT;
    return BUCKET_OF_ONE + doubling * PER_DOUBLING + PART_OF_RANGE[range] + isPastBound;
  }

  /**
   * Interpolates a value within a bucket.
   *
   * @param share the fraction of the bucket's values that are closer to 0, from 0 to 1
   */
  static double within(int bucket, double share) {
    return bucket == 0
        ? 0
        : Math.signum(bucket)
            * StrictMath.pow(2, (Math.abs(bucket) - BUCKET_OF_ONE + share) / PER_DOUBLING);
  }

  /** Maps a bucket to its power-of-two bucket (doubling), preserving order; 0 holds zeros. */
  static int doubling(int bucket) {
    return bucket / PER_DOUBLING;
  }

  /** Returns the bound of a power-of-two bucket that is further from 0. */
  static double bound(int doubling) {
    return doubling == 0
        ? 0
        : Math.scalb(
            Math.signum((double) doubling), Math.abs(doubling) - BUCKET_OF_ONE / PER_DOUBLING + 1);
  }

  /**
   * Estimates a quantile to within one bucket width, which is 9%. NaN if there are no values.
   *
   * @param histogram counts by bucket
   */
  static double quantile(@Nullable Counts histogram, double quantile) {
    if (histogram == null) {
      return Double.NaN;
    }
    double rank = quantile * histogram.total();
    long before = 0;
    int found = 0;
    for (int bucket = histogram.from(); bucket < histogram.to(); bucket++) {
      long count = histogram.at(bucket);
      if (count > 0) {
        found = bucket;
        if (before + count >= rank) {
          break;
        }
        before += count;
      }
    }
    double share = (rank - before) / histogram.at(found);
    return within(found, found < 0 ? 1 - share : share);
  }
}
