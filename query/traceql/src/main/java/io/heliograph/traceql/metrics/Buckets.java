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

  /** The width of a bucket relative to its bound nearer to 0, rounded up. */
  static final double RELATIVE_ERROR_MAX = 0.0906;

  private static final int PER_DOUBLING = 8;
  private static final int MANTISSA_BITS = 52;
  private static final long MANTISSA = (1L << MANTISSA_BITS) - 1;

  /** The bucket whose lower bound is 1. Large enough that the smallest double is above bucket 0. */
  private static final int BUCKET_OF_ONE = 9_000;

  /** The mantissa bits of the bucket boundaries within a power of two. */
  private static final long[] BOUNDS = bounds();

  /** The mantissa's highest bits, which select a range that contains at most one boundary. */
  private static final int RANGE_BITS = 4;

  private static final int RANGE_SHIFT = MANTISSA_BITS - RANGE_BITS;

  /** The mantissa's highest bits become the bucket's number within its power of two. */
  private static final int PART_SHIFT = RANGE_SHIFT + 1;

  /**
   * By range: a number whose addition to a mantissa gives its bucket in the highest three bits. It
   * moves the range's boundary to the next multiple of 2^49, so the values from there on carry.
   */
  private static final long[] OFFSET_OF_RANGE = new long[1 << RANGE_BITS];

  static {
    for (int range = 0; range < OFFSET_OF_RANGE.length; range++) {
      int next = 1;
      while (next < PER_DOUBLING && BOUNDS[next] <= (long) range << RANGE_SHIFT) {
        next++;
      }
      long rangeEnd = (range + 1L) << RANGE_SHIFT;
      long bound = next < PER_DOUBLING ? Math.min(BOUNDS[next], rangeEnd) : rangeEnd;
      OFFSET_OF_RANGE[range] = ((long) next << PART_SHIFT) - bound;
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
    long offset = OFFSET_OF_RANGE[(int) (bits >>> RANGE_SHIFT) & ((1 << RANGE_BITS) - 1)];
    return (int) ((bits + offset) >>> PART_SHIFT)
        + BUCKET_OF_ONE
        - Double.MAX_EXPONENT * PER_DOUBLING;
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
   * Estimates a quantile. The estimate is in the same bucket as the exact value, so its relative
   * error is below {@link #RELATIVE_ERROR_MAX}. NaN if there are no values.
   *
   * @param histogram counts by bucket
   */
  static double quantile(@Nullable Counts histogram, Quantile quantile) {
    if (histogram == null) {
      return Double.NaN;
    }
    long total = histogram.total();
    Located found = locate(histogram, quantile.rank(total));
    double share =
        Math.clamp((quantile.share() * total - found.below) / histogram.at(found.bucket), 0.0, 1.0);
    return within(found.bucket, found.bucket < 0 ? 1 - share : share);
  }

  /**
   * The keys of the bucket that holds the value of a rank.
   *
   * @param rank from 1 to the histogram's total
   */
  static KeyRange range(Counts histogram, long rank) {
    Located found = locate(histogram, rank);
    long count = histogram.at(found.bucket);
    if (found.bucket == 0) {
      return new KeyRange(0, 0, found.below, count);
    }
    long inner = lowerBoundBits(Math.abs(found.bucket)) + 1;
    long outer = lowerBoundBits(Math.abs(found.bucket) + 1);
    return found.bucket > 0
        ? new KeyRange(inner, outer, found.below, count)
        : new KeyRange(-outer, -inner, found.below, count);
  }

  private static long lowerBoundBits(int positiveBucket) {
    int fromOne = positiveBucket - BUCKET_OF_ONE;
    long exponent = (long) Math.floorDiv(fromOne, PER_DOUBLING) + Double.MAX_EXPONENT;
    return exponent << MANTISSA_BITS | BOUNDS[Math.floorMod(fromOne, PER_DOUBLING)];
  }

  /** A bucket, and the number of values below it. */
  private record Located(int bucket, long below) {}

  private static Located locate(Counts histogram, long rank) {
    int bucket = histogram.from();
    long below = 0;
    for (; bucket < histogram.to() && below + histogram.at(bucket) < rank; bucket++) {
      below += histogram.at(bucket);
    }
    return new Located(bucket, below);
  }
}
