package io.heliograph.promql.histogram;

/** How observations are taken to be spread over the width of their bucket. */
enum Interpolation {
  /** Evenly. */
  LINEAR {
    @Override
    double valueAt(Bucket bucket, double share) {
      return bucket.lower() + (bucket.upper() - bucket.lower()) * share;
    }

    @Override
    double shareBelow(Bucket bucket, double value) {
      return (value - bucket.lower()) / (bucket.upper() - bucket.lower());
    }

    @Override
    double middle(double lower, double upper) {
      return (lower + upper) / 2;
    }
  },

  /**
   * Evenly over the buckets that an exponential schema of higher resolution would have. Both bounds
   * are on the same side of zero, so their ratio is positive on either.
   */
  EXPONENTIAL {
    @Override
    double valueAt(Bucket bucket, double share) {
      return bucket.lower() * Math.pow(bucket.upper() / bucket.lower(), share);
    }

    @Override
    double shareBelow(Bucket bucket, double value) {
      return Math.log(value / bucket.lower()) / Math.log(bucket.upper() / bucket.lower());
    }

    @Override
    double middle(double lower, double upper) {
      return Math.copySign(Math.sqrt(lower * upper), lower);
    }
  };

  static Interpolation within(BucketSchema schema, Bucket bucket) {
    return schema.isCustom() || bucket.touchesZero() ? LINEAR : EXPONENTIAL;
  }

  /** The value below which this share of the bucket's observations lies. */
  abstract double valueAt(Bucket bucket, double share);

  /** The share of the bucket's observations below a value inside the bucket. */
  abstract double shareBelow(Bucket bucket, double value);

  /** The value that stands for all observations between two. */
  abstract double middle(double lower, double upper);
}
