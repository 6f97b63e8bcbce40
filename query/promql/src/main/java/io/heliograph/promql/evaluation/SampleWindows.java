package io.heliograph.promql.evaluation;

import io.heliograph.promql.series.FloatSamples;
import io.heliograph.promql.series.SampleCursor;
import java.util.Arrays;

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
    this.firsts = new int[steps.count()];
    this.counts = new int[steps.count()];
    this.active =
        samples.size() == 0
            ? ActiveSteps.NONE
            : ActiveSteps.of(
                samples.time(0), samples.time(samples.size() - 1), steps, reference, rangeMillis);
    Arrays.fill(firsts, active.to(), firsts.length, samples.size());
    SampleCursor starts = samples.cursor();
    SampleCursor ends = samples.cursor();
    for (int step = active.from(); step < active.to(); step++) {
      long end = reference.of(steps.time(step));
      firsts[step] = starts.firstAfter(end - rangeMillis);
      counts[step] = ends.firstAfter(end) - firsts[step];
    }
  }

  /** Whether these windows also apply to other samples. */
  public boolean fit(FloatSamples others) {
    return samples.hasTimesOf(others);
  }

  /** All other steps have no samples. */
  public ActiveSteps active() {
    return active;
  }

  public int steps() {
    return firsts.length;
  }

  /** Index of the first sample in a step's range. It never decreases from step to step. */
  public int first(int step) {
    return firsts[step];
  }

  /** Index after the last sample in a step's range. It never decreases from step to step. */
  public int end(int step) {
    return firsts[step] + counts[step];
  }

  public int count(int step) {
    return counts[step];
  }

  /** The number of samples at each step; the array must not be changed. */
  public int[] counts() {
    return counts;
  }
}
