package io.heliograph.promql.histogram;

/**
 * An interval of values and the number of observations in it.
 *
 * @param lower lower bound, minus infinity in the first custom bucket
 * @param upper upper bound, infinity in the last custom bucket
 * @param lowerInclusive whether the lower bound belongs to the bucket
 * @param upperInclusive whether the upper bound belongs to the bucket
 * @param count number of observations, a fraction after scaling, negative after a subtraction
 */
public record Bucket(
    double lower, double upper, boolean lowerInclusive, boolean upperInclusive, double count) {

  Bucket withBounds(double newLower, double newUpper) {
    return new Bucket(newLower, newUpper, lowerInclusive, upperInclusive, count);
  }

  /** The same bucket on the other side of zero. */
  Bucket mirrored() {
    return new Bucket(-upper, -lower, upperInclusive, lowerInclusive, count);
  }

  /** The part of this bucket that a zero bucket of this threshold does not cover. */
  Bucket outside(double threshold) {
    if (lower > 0 && lower < threshold) {
      return withBounds(threshold, upper);
    }
    return upper < 0 && upper > -threshold ? withBounds(lower, -threshold) : this;
  }

  boolean touchesZero() {
    return lower <= 0 && upper >= 0;
  }
}
