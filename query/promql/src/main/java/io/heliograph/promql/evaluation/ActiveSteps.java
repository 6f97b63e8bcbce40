package io.heliograph.promql.evaluation;

import com.google.common.math.LongMath;

/**
 * The steps {@code [from, to)} at which a series can have samples in its range. In a chart of a
 * month, the series of a pod that ran for a day needs only a thirtieth of the steps.
 */
public record ActiveSteps(int from, int to) {

  public static final ActiveSteps NONE = new ActiveSteps(0, 0);

  public ActiveSteps {
    to = Math.max(from, to);
  }

  public int count() {
    return to - from;
  }

  public ActiveSteps intersection(ActiveSteps other) {
    return new ActiveSteps(Math.max(from, other.from), Math.min(to, other.to));
  }

  /** The shortest run of steps that contains both. */
  public ActiveSteps span(ActiveSteps other) {
    if (other.count() == 0) {
      return this;
    }
    return count() == 0
        ? other
        : new ActiveSteps(Math.min(from, other.from), Math.max(to, other.to));
  }

  /**
   * The steps whose left-open ranges overlap the samples.
   *
   * @param first the time of the first sample, in Unix milliseconds
   * @param last the time of the last sample
   */
  public static ActiveSteps of(
      long first, long last, EvaluationSteps steps, ReferenceTime reference, long rangeMillis) {
    return new ActiveSteps(
        firstFrom(first, steps, reference),
        firstFrom(LongMath.saturatedAdd(last, rangeMillis), steps, reference));
  }

  /** The first step whose range ends at or after a time; the number of steps if there is none. */
  private static int firstFrom(long time, EvaluationSteps steps, ReferenceTime reference) {
    long start = reference.of(steps.start());
    if (time <= start) {
      return 0;
    }
    return time > reference.of(steps.end())
        ? steps.count()
        : (int) Math.ceilDiv(time - start, steps.interval());
  }
}
