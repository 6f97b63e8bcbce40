package io.heliograph.promql.range;

import io.heliograph.promql.aggregation.Mean;
import io.heliograph.promql.aggregation.Quantiles;
import io.heliograph.promql.histogram.CompensatedSum;
import io.heliograph.promql.histogram.FloatHistogram;
import io.heliograph.promql.histogram.HistogramSum;
import java.util.function.ToDoubleFunction;

/** Aggregations of the samples in a range. */
final class OverTime {

  private OverTime() {}

  static void first(Window window) {
    if (isFloatFirst(window)) {
      window.setResult(window.floatAt(0));
    } else {
      window.setResult(window.histogramAt(0));
    }
  }

  /** The timestamp of the first sample, in Unix seconds. */
  static void timeOfFirst(Window window) {
    window.setResult((isFloatFirst(window) ? window.floatTime(0) : window.histogramTime(0)) / 1e3);
  }

  private static boolean isFloatFirst(Window window) {
    return window.histogramCount() == 0
        || (window.floatCount() > 0 && window.floatTime(0) < window.histogramTime(0));
  }

  static void last(Window window) {
    if (isFloatLast(window)) {
      window.setResult(window.floatAt(window.floatCount() - 1));
    } else {
      window.setResult(window.histogramAt(window.histogramCount() - 1));
    }
  }

  /** The timestamp of the last sample, in Unix seconds. */
  static void timeOfLast(Window window) {
    long millis =
        isFloatLast(window)
            ? window.floatTime(window.floatCount() - 1)
            : window.histogramTime(window.histogramCount() - 1);
    window.setResult(millis / 1e3);
  }

  private static boolean isFloatLast(Window window) {
    int floats = window.floatCount();
    int histograms = window.histogramCount();
    return histograms == 0
        || (floats > 0 && window.floatTime(floats - 1) > window.histogramTime(histograms - 1));
  }

  /** A function of float samples only. Adds an annotation if it ignores histograms. */
  static RangeFunction ofFloats(ToDoubleFunction<Window> function) {
    return ofFloats(1, function);
  }

  /**
   * @param atLeast the minimum number of float samples
   */
  static RangeFunction ofFloats(int atLeast, ToDoubleFunction<Window> function) {
    return window -> {
      if (window.isMixed()) {
        window.notes().ignoredHistograms(window.labels());
      }
      if (window.floatCount() >= atLeast) {
        window.setResult(function.applyAsDouble(window));
      }
    };
  }

  static double[] floats(Window window) {
    double[] numbers = new double[window.floatCount()];
    for (int i = 0; i < numbers.length; i++) {
      numbers[i] = window.floatAt(i);
    }
    return numbers;
  }

  /** The maximum for a positive sign, or the minimum for a negative one. */
  static RangeFunction extreme(int sign) {
    return ofFloats(window -> window.floatAt(indexOfExtreme(window, sign, false)));
  }

  /** The last timestamp of the maximum or minimum, in Unix seconds. */
  static RangeFunction timeOfExtreme(int sign) {
    return ofFloats(window -> window.floatTime(indexOfExtreme(window, sign, true)) / 1e3);
  }

  /**
   * The index of the maximum for a positive sign, or of the minimum for a negative one. NaN is
   * ignored if there are other values.
   *
   * @param takesLast whether the last of several equal values wins
   */
  private static int indexOfExtreme(Window window, int sign, boolean takesLast) {
    int best = 0;
    for (int i = 1; i < window.floatCount(); i++) {
      double value = window.floatAt(i) * sign;
      double bestValue = window.floatAt(best) * sign;
      if (value > bestValue || Double.isNaN(bestValue) || (takesLast && value == bestValue)) {
        best = i;
      }
    }
    return best;
  }

  /** The population variance. */
  static double variance(Window window) {
    CompensatedSum mean = new CompensatedSum();
    CompensatedSum squares = new CompensatedSum();
    for (int i = 0; i < window.floatCount(); i++) {
      double distance = window.floatAt(i) - mean.value();
      mean.add(distance / (i + 1));
      squares.add(distance * (window.floatAt(i) - mean.value()));
    }
    return squares.value() / window.floatCount();
  }

  /** The median absolute deviation. */
  static double medianDeviation(Window window) {
    double[] numbers = floats(window);
    double median = Quantiles.of(0.5, numbers);
    for (int i = 0; i < numbers.length; i++) {
      if (Double.isNaN(numbers[i])) {
        return Double.NaN;
      }
      numbers[i] = Math.abs(numbers[i] - median);
    }
    return Quantiles.of(0.5, numbers);
  }

  /** The sum or the average of numbers, or of histograms. */
  static void total(Window window, boolean isAverage) {
    if (window.isMixed()) {
      window.notes().mixedKinds(window.labels());
    } else if (window.floatCount() > 0) {
      window.setResult(isAverage ? mean(window) : sum(window));
    } else {
      histograms(window, isAverage);
    }
  }

  private static double sum(Window window) {
    CompensatedSum sum = new CompensatedSum();
    for (int i = 0; i < window.floatCount(); i++) {
      sum.add(window.floatAt(i));
    }
    return sum.value();
  }

  private static double mean(Window window) {
    Mean mean = new Mean();
    for (int i = 0; i < window.floatCount(); i++) {
      mean.add(window.floatAt(i));
    }
    return mean.value();
  }

  private static void histograms(Window window, boolean isAverage) {
    HistogramSum sum = new HistogramSum(window.histogramAt(0));
    for (int i = 1; i < window.histogramCount(); i++) {
      FloatHistogram histogram = window.histogramAt(i);
      if (!sum.accepts(histogram)) {
        window.notes().mixedSchemas(window.labels());
        return;
      }
      sum.add(histogram);
    }
    window.notes().summed(sum, "aggregation");
    window.setResult(isAverage ? sum.average() : sum.total());
  }
}
