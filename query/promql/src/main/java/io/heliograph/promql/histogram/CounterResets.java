package io.heliograph.promql.histogram;

/** Detects resets of counter histograms that have no hint. */
final class CounterResets {

  private CounterResets() {}

  /**
   * Whether {@code next} lacks observations of {@code previous}. Without a reset, an exponential
   * histogram's resolution can only decrease, and its zero bucket can only grow by whole buckets.
   */
  static boolean hasDecreased(FloatHistogram previous, FloatHistogram next) {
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
