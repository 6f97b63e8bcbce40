package io.heliograph.promql.range;

import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.histogram.CompensatedSum;
import io.heliograph.promql.series.FloatSamples;
import io.heliograph.promql.syntax.Expr.RangeEnds;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The range kernels by function name. */
final class RangeKernels {

  /** Sliding windows are faster if each sample is in at least this many windows. */
  private static final int SLIDING_OVERLAP_MIN = 2;

  private RangeKernels() {}

  /** A new kernel; empty if the function has none. */
  static Optional<RangeKernel> of(
      String name, List<double[]> scalars, RangeBounds bounds, EvaluationSteps steps) {
    if (bounds.ends() != RangeEnds.PLAIN) {
      return Optional.empty();
    }
    boolean slides = !steps.isInstant() && bounds.range() / steps.interval() >= SLIDING_OVERLAP_MIN;
    RangeKernel kernel =
        switch (name) {
          case "rate" -> new RateKernel(bounds, steps, true, true);
          case "increase" -> new RateKernel(bounds, steps, true, false);
          case "delta" -> new RateKernel(bounds, steps, false, false);
          case "irate" -> lastChange(true);
          case "idelta" -> lastChange(false);
          case "changes" -> changeCount(false);
          case "resets" -> changeCount(true);
          case "min_over_time" -> extreme(-1);
          case "max_over_time" -> extreme(1);
          case "sum_over_time" -> slides ? slidingSum(false) : null;
          case "avg_over_time" -> slides ? slidingSum(true) : null;
          case "deriv" -> new TrendKernel(steps, null);
          case "predict_linear" -> new TrendKernel(steps, scalars.getFirst());
          case "quantile_over_time" ->
              slides && areValidQuantiles(scalars.getFirst())
                  ? new QuantileKernel(scalars.getFirst())
                  : null;
          default -> null;
        };
    return Optional.ofNullable(kernel);
  }

  private static boolean areValidQuantiles(double[] numbers) {
    return Arrays.stream(numbers).allMatch(number -> number >= 0 && number <= 1);
  }

  private static RangeKernel lastChange(boolean isCounter) {
    return (samples, windows, results) -> {
      for (int step = windows.active().from(); step < windows.active().to(); step++) {
        if (windows.count(step) > 1) {
          int last = windows.end(step) - 1;
          double value = samples.value(last);
          double previous = samples.value(last - 1);
          double change = isCounter && value < previous ? value : value - previous;
          double seconds = (samples.time(last) - samples.time(last - 1)) / 1e3;
          results.set(step, isCounter ? change / seconds : change);
        }
      }
      return true;
    };
  }

  private static RangeKernel changeCount(boolean countsResets) {
    return (samples, windows, results) -> {
      int[] changesUpTo = new int[samples.size()];
      for (int i = 1; i < changesUpTo.length; i++) {
        double value = samples.value(i);
        double previous = samples.value(i - 1);
        boolean isChange = countsResets ? value < previous : ChangeCount.differ(previous, value);
        changesUpTo[i] = changesUpTo[i - 1] + (isChange ? 1 : 0);
      }
      for (int step = windows.active().from(); step < windows.active().to(); step++) {
        if (windows.count(step) > 0) {
          results.set(step, changesUpTo[windows.end(step) - 1] - changesUpTo[windows.first(step)]);
        }
      }
      return true;
    };
  }

  /** Compares only the new samples of a window while the best one stays in it. */
  private static RangeKernel extreme(int sign) {
    return (samples, windows, results) -> {
      int best = -1;
      int next = 0;
      for (int step = windows.active().from(); step < windows.active().to(); step++) {
        if (windows.count(step) > 0) {
          if (best < windows.first(step)) {
            best = windows.first(step);
            next = best + 1;
          }
          best = best(samples, sign, best, next, windows.end(step));
          next = windows.end(step);
          results.set(step, samples.value(best));
        }
      }
      return true;
    };
  }

  private static int best(FloatSamples samples, int sign, int soFar, int from, int to) {
    int best = soFar;
    double bestValue = samples.value(best) * sign;
    for (int i = from; i < to; i++) {
      double value = samples.value(i) * sign;
      if (value > bestValue || Double.isNaN(bestValue)) {
        best = i;
        bestValue = value;
      }
    }
    return best;
  }

  /** Adds the samples that enter a window and subtracts those that leave it. */
  private static RangeKernel slidingSum(boolean isAverage) {
    return (samples, windows, results) -> {
      if (!sumsAreExact(samples)) {
        return false;
      }
      CompensatedSum sum = new CompensatedSum();
      int first = 0;
      int end = 0;
      for (int step = windows.active().from(); step < windows.active().to(); step++) {
        for (; end < windows.end(step); end++) {
          sum.add(samples.value(end));
        }
        for (; first < windows.first(step); first++) {
          sum.add(-samples.value(first));
        }
        if (end > first) {
          results.set(step, isAverage ? sum.dividedBy(end - first) : sum.value());
        }
      }
      return true;
    };
  }

  /**
   * Whether a compensated sum of the samples is exact in any order, so that subtracting a sample
   * exactly undoes its addition. Every rounding error is a multiple of the smallest sample's ulp,
   * and 2n errors add up to at most 2n² ulps of the greatest sample: that must fit into the 53 bits
   * of a double.
   */
  private static boolean sumsAreExact(FloatSamples samples) {
    double smallest = 1e200;
    double greatest = 0;
    for (int i = 0; i < samples.size(); i++) {
      double size = Math.abs(samples.value(i));
      if (!(size < 1e200)) {
        return false;
      }
      if (size > greatest) {
        greatest = size;
      }
      if (size < smallest && size != 0) {
        smallest = size;
      }
    }
    double count = samples.size();
    return smallest > 1e-200 && count * count * greatest < smallest * 0x1p50;
  }
}
