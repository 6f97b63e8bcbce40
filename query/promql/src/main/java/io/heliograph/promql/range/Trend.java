package io.heliograph.promql.range;

import io.heliograph.promql.evaluation.EvaluationException;
import io.heliograph.promql.histogram.CompensatedSum;
import io.heliograph.syntax.GoNumbers;

/**
 * The least-squares regression line of the floats in a range.
 *
 * @param slope the slope in units per second
 * @param value the line's value at a chosen time
 */
record Trend(double slope, double value) {

  /**
   * @param window must have at least two floats
   * @param time the time for the line's value; should be near the samples, for accuracy
   */
  static Trend of(Window window, long time) {
    CompensatedSum sumX = new CompensatedSum();
    CompensatedSum sumY = new CompensatedSum();
    CompensatedSum sumXy = new CompensatedSum();
    CompensatedSum sumXx = new CompensatedSum();
    double first = window.floatAt(0);
    boolean isConstant = true;
    int count = window.floatCount();
    for (int i = 0; i < count; i++) {
      double x = (window.floatTime(i) - time) / 1e3;
      double y = window.floatAt(i);
      isConstant &= y == first;
      sumX.add(x);
      sumY.add(y);
      sumXy.add(x * y);
      sumXx.add(x * x);
    }
    return isConstant
        ? constant(first)
        : ofSums(count, sumX.value(), sumY.value(), sumXy.value(), sumXx.value());
  }

  /** The line through samples that all have one value. */
  static Trend constant(double value) {
    return Double.isInfinite(value) ? new Trend(Double.NaN, Double.NaN) : new Trend(0, value);
  }

  /** The regression line from sums over the samples' times x, in seconds, and values y. */
  static Trend ofSums(int count, double sumX, double sumY, double sumXy, double sumXx) {
    double covariance = sumXy - sumX * sumY / count;
    double variance = sumXx - sumX * sumX / count;
    double slope = covariance / variance;
    return new Trend(slope, sumY / count - slope * sumX / count);
  }

  /** The line's value the given number of seconds later. */
  double after(double seconds) {
    return slope * seconds + value;
  }

  /**
   * Double exponential smoothing. Returns the last smoothed value.
   *
   * @param window must have at least two floats
   * @param smoothing the weight of a new sample, between 0 and 1
   * @param trend the weight of the latest change in the trend, between 0 and 1
   */
  static double smoothed(Window window, double smoothing, double trend) {
    requireFraction("smoothing factor", smoothing);
    requireFraction("trend factor", trend);
    double previous = 0;
    double smoothed = window.floatAt(0);
    double currentTrend = window.floatAt(1) - window.floatAt(0);
    for (int i = 1; i < window.floatCount(); i++) {
      if (i > 1) {
        currentTrend = trend * (smoothed - previous) + (1 - trend) * currentTrend;
      }
      previous = smoothed;
      smoothed = smoothing * window.floatAt(i) + (1 - smoothing) * (smoothed + currentTrend);
    }
    return smoothed;
  }

  private static void requireFraction(String subject, double value) {
    if (!(value > 0 && value < 1)) {
      throw new EvaluationException(
          subject + ": " + GoNumbers.shortest(value) + " (expected: between 0 and 1)");
    }
  }
}
