package io.heliograph.promql.histogram;

/** The comparison that finds a reset of a counter histogram when no hint tells of it. */
final class CounterResets {

  private CounterResets() {}

  /**
   * Whether {@code next} lacks observations of {@code previous}. Without a reset the resolution of
   * an exponential histogram can only fall and its zero bucket only grow, over whole buckets.
   */
  static boolean isFallen(FloatHistogram previous, FloatHistogram next) {
    if (next.count() < previous.count() || !next.isCompatibleWith(previous)) {
      return true;
    }
    BucketSchema common = next.schema().commonWith(previous.schema());
    if (!next.schema().isCustom() && !next.schema().equals(common)) {
      return true;
    }
    double threshold = next.zero().threshold();
    FloatHistogram before = previous.withZeroBucketTo(threshold).reducedTo(common);
    FloatHistogram after = next.reducedTo(common);
    return before.zero().threshold() != threshold
        || after.zero().count() < before.zero().count()
        || after.positive().fellSince(before.positive())
        || after.negative().fellSince(before.negative());
  }
}
