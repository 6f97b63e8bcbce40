package io.heliograph.promql.range;

import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.SampleWindows;
import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.promql.histogram.CompensatedSum;
import io.heliograph.promql.series.FloatSamples;
import org.jspecify.annotations.Nullable;

/**
 * The kernel of deriv and predict_linear. Half of the sums of a {@link Trend} depend only on the
 * sample times, so they are computed once for all series with the same times. Confined to one
 * thread.
 */
final class TrendKernel implements RangeKernel {

  private final EvaluationSteps steps;

  /** The seconds to predict at each step; null for the slope. */
  private final double @Nullable [] secondsAhead;

  /** The windows that the sums were computed for. */
  private @Nullable SampleWindows prepared;

  private final double[] sumsX;
  private final double[] sumsXx;

  TrendKernel(EvaluationSteps steps, double @Nullable [] secondsAhead) {
    this.steps = steps;
    this.secondsAhead = secondsAhead;
    this.sumsX = new double[steps.count()];
    this.sumsXx = new double[steps.count()];
  }

  @Override
  public boolean apply(FloatSamples samples, SampleWindows windows, StepValues results) {
    boolean isPrepared = windows.equals(prepared);
    for (int step = windows.active().from(); step < windows.active().to(); step++) {
      if (windows.count(step) > 1) {
        int first = windows.first(step);
        long origin = secondsAhead == null ? samples.time(first) : steps.time(step);
        if (!isPrepared) {
          sumTimes(samples, first, windows.end(step), origin, step);
        }
        Trend trend = trend(samples, first, windows.end(step), origin, step);
        results.set(step, secondsAhead == null ? trend.slope() : trend.after(secondsAhead[step]));
      }
    }
    prepared = windows;
    return true;
  }

  private void sumTimes(FloatSamples samples, int first, int end, long origin, int step) {
    CompensatedSum sumX = new CompensatedSum();
    CompensatedSum sumXx = new CompensatedSum();
    for (int i = first; i < end; i++) {
      double x = (samples.time(i) - origin) / 1e3;
      sumX.add(x);
      sumXx.add(x * x);
    }
    sumsX[step] = sumX.value();
    sumsXx[step] = sumXx.value();
  }

  private Trend trend(FloatSamples samples, int first, int end, long origin, int step) {
    int different = first;
    while (different < end && samples.value(different) == samples.value(first)) {
      different++;
    }
    if (different == end) {
      return Trend.constant(samples.value(first));
    }
    CompensatedSum sumY = new CompensatedSum();
    CompensatedSum sumXy = new CompensatedSum();
    for (int i = first; i < end; i++) {
      double y = samples.value(i);
      sumY.add(y);
      sumXy.add((samples.time(i) - origin) / 1e3 * y);
    }
    return Trend.ofSums(end - first, sumsX[step], sumY.value(), sumXy.value(), sumsXx[step]);
  }
}
