package io.heliograph.promql.evaluation;

import java.util.stream.IntStream;

/**
 * The timestamps at which an expression is evaluated.
 *
 * @param start the first timestamp, in Unix milliseconds
 * @param interval the step width, in milliseconds
 * @param count the number of steps, at least 1
 */
public record EvaluationSteps(long start, long interval, int count) {

  /** A single time. */
  public static EvaluationSteps at(long unixMillis) {
    return new EvaluationSteps(unixMillis, 1, 1);
  }

  /** The steps from {@code start} to {@code end}, both included. */
  public static EvaluationSteps between(long start, long end, long interval) {
    return new EvaluationSteps(start, interval, Math.toIntExact((end - start) / interval + 1));
  }

  public long time(int step) {
    return start + step * interval;
  }

  /** All times in unix seconds. */
  public double[] seconds() {
    return IntStream.range(0, count).mapToDouble(step -> time(step) / 1e3).toArray();
  }

  /** The last time. */
  public long end() {
    return time(count - 1);
  }

  public boolean isInstant() {
    return count == 1;
  }
}
