package io.heliograph.query.cache;

import io.heliograph.promql.evaluation.EvaluationSteps;

/**
 * The evenly spaced times of a result.
 *
 * @param count the number of steps, at least 1
 */
record StepTimes(long firstUnixNanos, long intervalNanos, int count) {

  static final long NANOS_PER_MILLI = 1_000_000;

  static StepTimes of(EvaluationSteps steps) {
    return new StepTimes(
        steps.start() * NANOS_PER_MILLI, steps.interval() * NANOS_PER_MILLI, steps.count());
  }

  /** The same times as steps of PromQL or LogQL. */
  EvaluationSteps inMillis() {
    return new EvaluationSteps(
        firstUnixNanos / NANOS_PER_MILLI, intervalNanos / NANOS_PER_MILLI, count);
  }

  long time(int step) {
    return firstUnixNanos + step * intervalNanos;
  }

  long lastUnixNanos() {
    return time(count - 1);
  }

  /** Grids with the same interval and phase have the same times where they overlap. */
  long phaseNanos() {
    return Math.floorMod(firstUnixNanos, intervalNanos);
  }

  /** The number of steps before a time, which is the index of the first step at or after it. */
  int stepsBefore(long unixNanos) {
    if (unixNanos <= firstUnixNanos) {
      return 0;
    }
    return unixNanos > lastUnixNanos()
        ? count
        : (int) Math.ceilDiv(unixNanos - firstUnixNanos, intervalNanos);
  }

  /** The number of steps at or before a time. */
  int stepsUpTo(long unixNanos) {
    return unixNanos >= lastUnixNanos() ? count : stepsBefore(unixNanos + 1);
  }

  /** The number of steps within the range of another grid. */
  int overlap(StepTimes other) {
    return stepsUpTo(other.lastUnixNanos()) - stepsBefore(other.firstUnixNanos);
  }

  /** The steps from {@code from} to before {@code to}. */
  StepTimes slice(int from, int to) {
    return new StepTimes(time(from), intervalNanos, to - from);
  }
}
