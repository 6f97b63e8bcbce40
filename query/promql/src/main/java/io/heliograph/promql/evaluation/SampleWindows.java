package io.heliograph.promql.evaluation;

import io.heliograph.promql.series.FloatSamples;
import io.heliograph.promql.series.SampleCursor;

/**
 * The float samples in the range of each step. They depend only on the sample times, so series with
 * the same times share one instance. Immutable.
 */
public final class SampleWindows {

  private final FloatSamples samples;
  private final int[] firsts;
  private final int[] counts;
  private final ActiveSteps active;

  /**
   * @param reference the time at which the ranges end, inclusive
   * @param rangeMillis length of the ranges, whose start is exclusive
   */
  public SampleWindows(
      FloatSamples samples, EvaluationSteps steps, ReferenceTime reference, long rangeMillis) {
    this.samples = samples;
    this.active =
        samples.size() == 0
            ? ActiveSteps.NONE
            : ActiveSteps.of(
                samples.time(0), samples.time(samples.size() - 1), steps, reference, rangeMillis);
    this.firsts = new int[active.count()];
    this.counts = new int[active.count()];
    SampleCursor starts = samples.cursor();
    SampleCursor ends = samples.cursor();
    for (int i = 0; i < firsts.length; i++) {
      long end = reference.of(steps.time(active.from() + i));
      firsts[i] = starts.firstAfter(end - rangeMillis);
      counts[i] = ends.firstAfter(end) - firsts[i];
    }
  }

  /** Whether these windows also apply to other samples. */
  public boolean fit(FloatSamples others) {
    return samples.hasTimesOf(others);
  }

  /** The steps that the methods below accept. All others have no samples. */
  public ActiveSteps active() {
    return active;
  }

  /** Index of the first sample in a step's range. It never decreases from step to step. */
  public int first(int step) {
    return firsts[step - active.from()];
  }

  /** Index after the last sample in a step's range. It never decreases from step to step. */
  public int end(int step) {
    return first(step) + count(step);
  }

  public int count(int step) {
    return counts[step - active.from()];
  }

  /** The number of samples at each active step; the array must not be changed. */
  public int[] counts() {
    return counts;
  }
}
