package io.heliograph.logql.metric;

import com.google.common.math.LongMath;
import io.heliograph.logql.syntax.RangeAggregation;
import io.heliograph.promql.evaluation.Steps;

/**
 * Where the ranges of an aggregation are: one for each step of the query, without its begin and
 * with its end. Times are unix nanoseconds; they saturate on overflow.
 *
 * @param firstEnd end of the first step's range
 * @param interval from one step to the next
 * @param steps number of them
 * @param range how long each range is
 */
record WindowTimes(long firstEnd, long interval, int steps, long range) {

  private static final long NANOS_PER_MILLI = 1_000_000;

  static WindowTimes of(RangeAggregation aggregation, Steps steps) {
    long firstStep = LongMath.saturatedMultiply(steps.start(), NANOS_PER_MILLI);
    return new WindowTimes(
        LongMath.saturatedSubtract(firstStep, aggregation.offsetNanos()),
        LongMath.saturatedMultiply(steps.interval(), NANOS_PER_MILLI),
        steps.count(),
        aggregation.rangeNanos());
  }

  /** The first step whose range reaches up to a time; {@link #steps} if there is none. */
  int firstStep(long unixNanos) {
    return step(LongMath.saturatedSubtract(unixNanos, firstEnd));
  }

  /** The first step whose range begins too late for a time; {@link #steps} if there is none. */
  int firstStepBehind(long unixNanos) {
    return step(LongMath.saturatedAdd(LongMath.saturatedSubtract(unixNanos, firstEnd), range));
  }

  /** The first step that is so much behind the first one, or more. */
  private int step(long nanos) {
    return Math.clamp(Math.ceilDiv(nanos, interval), 0, steps);
  }

  /** End of a step's range. */
  long end(int step) {
    return LongMath.saturatedAdd(firstEnd, LongMath.saturatedMultiply(step, interval));
  }

  /** The first time that is in any range. */
  long start() {
    return LongMath.saturatedAdd(LongMath.saturatedSubtract(firstEnd, range), 1);
  }

  /** The first time that is behind all ranges. */
  long end() {
    return LongMath.saturatedAdd(end(steps - 1), 1);
  }
}
