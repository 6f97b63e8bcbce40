package io.heliograph.promql.aggregation;

import io.heliograph.promql.evaluation.EvaluationBudget;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.evaluation.StepValues;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The accumulators of the aggregations other than {@link Sum}. Each is confined to one thread. */
final class StepAccumulators {

  private StepAccumulators() {}

  /** The number of values for count, or 1 if there is any value for group. */
  static final class Count implements StepAccumulator.Mergeable {

    private final int[] counts;
    private final boolean isGroup;

    Count(int steps, boolean isGroup) {
      this.counts = new int[steps];
      this.isGroup = isGroup;
    }

    @Override
    public void add(SeriesValues series) {
      StepValues values = series.values();
      for (int step = 0; step < counts.length; step++) {
        counts[step] += values.isPresent(step) ? 1 : 0;
      }
    }

    @Override
    public AccumulatorState state() {
      return new AccumulatorState.Counts(counts);
    }

    @Override
    public void merge(AccumulatorState later) {
      int[] more = ((AccumulatorState.Counts) later).counts();
      for (int step = 0; step < counts.length; step++) {
        counts[step] += more[step];
      }
    }

    @Override
    public StepValues values() {
      StepValues values = new StepValues(counts.length);
      for (int step = 0; step < counts.length; step++) {
        if (counts[step] > 0) {
          values.set(step, isGroup ? 1 : counts[step]);
        }
      }
      return values;
    }
  }

  /** The maximum for a positive sign, or the minimum for a negative one. */
  static final class Extreme implements StepAccumulator.Mergeable {

    private final StepValues best;
    private final int sign;
    private final Runnable ignoreHistogram;

    Extreme(int steps, int sign, Runnable ignoreHistogram) {
      this.best = new StepValues(steps);
      this.sign = sign;
      this.ignoreHistogram = ignoreHistogram;
    }

    @Override
    public void add(SeriesValues series) {
      noteHistograms(series, ignoreHistogram);
      addFloats(series.values());
    }

    @Override
    public AccumulatorState state() {
      return new AccumulatorState.Extremes(best);
    }

    @Override
    public void merge(AccumulatorState later) {
      addFloats(((AccumulatorState.Extremes) later).values());
    }

    private void addFloats(StepValues values) {
      for (int step = 0; step < best.steps(); step++) {
        double current = best.floatAt(step);
        double value = values.floatAt(step);
        if (value * sign > current * sign || (Double.isNaN(current) && values.isFloat(step))) {
          best.set(step, value);
        }
      }
    }

    @Override
    public StepValues values() {
      return best;
    }
  }

  /** The variance, by Welford's method, or the standard deviation. */
  static final class Variance implements StepAccumulator.Mergeable {

    private final int[] counts;
    private final double[] means;
    private final double[] squares;
    private final boolean isStddev;
    private final Runnable ignoreHistogram;

    Variance(int steps, boolean isStddev, Runnable ignoreHistogram) {
      this.counts = new int[steps];
      this.means = new double[steps];
      this.squares = new double[steps];
      this.isStddev = isStddev;
      this.ignoreHistogram = ignoreHistogram;
    }

    @Override
    public void add(SeriesValues series) {
      noteHistograms(series, ignoreHistogram);
      StepValues values = series.values();
      for (int step = 0; step < counts.length; step++) {
        if (values.isFloat(step)) {
          double distance = values.floatAt(step) - means[step];
          means[step] += distance / ++counts[step];
          squares[step] += distance * (values.floatAt(step) - means[step]);
        }
      }
    }

    @Override
    public AccumulatorState state() {
      return new AccumulatorState.Moments(counts, means, squares);
    }

    /** The pairwise update of Chan, Golub and LeVeque (1979). */
    @Override
    public void merge(AccumulatorState later) {
      AccumulatorState.Moments more = (AccumulatorState.Moments) later;
      for (int step = 0; step < counts.length; step++) {
        int count = more.counts()[step];
        if (counts[step] == 0) {
          means[step] = more.means()[step];
          squares[step] = more.squares()[step];
        } else if (count > 0) {
          double distance = more.means()[step] - means[step];
          double share = (double) count / (counts[step] + count);
          means[step] += distance * share;
          squares[step] += more.squares()[step] + distance * distance * share * counts[step];
        }
        counts[step] += count;
      }
    }

    @Override
    public StepValues values() {
      StepValues values = new StepValues(counts.length);
      for (int step = 0; step < counts.length; step++) {
        if (counts[step] > 0) {
          double variance = squares[step] / counts[step];
          values.set(step, isStddev ? Math.sqrt(variance) : variance);
        }
      }
      return values;
    }
  }

  /** A quantile whose parameter may differ per step. Buffers all series. */
  static final class Quantile implements StepAccumulator {

    private final List<StepValues> members = new ArrayList<>();
    private final double[] quantiles;
    private final EvaluationBudget budget;
    private final Runnable ignoreHistogram;

    Quantile(double[] quantiles, EvaluationBudget budget, Runnable ignoreHistogram) {
      this.quantiles = quantiles;
      this.budget = budget;
      this.ignoreHistogram = ignoreHistogram;
    }

    @Override
    public void add(SeriesValues series) {
      noteHistograms(series, ignoreHistogram);
      budget.reserve(series.values().sizeBytes());
      members.add(series.values());
    }

    @Override
    public StepValues values() {
      StepValues values = new StepValues(quantiles.length);
      double[] numbers = new double[members.size()];
      for (int step = 0; step < quantiles.length; step++) {
        budget.checkTime();
        int count = 0;
        for (StepValues member : members) {
          if (member.isFloat(step)) {
            numbers[count++] = member.floatAt(step);
          }
        }
        if (count > 0) {
          values.set(step, Quantiles.of(quantiles[step], Arrays.copyOf(numbers, count)));
        }
      }
      return values;
    }
  }

  private static void noteHistograms(SeriesValues series, Runnable ignoreHistogram) {
    if (series.values().hasHistograms()) {
      ignoreHistogram.run();
    }
  }
}
