package io.heliograph.analysis.change;

import io.heliograph.tracestore.red.Red;

/**
 * How much an operation changed, for ranking.
 *
 * <p>Traffic, errors and latency are all measured by the lower confidence bound of the factor by
 * which they changed, treating both ranges as samples ({@link Confidence}). So three calls that
 * became six are no change, an error ratio that rose from 0.1% to 5% of many calls is a factor of
 * about twenty, and an operation that always fails has not changed. Immutable.
 *
 * @param worse the factor by which errors or latency rose; {@value #NONE} if they did not
 * @param other the largest other factor: a drop in errors or latency, or a change in traffic.
 *     Traffic varies with the time of day, so this matters only if nothing is worse
 */
record OperationShift(double worse, double other) {

  static final double NONE = 1;

  /** A duration bucket is 9% wide, so a smaller factor may be rounding. */
  private static final double MIN_FACTOR = 1.1;

  /** Traffic fluctuates, so it needs a higher threshold. */
  private static final double MIN_TRAFFIC_FACTOR = 1.5;

  /** Error ratios far below this count as equal, whatever the factor between them. */
  private static final double ERROR_RATIO_FLOOR = 0.001;

  /**
   * The prior for a new operation: it is assumed to have had this many calls, with the average
   * error ratio.
   */
  private static final double ASSUMED_CALLS_IF_NEW = 100;

  /**
   * The prior for an operation that had calls. It is weaker, so that even a few real calls count.
   */
  private static final double ASSUMED_CALLS = 10;

  /** Durations far below this many nanoseconds count as equal. */
  private static final double SHORT_NANOS = 1_000;

  private static final double[] QUANTILES = {0.5, 0.9, 0.99};

  /**
   * Compares an operation with its baseline.
   *
   * @param baselineFailures the error ratio over all calls
   * @param baselineLengthRatio the baseline's length divided by the range's length
   */
  static OperationShift between(
      Red now, Red before, double baselineFailures, double baselineLengthRatio) {
    OperationShift shift = ofErrorsAndLatency(now, before, baselineFailures);
    double traffic =
        Math.max(
            moreCalls(now, before, baselineLengthRatio),
            moreCalls(before, now, 1 / baselineLengthRatio));
    return new OperationShift(
        shift.worse, Math.max(shift.other, factorIfAtLeast(MIN_TRAFFIC_FACTOR, traffic)));
  }

  /**
   * Compares an operation with a baseline that has gaps. Traffic is not comparable, and the
   * baseline may be too small to prove a rise in errors, so a high error ratio is used for ranking
   * instead of traffic.
   */
  static OperationShift withIncompleteBaseline(Red now, Red before, double baselineFailures) {
    OperationShift shift = ofErrorsAndLatency(now, before, baselineFailures);
    return new OperationShift(
        shift.worse, Math.max(shift.other, errorRatioLowerBound(now) / ERROR_RATIO_FLOOR));
  }

  private static OperationShift ofErrorsAndLatency(Red now, Red before, double baselineFailures) {
    return new OperationShift(
        Math.max(
            factorIfAtLeast(MIN_FACTOR, moreFailures(now, before, baselineFailures)),
            factorIfAtLeast(MIN_FACTOR, slower(now, before))),
        Math.max(
            factorIfAtLeast(MIN_FACTOR, moreFailures(before, now, baselineFailures)),
            factorIfAtLeast(MIN_FACTOR, slower(before, now))));
  }

  private static double factorIfAtLeast(double threshold, double factor) {
    return factor >= threshold ? factor : NONE;
  }

  private static double moreCalls(Red one, Red other, double durationRatio) {
    // A range without spans has no weight, and may be sampled as sparsely as the other.
    boolean hasBoth = one.storedSpanCount() > 0 && other.storedSpanCount() > 0;
    return Confidence.leastFactor(
        (double) one.storedSpanCount(),
        (double) other.storedSpanCount(),
        hasBoth ? durationRatio * weight(one) / weight(other) : durationRatio);
  }

  /** The number of calls that a stored span represents. Only stored spans are evidence. */
  private static double weight(Red red) {
    return red.storedSpanCount() == 0 ? 1 : (double) red.spanCount() / red.storedSpanCount();
  }

  /** The lower bound of the factor by which the error ratio of one exceeds the other's. */
  static double moreFailures(Red one, Red other, double baselineFailures) {
    double assumed = other.spanCount() == 0 ? ASSUMED_CALLS_IF_NEW : ASSUMED_CALLS;
    double greatest =
        Confidence.greatestShare(
            other.errorCount() / weight(other) + baselineFailures * assumed,
            other.storedSpanCount() + assumed);
    return (errorRatioLowerBound(one) + ERROR_RATIO_FLOOR) / (greatest + ERROR_RATIO_FLOOR);
  }

  /** The lower bound of the error ratio. */
  private static double errorRatioLowerBound(Red red) {
    return Confidence.leastShare(red.errorCount() / weight(red), (double) red.storedSpanCount());
  }

  /** The lower bound of the factor by which one is slower, at the quantile that differs most. */
  static double slower(Red one, Red other) {
    double greatest = 0;
    for (double share : QUANTILES) {
      double factor =
          (quantileLowerBound(one, share) + SHORT_NANOS)
              / (quantileUpperBound(other, share) + SHORT_NANOS);
      greatest = Math.max(greatest, factor);
    }
    return greatest;
  }

  /*
   * A quantile lies between the calls whose ranks bound its share: see H. A. David and
   * H. N. Nagaraja, "Order Statistics", 2003, section 7.1. Nothing is assumed about the durations.
   */

  private static double quantileLowerBound(Red red, double share) {
    double count = red.storedSpanCount();
    double rank = Math.floor(count * Confidence.leastShare(share * count, count));
    return rank < 1 ? 0 : atRank(red, rank);
  }

  private static double quantileUpperBound(Red red, double share) {
    double count = red.storedSpanCount();
    double rank = Math.ceil(count * Confidence.greatestShare(share * count, count)) + 1;
    return rank > count ? Double.POSITIVE_INFINITY : atRank(red, rank);
  }

  private static double atRank(Red red, double rank) {
    return red.durations().quantile((rank - 0.5) / red.storedSpanCount());
  }
}
