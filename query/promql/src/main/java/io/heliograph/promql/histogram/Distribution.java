package io.heliograph.promql.histogram;

/** Estimates the distribution of a histogram's observations. Immutable. */
final class Distribution {

  private final FloatHistogram histogram;
  private final BucketSequence buckets;

  Distribution(FloatHistogram histogram) {
    this.histogram = histogram;
    this.buckets = new BucketSequence(histogram);
  }

  double observationsInBuckets() {
    double observations = 0;
    for (int i = 0; i < buckets.size(); i++) {
      observations += buckets.count(i);
    }
    return observations;
  }

  double variance() {
    double mean = histogram.average();
    CompensatedSum squares = new CompensatedSum();
    for (Bucket bucket : buckets.inUse()) {
      double distance = interpolation(bucket).middle(bucket.lower(), bucket.upper()) - mean;
      squares.add(bucket.count() * distance * distance);
    }
    return squares.dividedBy(1) / histogram.count();
  }

  double quantile(double q) {
    if (q < 0) {
      return Double.NEGATIVE_INFINITY;
    }
    if (q > 1) {
      return Double.POSITIVE_INFINITY;
    }
    if (histogram.count() == 0 || Double.isNaN(q)) {
      return Double.NaN;
    }
    // Count from the nearer end, unless NaN observations are missing at the upper end.
    boolean isUpwards = Double.isNaN(histogram.sum()) || q < 0.5;
    return valueAt((isUpwards ? q : 1 - q) * histogram.count(), isUpwards);
  }

  /** The value with {@code rank} observations before it, counted upwards or downwards. */
  private double valueAt(double rank, boolean isUpwards) {
    int found = -1;
    double passed = 0;
    for (int i = 0; i < buckets.size() && (found < 0 || passed < rank); i++) {
      int position = isUpwards ? i : buckets.size() - 1 - i;
      if (buckets.count(position) != 0) {
        found = position;
        passed += buckets.count(position);
      }
    }
    passed = Math.min(passed, histogram.count());
    if (found < 0 || (passed < rank && Double.isNaN(histogram.sum()))) {
      return Double.NaN;
    }
    if (passed < rank) {
      return valueIn(found, 1);
    }
    double count = buckets.count(found);
    return valueIn(found, isUpwards ? (rank - passed + count) / count : (passed - rank) / count);
  }

  /** The value at a fraction of a bucket. An unbounded custom bucket yields its finite bound. */
  private double valueIn(int position, double fractionOfBucket) {
    Bucket bucket = buckets.bucket(position);
    if (histogram.schema().isCustom()) {
      if (bucket.lower() == Double.NEGATIVE_INFINITY && bucket.upper() <= 0) {
        return bucket.upper();
      }
      if (bucket.lower() > Double.NEGATIVE_INFINITY && bucket.upper() == Double.POSITIVE_INFINITY) {
        return bucket.lower();
      }
    }
    Bucket assumed = buckets.assumed(position);
    return interpolation(assumed).valueAt(assumed, fractionOfBucket);
  }

  double fraction(double lower, double upper) {
    if (histogram.count() == 0 || Double.isNaN(lower) || Double.isNaN(upper)) {
      return Double.NaN;
    }
    return lower >= upper ? 0 : (rankOf(upper) - rankOf(lower)) / histogram.count();
  }

  /** Number of observations below a value. */
  private double rankOf(double value) {
    double rank = 0;
    for (int i = 0; i < buckets.size(); i++) {
      if (buckets.count(i) != 0) {
        Bucket bucket = buckets.assumed(i);
        if (bucket.upper() > value || bucket.lower() >= value) {
          return Math.min(rank + countBelow(value, bucket), histogram.count());
        }
        rank += bucket.count();
      }
    }
    return Double.isNaN(histogram.sum()) ? Math.min(rank, histogram.count()) : histogram.count();
  }

  private double countBelow(double value, Bucket bucket) {
    if (value <= bucket.lower()) {
      return 0;
    }
    // Observations in a bucket without a lower bound are assumed to be near minus infinity.
    return bucket.lower() == Double.NEGATIVE_INFINITY
        ? bucket.count()
        : bucket.count() * interpolation(bucket).shareBelow(bucket, value);
  }

  private Interpolation interpolation(Bucket bucket) {
    return Interpolation.within(histogram.schema(), bucket);
  }
}
