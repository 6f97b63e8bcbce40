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
    return steps.stream().reduce(none(start, end), (sum, step) -> sum.plus(1, step, end));
  }

  /** Adds up the pieces of one step. */
  static Requests ofStep(List<Requests> pieces) {
    Requests first = pieces.getFirst();
    if (pieces.size() == 1) {
      return first;
    }
    Share errors = Share.NONE;
    Durations[] durations = new Durations[pieces.size()];
    for (int i = 0; i < durations.length; i++) {
      errors = errors.plus(pieces.get(i).errors);
      durations[i] = pieces.get(i).durations;
    }
    return new Requests(first.start, first.end, errors, Durations.sum(durations));
  }

  /**
   * Adds a step to a part of these spans. The step's weight in percentiles is limited, so that one
   * large batch of fast requests does not decide.
   */
  Requests plus(double part, Requests step, long newEnd) {
    double weight = Math.min(step.samples(), (double) ENOUGH * step.nanos() / WorkSteps.MINUTE);
    return new Requests(
        start,
        newEnd,
        errors.times(part).plus(step.errors),
        durations.plus(part, step.durations, weight / step.count()));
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
