package io.heliograph.promql.range;

import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.SampleWindows;
import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.promql.series.FloatSamples;
import org.jspecify.annotations.Nullable;

/**
 * The kernel of rate, increase and delta. The {@link Extrapolation} of each step depends mostly on
 * the sample times, so it is computed once for all series with the same times. Confined to one
 * thread.
 */
final class RateKernel implements RangeKernel {

  private final RangeBounds bounds;
  private final EvaluationSteps steps;
  private final boolean isCounter;
  private final double divisor;

  /** The windows that the arrays below were computed for. */
  private @Nullable SampleWindows prepared;

  /** Seconds between the first and the last sample of each step. */
  private final double[] sampled;

  private final double[] toStart;
  private final double[] toEnd;

  /** The factor of each step, unless the counter would be extrapolated below zero. */
  private final double[] factors;

  RateKernel(RangeBounds bounds, EvaluationSteps steps, boolean isCounter, boolean isPerSecond) {
    this.bounds = bounds;
    this.steps = steps;
    this.isCounter = isCounter;
    this.divisor = isPerSecond ? bounds.range() / 1e3 : 1;
    this.sampled = new double[steps.count()];
    this.toStart = new double[steps.count()];
    this.toEnd = new double[steps.count()];
    this.factors = new double[steps.count()];
  }

  @Override
  public boolean apply(FloatSamples samples, SampleWindows windows, StepValues results) {
    long start = samples.startTime(0);
    if (isCounter && start != 0 && start > end(0) - bounds.range()) {
      // The counter began within a range.
      return false;
    }
    if (!windows.equals(prepared)) {
      prepare(samples, windows);
    }
    boolean hasResets = isCounter && samples.firstFall(1) < samples.size();
    ResetPositions resets = hasResets ? ResetPositions.of(samples) : null;
    for (int step = windows.active().from(); step < windows.active().to(); step++) {
      if (windows.count(step) > 1) {
        int first = windows.first(step);
        int end = windows.end(step);
        double lost = resets == null ? 0 : resets.lost(samples, first + 1, end);
        double change = samples.value(end - 1) - samples.value(first) + lost;
        results.set(step, change * factor(step, samples.value(first), change));
      }
    }
    return true;
  }

  private double factor(int step, double first, double change) {
    // Most counters are too far from zero to be clamped, which needs no division to check.
    boolean isFarFromZero = first >= change && sampled[step] >= toStart[step];
    if (!isFarFromZero && isCounter && change > 0 && first >= 0) {
      double toZero = sampled[step] * (first / change);
      if (toZero < toStart[step]) {
        return Extrapolation.factor(sampled[step], toZero, toEnd[step]) / divisor;
      }
    }
    return factors[step];
  }

  private void prepare(FloatSamples samples, SampleWindows windows) {
    for (int step = windows.active().from(); step < windows.active().to(); step++) {
      if (windows.count(step) > 1) {
        long first = samples.time(windows.first(step));
        long last = samples.time(windows.end(step) - 1);
        long end = end(step);
        sampled[step] = (last - first) / 1e3;
        double averageInterval = sampled[step] / (windows.count(step) - 1);
        toStart[step] =
            Extrapolation.toEnd((first - (end - bounds.range())) / 1e3, averageInterval);
        toEnd[step] = Extrapolation.toEnd((end - last) / 1e3, averageInterval);
        factors[step] = Extrapolation.factor(sampled[step], toStart[step], toEnd[step]) / divisor;
      }
    }
    prepared = windows;
  }

  private long end(int step) {
    return bounds.reference().of(steps.time(step));
  }
}
