package io.heliograph.logindex.search;

import io.heliograph.storage.index.PageSummary;
import java.util.Arrays;
import java.util.List;

/** Extrapolates from the pages of a sample to all pages, by their numbers of rows. Immutable. */
public final class SampleWeight {

  private final List<PageSummary> all;
  private final List<PageSummary> sample;
  private final double factor;

  /**
   * @param sample the sampled pages; must not be empty
   */
  SampleWeight(List<PageSummary> all, List<PageSummary> sample) {
    this.all = all;
    this.sample = sample;
    this.factor = (double) rows(all) / rows(sample);
  }

  private static long rows(List<PageSummary> pages) {
    return pages.stream().mapToLong(PageSummary::rowCount).sum();
  }

  /** The estimate for a count in the sample. */
  public long scale(long count) {
    return Math.round(count * factor);
  }

  /** The weights of individual time buckets. */
  public ByBucket byBucket(TimeBuckets buckets) {
    return new ByBucket(rowsByBucket(all, buckets), rowsByBucket(sample, buckets));
  }

  /* Assumes that a page's rows are spread evenly over its time range. */
  private static double[] rowsByBucket(List<PageSummary> pages, TimeBuckets buckets) {
    double[] rows = new double[buckets.count()];
    for (PageSummary page : pages) {
      long first = Math.max(page.minTimeUnixNanos(), buckets.range().startUnixNanos());
      long last = Math.min(page.maxTimeUnixNanos(), buckets.range().lastUnixNanos());
      double perNano = page.rowCount() / (page.maxTimeUnixNanos() - page.minTimeUnixNanos() + 1.0);
      for (int bucket = buckets.bucket(first); bucket <= buckets.bucket(last); bucket++) {
        long from = Math.max(first, buckets.startUnixNanos(bucket));
        long to = Math.min(last, buckets.endUnixNanos(bucket) - 1);
        rows[bucket] += (to - from + 1.0) * perNano;
      }
    }
    return rows;
  }

  /**
   * Corrects counts over time for the uneven coverage of the sample, which may have one page in
   * some buckets, two in others and none in the rest. Immutable.
   */
  public static final class ByBucket {

    /** A bucket with less than this fraction of its expected sample uses a neighbor's instead. */
    private static final double SHARE_MIN = 0.25;

    /** For each bucket, the nearest bucket that the sample covers. */
    private final int[] sources;

    private final double[] factors;

    private ByBucket(double[] all, double[] sample) {
      double sampledShare = Arrays.stream(sample).sum() / Arrays.stream(all).sum();
      boolean[] isCovered = new boolean[all.length];
      for (int bucket = 0; bucket < all.length; bucket++) {
        isCovered[bucket] = sample[bucket] > SHARE_MIN * sampledShare * all[bucket];
      }
      sources = new int[all.length];
      factors = new double[all.length];
      Arrays.setAll(sources, bucket -> nearest(isCovered, bucket));
      Arrays.setAll(factors, b -> isCovered[sources[b]] ? all[b] / sample[sources[b]] : 0);
    }

    private static int nearest(boolean[] isCovered, int bucket) {
      for (int distance = 0; distance < isCovered.length; distance++) {
        if (bucket - distance >= 0 && isCovered[bucket - distance]) {
          return bucket - distance;
        }
        if (bucket + distance < isCovered.length && isCovered[bucket + distance]) {
          return bucket + distance;
        }
      }
      return bucket;
    }

    /**
     * Distributes an estimated total over the buckets.
     *
     * @param counts the sample's count for each bucket; at least one must be nonzero
     */
    public long[] distribute(long total, long[] counts) {
      double[] shape = new double[counts.length];
      Arrays.setAll(shape, bucket -> counts[sources[bucket]] * factors[bucket]);
      if (Arrays.stream(shape).sum() == 0) {
        Arrays.setAll(shape, bucket -> counts[bucket]);
      }
      for (int bucket = 1; bucket < shape.length; bucket++) {
        shape[bucket] += shape[bucket - 1];
      }
      long[] estimates = new long[counts.length];
      long distributed = 0;
      for (int bucket = 0; bucket < shape.length; bucket++) {
        estimates[bucket] =
            Math.round(total * (shape[bucket] / shape[shape.length - 1])) - distributed;
        distributed += estimates[bucket];
      }
      return estimates;
    }
  }
}
