package io.heliograph.analysis.state;

import io.heliograph.tracestore.red.Red;
import java.util.List;

/**
 * The work that was completed in a period: requests, messages or runs. Times are Unix nanoseconds.
 *
 * @param errors its count is weighted for sampling
 */
record Requests(long start, long end, Share errors, Durations durations) {

  /** The samples that a median needs. */
  static final int FEW = 20;

  /** The samples that a 90th percentile needs. */
  static final int ENOUGH = 100;

  static Requests none(long start, long end) {
    return new Requests(start, end, Share.NONE, Durations.NONE);
  }

  /** The errors of some spans, without their durations. */
  static Share errorsOf(Red red) {
    double count = (double) Math.max(1, red.spanCount());
    return Share.of(
        count, (double) Math.max(1, red.storedSpanCount()), (double) red.errorCount() / count);
  }

  /** Adds up the steps of a period. */
  static Requests sum(long start, long end, List<Requests> steps) {
    return steps.stream().map(Requests::balanced).reduce(none(start, end), Requests::plus);
  }

  /** Keeps this period. */
  Requests plus(Requests other) {
    return new Requests(start, end, errors.plus(other.errors), durations.plus(other.durations));
  }

  /**
   * Limits a step's weight in percentiles, so that one large batch of fast requests does not
   * decide.
   */
  Requests balanced() {
    double weight = Math.min(samples(), (double) ENOUGH * nanos() / RequestHistory.MINUTE);
    return new Requests(start, end, errors, durations.times(weight / count()));
  }

  double count() {
    return errors.count();
  }

  double samples() {
    return errors.samples();
  }

  long median() {
    return durations.quantile(0.5);
  }

  long nanos() {
    return end - start;
  }

  double perSecond() {
    return count() * 1e9 / (double) Math.max(1, nanos());
  }
}
