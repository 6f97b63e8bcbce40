package io.heliograph.metricstore.series;

import java.util.Arrays;

/**
 * One side of an exponential histogram: element i counts the values above {@code b^(offset + i)}
 * and up to {@code b^(offset + i + 1)}, where {@code b = 2^(2^-scale)}.
 */
// Used only while adding two points.
@SuppressWarnings("ArrayRecordComponent")
record ExponentialBuckets(int scale, int offset, long[] counts) {

  /** A sum that would need more buckets is downscaled. SDKs default to at most 160. */
  private static final int LENGTH_MAX = 320;

  /** The sum, at the highest scale that fits both. */
  ExponentialBuckets plus(ExponentialBuckets other) {
    int commonScale = Math.min(scale, other.scale);
    if (counts.length == 0 || other.counts.length == 0) {
      return (counts.length == 0 ? other : this).atScale(commonScale);
    }
    int max = Math.max(LENGTH_MAX, Math.max(counts.length, other.counts.length));
    while (combinedLength(other, commonScale) > max) {
      commonScale--;
    }
    ExponentialBuckets left = atScale(commonScale);
    ExponentialBuckets right = other.atScale(commonScale);
    int first = Math.min(left.offset, right.offset);
    long[] sum = new long[(int) combinedLength(other, commonScale)];
    left.addTo(first, sum);
    right.addTo(first, sum);
    return new ExponentialBuckets(commonScale, first, sum);
  }

  private long combinedLength(ExponentialBuckets other, int lowerScale) {
    return Math.max(last(lowerScale), other.last(lowerScale))
        - Math.min(first(lowerScale), other.first(lowerScale))
        + 1;
  }

  /** The index that a bucket maps to at a lower scale. */
  private long index(int bucket, int lowerScale) {
    return ((long) offset + bucket) >> (scale - lowerScale);
  }

  private long first(int lowerScale) {
    return index(0, lowerScale);
  }

  private long last(int lowerScale) {
    return index(counts.length - 1, lowerScale);
  }

  private void addTo(int first, long[] sum) {
    for (int i = 0; i < counts.length; i++) {
      sum[offset - first + i] += counts[i];
    }
  }

  /** Downscales to wider buckets. */
  ExponentialBuckets atScale(int lowerScale) {
    if (lowerScale == scale || counts.length == 0) {
      return new ExponentialBuckets(lowerScale, offset, counts);
    }
    long first = first(lowerScale);
    long[] wider = new long[(int) (last(lowerScale) - first) + 1];
    for (int i = 0; i < counts.length; i++) {
      wider[(int) (index(i, lowerScale) - first)] += counts[i];
    }
    return new ExponentialBuckets(lowerScale, (int) first, wider);
  }

  /** The smallest threshold, at least {@code minimum}, that does not split a populated bucket. */
  double thresholdFrom(double minimum) {
    int inside = lengthBelow(minimum);
    return inside == 0 || counts[inside - 1] == 0
        ? minimum
        : Math.max(minimum, upperBound(inside - 1));
  }

  /** Number of the buckets that begin below a threshold. */
  private int lengthBelow(double threshold) {
    int length = 0;
    while (length < counts.length && upperBound(length - 1) < threshold) {
      length++;
    }
    return length;
  }

  private double upperBound(int bucket) {
    return Math.pow(2, Math.scalb(offset + bucket + 1.0, -scale));
  }

  /** The total count of the buckets that begin below a threshold. */
  long countBelow(double threshold) {
    return Arrays.stream(counts, 0, lengthBelow(threshold)).sum();
  }

  /** The buckets that begin at or above a threshold. */
  ExponentialBuckets above(double threshold) {
    int below = lengthBelow(threshold);
    return new ExponentialBuckets(
        scale, offset + below, Arrays.copyOfRange(counts, below, counts.length));
  }
}
