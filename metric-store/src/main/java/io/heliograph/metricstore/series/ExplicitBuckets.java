package io.heliograph.metricstore.series;

import java.util.Arrays;

/**
 * The buckets of a histogram.
 *
 * @param bounds ascending, as bits of doubles
 * @param counts one more than there are bounds, or empty if the histogram has no buckets
 */
// Used only while adding two points.
@SuppressWarnings("ArrayRecordComponent")
record ExplicitBuckets(long[] bounds, long[] counts) {

  private static final ExplicitBuckets NONE = new ExplicitBuckets(new long[0], new long[0]);

  /** The sum, using the bounds that both histograms share. */
  ExplicitBuckets plus(ExplicitBuckets other) {
    if (counts.length == 0 || other.counts.length == 0) {
      return NONE;
    }
    long[] common = Arrays.equals(bounds, other.bounds) ? bounds : commonBounds(other);
    long[] sum = new long[common.length + 1];
    addTo(common, sum);
    other.addTo(common, sum);
    return new ExplicitBuckets(common, sum);
  }

  private long[] commonBounds(ExplicitBuckets other) {
    long[] common = new long[Math.min(bounds.length, other.bounds.length)];
    int length = 0;
    for (int i = 0, k = 0; i < bounds.length && k < other.bounds.length; ) {
      int order = Double.compare(bound(i), other.bound(k));
      if (order == 0) {
        common[length++] = bounds[i];
      }
      i += order <= 0 ? 1 : 0;
      k += order >= 0 ? 1 : 0;
    }
    return Arrays.copyOf(common, length);
  }

  private double bound(int index) {
    return Double.longBitsToDouble(bounds[index]);
  }

  /** Adds the counts to wider buckets, whose bounds are a subset of these bounds. */
  private void addTo(long[] wider, long[] sum) {
    int bucket = 0;
    for (int i = 0; i < counts.length; i++) {
      sum[bucket] += counts[i];
      if (bucket < wider.length && bounds[i] == wider[bucket]) {
        bucket++;
      }
    }
  }
}
