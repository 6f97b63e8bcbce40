package io.heliograph.query.correlate.change;

import io.heliograph.tracestore.red.Red;

/**
 * How much an operation changed, for ranking.
 *
 * <p>Calls, failures and durations are measured alike: by what factor they changed at least, both
 * ranges being samples ({@link Confidence}). So three calls that became six are no change, a share
 * of failures that rose from 0.1 % to 5 % of many calls is one of twenty times, and an operation
 * that always fails is none. Immutable.
 *
 * @param worse factor by which failures or durations rose, {@value #NONE} if they didn't
 * @param other the greatest other factor: of failures or durations that fell, and of calls that
 *     became more or fewer. Traffic has its own times, so this is news only where nothing is worse
 */
record OperationShift(double worse, double other) {

  static final double NONE = 1;

  /** A bucket of durations is 9 % wide: less than this may be nothing. */
  private static final double LEAST_FACTOR = 1.1;

  /** Traffic comes in waves. */
  private static final double LEAST_TRAFFIC_FACTOR = 1.5;

  /** Shares of failures that are far below this are alike, whatever the factor between them. */
  private static final double FEW_FAILURES = 0.001;

  /**
   * Calls that a new operation is taken to have had before, failing as often as all others do: so
   * it is judged by what is usual.
   */
  private static final double ASSUMED_CALLS_OF_NEW = 100;

  /** The same for one that had calls: these count more, even if they are few. */
  private static final double ASSUMED_CALLS = 10;

  /** Durations in nanoseconds that are far below this are alike. */
  private static final double SHORT_NANOS = 1_000;

  private static final double[] QUANTILES = {0.5, 0.9, 0.99};

  /**
   * Compares an operation with how it was.
   *
   * @param usualFailures the share of all calls that failed
   * @param beforeTimes how many times as long it was watched before
   */
  static OperationShift between(Red now, Red before, double usualFailures, double beforeTimes) {
    return new OperationShift(
        Math.max(
            from(LEAST_FACTOR, moreFailures(now, before, usualFailures)),
            from(LEAST_FACTOR, slower(now, before))),
        Math.max(
            Math.max(
                from(LEAST_FACTOR, moreFailures(before, now, usualFailures)),
                from(LEAST_FACTOR, slower(before, now))),
            from(
                LEAST_TRAFFIC_FACTOR,
                Math.max(
                    moreCalls(now, before, beforeTimes),
                    moreCalls(before, now, 1 / beforeTimes)))));
  }

  private static double from(double least, double factor) {
    return factor >= least ? factor : NONE;
  }

  private static double moreCalls(Red one, Red other, double otherTimes) {
    return Confidence.leastFactor((double) one.spanCount(), (double) other.spanCount(), otherTimes);
  }

  /** By what factor a greater share of calls fails than of others, at least. */
  static double moreFailures(Red one, Red other, double usualFailures) {
    double least = Confidence.leastShare((double) one.errorCount(), (double) one.spanCount());
    double assumed = other.spanCount() == 0 ? ASSUMED_CALLS_OF_NEW : ASSUMED_CALLS;
    double greatest =
        Confidence.greatestShare(
            other.errorCount() + usualFailures * assumed, other.spanCount() + assumed);
    return (least + FEW_FAILURES) / (greatest + FEW_FAILURES);
  }

  /** By what factor calls take longer than others, at least; by the quantile that rose most. */
  static double slower(Red one, Red other) {
    double greatest = 0;
    for (double share : QUANTILES) {
      double factor =
          (leastQuantile(one, share) + SHORT_NANOS)
              / (greatestQuantile(other, share) + SHORT_NANOS);
      greatest = Math.max(greatest, factor);
    }
    return greatest;
  }

  /*
   * A quantile lies between the calls whose ranks bound its share: see H. A. David and
   * H. N. Nagaraja, "Order Statistics", 2003, section 7.1. Nothing is assumed about the durations.
   */

  private static double leastQuantile(Red red, double share) {
    double count = red.spanCount();
    double rank = Math.floor(count * Confidence.leastShare(share * count, count));
    return rank < 1 ? 0 : atRank(red, rank);
  }

  private static double greatestQuantile(Red red, double share) {
    double count = red.spanCount();
    double rank = Math.ceil(count * Confidence.greatestShare(share * count, count)) + 1;
    return rank > count ? Double.POSITIVE_INFINITY : atRank(red, rank);
  }

  private static double atRank(Red red, double rank) {
    return red.durations().quantile((rank - 0.5) / red.spanCount());
  }
}
