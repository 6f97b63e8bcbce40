package io.heliograph.alertingruntime.detection.step;

/**
 * How the spans of an operation were sampled in one step, summed over all shards.
 *
 * @param omitted the sum of w - 1 over the spans' weights w
 * @param omissionChances the sum of 1 - 1/w
 */
record Sampling(double omitted, double omissionChances) {

  static final Sampling NONE = new Sampling(0, 0);

  Sampling plus(Sampling other) {
    return new Sampling(omitted + other.omitted, omissionChances + other.omissionChances);
  }

  /**
   * The weight for the spans' mean sampling probability.
   *
   * <p>A tail sampler keeps failed and slow spans at a higher rate than the others, and those show
   * a fault. For example, ten spans with the weight 100 and ten failed ones with the weight 1 have
   * the mean probability 0.505. The failures then count as five observations, and not as a tenth.
   *
   * @param calls the sum of the weights, rounded
   */
  double weight(long calls) {
    if (omitted <= 0 || omissionChances <= 0) {
      return 1;
    }
    // A late root's weight can reach a step that lacks the spans. This needs no count of them.
    double ofSampled = omitted / omissionChances;
    double spans = Math.rint(calls - omitted);
    double ofAll = spans > omissionChances ? spans / (spans - omissionChances) : ofSampled;
    return Math.max(1, Math.min(ofSampled, ofAll));
  }
}
