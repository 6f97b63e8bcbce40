package io.heliograph.promql.histogram;

/**
 * Removes all observations on one side of a limit. The bucket that contains the limit is split by
 * interpolation. If anything was removed, the sum is re-estimated from the midpoints of the
 * remaining buckets. Confined to one thread.
 */
record Trimming(FloatHistogram histogram, double limit, boolean keepsBelow) {

  FloatHistogram result() {
    BucketSequence buckets = new BucketSequence(histogram);
    double[] kept = new double[buckets.size()];
    double count = 0;
    double sum = 0;
    boolean isTrimmed = false;
    for (int i = 0; i < kept.length; i++) {
      if (buckets.count(i) == 0) {
        continue;
      }
      Bucket assumed = buckets.assumed(i);
      kept[i] = buckets.count(i) * keptFraction(buckets.bucket(i), assumed);
      isTrimmed |= kept[i] != buckets.count(i);
      if (kept[i] != 0) {
        count += kept[i];
        sum += kept[i] * keptMiddle(assumed);
      }
    }
    return isTrimmed ? buckets.withCounts(kept, count, sum) : histogram;
  }

  private double keptFraction(Bucket bucket, Bucket assumed) {
    if (Double.isInfinite(bucket.lower()) || Double.isInfinite(bucket.upper())) {
      return keptFractionOfUnbounded(bucket, assumed);
    }
    return keepsBelow ? shareBelow(assumed) : 1 - shareBelow(assumed);
  }

  private double shareBelow(Bucket bucket) {
    if (bucket.lower() >= limit) {
      return 0;
    }
    return bucket.upper() <= limit
        ? 1
        : Interpolation.within(histogram.schema(), bucket).shareBelow(bucket, limit);
  }

  /**
   * An unbounded bucket is kept entirely if it is open towards the kept side, and dropped
   * otherwise. Only a bucket that spans zero is split, as if it began at zero.
   */
  private double keptFractionOfUnbounded(Bucket bucket, Bucket assumed) {
    if (keepsBelow ? bucket.upper() <= limit : bucket.lower() >= limit) {
      return 1;
    }
    if (Double.isFinite(bucket.upper()) && bucket.upper() > 0 && limit >= 0) {
      return keepsBelow ? shareBelow(assumed) : 1 - shareBelow(assumed);
    }
    boolean isOpenToKept =
        keepsBelow ? bucket.upper() <= 0 : bucket.lower() != Double.NEGATIVE_INFINITY;
    return isOpenToKept && Double.isFinite(limit) ? 1 : 0;
  }

  private double keptMiddle(Bucket assumed) {
    double lower = keepsBelow ? assumed.lower() : Math.max(assumed.lower(), limit);
    double upper = keepsBelow ? Math.min(assumed.upper(), limit) : assumed.upper();
    if (lower == Double.NEGATIVE_INFINITY) {
      return upper;
    }
    return upper == Double.POSITIVE_INFINITY
        ? lower
        : Interpolation.within(histogram.schema(), assumed).middle(lower, upper);
  }
}
