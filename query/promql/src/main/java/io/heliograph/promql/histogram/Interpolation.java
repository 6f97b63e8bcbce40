package io.heliograph.promql.histogram;

/** The assumed distribution of observations within a bucket. */
enum Interpolation {
  /** Uniform. */
  LINEAR {
    @Override
    double valueAt(Bucket bucket, double fraction) {
      return bucket.lower() + (bucket.upper() - bucket.lower()) * fraction;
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
   * Uniform on a logarithmic scale, as if the schema had a higher resolution. Both bounds have the
   * same sign, so their ratio is positive.
   */
  EXPONENTIAL {
    @Override
    double valueAt(Bucket bucket, double fraction) {
      return bucket.lower() * Math.pow(bucket.upper() / bucket.lower(), fraction);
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

  /** The value below which the given fraction of the bucket's observations lies. */
  abstract double valueAt(Bucket bucket, double fraction);

  /** The fraction of the bucket's observations below a value inside the bucket. */
  abstract double shareBelow(Bucket bucket, double value);

  /** The representative value for observations between two bounds. */
  abstract double middle(double lower, double upper);
}
