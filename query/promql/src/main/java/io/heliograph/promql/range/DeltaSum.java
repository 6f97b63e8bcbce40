package io.heliograph.promql.range;

import io.heliograph.promql.histogram.CompensatedSum;
import io.heliograph.promql.histogram.CounterResetHint;
import io.heliograph.promql.histogram.FloatHistogram;
import io.heliograph.promql.histogram.HistogramSum;
import io.heliograph.promql.series.SampleSummary;
import io.heliograph.promql.syntax.Expr.RangeEnds;
import org.jspecify.annotations.Nullable;

/**
 * Computes rate, increase and delta for delta temporality by summing the samples in a range. Each
 * sample states the interval that it covers, so nothing is extrapolated. A sample belongs entirely
 * to the range in which it ends, so adjacent ranges add up. Only with the smoothed modifier does a
 * sample that spans a boundary count proportionally.
 *
 * @param isPerSecond whether the sum is divided by the length of the range
 */
record DeltaSum(boolean isPerSecond) implements RangeFunction {

  @Override
  public void apply(Window window) {
    if (window.histogramCount() > 0) {
      histograms(window);
      return;
    }
    CompensatedSum sum = new CompensatedSum();
    boolean hasSamples = false;
    for (int i = 0; i < window.floatCount(); i++) {
      double fraction = fraction(window, window.floatStart(i), window.floatTime(i));
      if (fraction > 0) {
        sum.add(fraction * window.floatAt(i));
        hasSamples = true;
      }
    }
    if (hasSamples) {
      set(window, sum.value());
    }
  }

  /** Computes the result from a summary of the range's samples. */
  void apply(Window window, SampleSummary all) {
    set(window, all.sum());
  }

  private void set(Window window, double sum) {
    window.setResult(isPerSecond ? sum / window.rangeSeconds() : sum);
  }

  private void histograms(Window window) {
    @Nullable HistogramSum sum = null;
    for (int i = 0; i < window.histogramCount(); i++) {
      double fraction = fraction(window, window.histogramStart(i), window.histogramTime(i));
      if (fraction > 0) {
        FloatHistogram counted = window.histogramAt(i).times(fraction);
        if (sum == null) {
          sum = new HistogramSum(counted);
        } else if (sum.accepts(counted)) {
          sum.add(counted);
        } else {
          window.notes().mixedSchemas(window.labels());
          return;
        }
      }
    }
    if (sum != null) {
      FloatHistogram all = sum.total();
      window.setResult(
          (isPerSecond ? all.dividedBy(window.rangeSeconds()) : all)
              .withResetHint(CounterResetHint.GAUGE));
    }
  }

  /** The fraction of a delta sample that belongs to the range, from 0 to 1. */
  private static double fraction(Window window, long start, long time) {
    if (window.ends() != RangeEnds.SMOOTHED || start == 0 || start >= time) {
      return time > window.start() && time <= window.end() ? 1 : 0;
    }
    long covered = Math.min(time, window.end()) - Math.max(start, window.start());
    return covered <= 0 ? 0 : (double) covered / (time - start);
  }
}
