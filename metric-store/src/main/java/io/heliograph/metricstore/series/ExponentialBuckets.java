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
    int least = Math.min(scale, other.scale);
    if (counts.length == 0 || other.counts.length == 0) {
      return (counts.length == 0 ? other : this).atScale(least);
    }
    int max = Math.max(LENGTH_MAX, Math.max(counts.length, other.counts.length));
    while (combinedLength(other, least) > max) {
      least--;
    }
    ExponentialBuckets left = atScale(least);
    ExponentialBuckets right = other.atScale(least);
    int first = Math.min(left.offset, right.offset);
    long[] sum = new long[(int) combinedLength(other, least)];
    left.addTo(first, sum);
    right.addTo(first, sum);
    return new ExponentialBuckets(least, first, sum);
  }

  private long combinedLength(ExponentialBuckets other, int lower) {
    return Math.max(last(lower), other.last(lower))
        - Math.min(first(lower), other.first(lower))
        + 1;
  }

  /** The index that a bucket maps to at a lower scale. */
  private long index(int bucket, int lower) {
    return ((long) offset + bucket) >> (scale - lower);
  }

  private long first(int lower) {
    return index(0, lower);
  }

  private long last(int lower) {
    return index(counts.length - 1, lower);
  }

  private void addTo(int first, long[] sum) {
    for (int i = 0; i < counts.length; i++) {
      sum[offset - first + i] += counts[i];
    }
  }

  /** Downscales to wider buckets. */
  ExponentialBuckets atScale(int lower) {
    if (lower == scale || counts.length == 0) {
      return new ExponentialBuckets(lower, offset, counts);
    }
    long first = first(lower);
    long[] wider = new long[(int) (last(lower) - first) + 1];
    for (int i = 0; i < counts.length; i++) {
      wider[(int) (index(i, lower) - first)] += counts[i];
    }
    return new ExponentialBuckets(lower, (int) first, wider);
  }

  /** The smallest threshold, at least {@code least}, that does not split a populated bucket. */
  double thresholdFrom(double least) {
    int inside = lengthBelow(least);
    return inside == 0 || counts[inside - 1] == 0 ? least : Math.max(least, upperBound(inside - 1));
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
