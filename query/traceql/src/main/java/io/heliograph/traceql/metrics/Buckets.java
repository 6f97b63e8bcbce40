package io.heliograph.traceql.metrics;

import io.heliograph.storage.table.Counts;
import org.jspecify.annotations.Nullable;

/**
 * Buckets of numbers, eight to each doubling, like the trace store's buckets of durations. They are
 * numbered in the order of their values: 0 has zeros, the positive ones are above it, the negative
 * ones below. A positive bucket has its upper bound and not its lower one.
 */
final class Buckets {

  private static final int PER_DOUBLING = 8;
  private static final int MANTISSA_BITS = 52;
  private static final long MANTISSA = (1L << MANTISSA_BITS) - 1;

  /** The number of the bucket from 1 on; the least double is in one above 0. */
  private static final int OF_ONE = 9_000;

  /** Where a doubling is divided: the digits after the first one of the bound. */
  private static final long[] BOUNDS = bounds();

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

  private static int ofPositive(double number) {
    long bits = Double.doubleToRawLongBits(number);
    long mantissa = bits & MANTISSA;
    int part = mantissa > BOUNDS[4] ? 4 : 0;
    part += mantissa > BOUNDS[part + 2] ? 2 : 0;
    part += mantissa > BOUNDS[part + 1] ? 1 : 0;
    int doubling = (int) (bits >>> MANTISSA_BITS) - Double.MAX_EXPONENT;
    int isLowerBound = mantissa == 0 ? 1 : 0;
    return OF_ONE + doubling * PER_DOUBLING + part - isLowerBound;
  }

  /**
   * A number in a bucket.
   *
   * @param share of the bucket's values that are nearer to 0, from 0 to 1
   */
  static double within(int bucket, double share) {
    return bucket == 0
        ? 0
        : Math.signum(bucket)
            * StrictMath.pow(2, (Math.abs(bucket) - OF_ONE + share) / PER_DOUBLING);
  }

  /** The number of the doubling that has a bucket, in the same order; 0 has zeros. */
  static int doubling(int bucket) {
    return bucket / PER_DOUBLING;
  }

  /** The power of two that bounds a doubling, away from 0. */
  static double bound(int doubling) {
    return doubling == 0
        ? 0
        : Math.scalb(
            Math.signum((double) doubling), Math.abs(doubling) - OF_ONE / PER_DOUBLING + 1);
  }

  /**
   * Estimates a quantile, off by at most a bucket's width, which is 9 %; NaN without values.
   *
   * @param histogram counts by bucket
   */
  static double quantile(@Nullable Counts histogram, double quantile) {
    if (histogram == null) {
      return Double.NaN;
    }
    double wanted = quantile * histogram.total();
    long before = 0;
    int found = 0;
    for (int bucket = histogram.from(); bucket < histogram.to(); bucket++) {
      long count = histogram.at(bucket);
      if (count > 0) {
        found = bucket;
        if (before + count >= wanted) {
          break;
        }
        before += count;
      }
    }
    double share = (wanted - before) / histogram.at(found);
    return within(found, found < 0 ? 1 - share : share);
  }
}
