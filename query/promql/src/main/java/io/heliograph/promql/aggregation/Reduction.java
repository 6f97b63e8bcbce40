package io.heliograph.promql.aggregation;

import com.google.common.primitives.Doubles;
import io.heliograph.promql.evaluation.Notes;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.promql.series.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A group that becomes one series with the labels that its members share. Confined to one thread.
 */
final class Reduction implements Group {

  /** Takes the value of a series at a step where it has one. */
  interface Input {
    void add(Labels ofSeries, StepValues values, int step);
  }

  /** Sets the group's value at a step, if it has one. */
  interface Output {
    void set(StepValues values, int step);
  }

  private final Labels labels;
  private final int steps;
  private final Input input;
  private final Output output;
  private boolean losesName;

  private Reduction(Labels labels, int steps, Input input, Output output) {
    this.labels = labels;
    this.steps = steps;
    this.input = input;
    this.output = output;
  }

  static Reduction sum(Labels labels, int steps, boolean isAverage, Notes notes) {
    Sum sum = new Sum(steps, isAverage, notes);
    return new Reduction(labels, steps, sum::add, sum::set);
  }

  /** The number of values, or 1 if there is any. */
  static Reduction count(Labels labels, int steps, boolean isOne) {
    int[] counts = new int[steps];
    Output output =
        (values, step) -> {
          if (counts[step] > 0) {
            values.set(step, isOne ? 1 : counts[step]);
          }
        };
    return new Reduction(labels, steps, (_, _, step) -> counts[step]++, output);
  }

  /** The greatest number, or the least one with a negative sign. */
  static Reduction extreme(Labels labels, int steps, int sign, Runnable ignoreHistogram) {
    StepValues best = new StepValues(steps);
    Input input =
        (_, values, step) -> {
          double known = best.floatAt(step);
          if (values.isHistogram(step)) {
            ignoreHistogram.run();
          } else if (Double.isNaN(known) || values.floatAt(step) * sign > known * sign) {
            best.set(step, values.floatAt(step));
          }
        };
    return new Reduction(labels, steps, input, (values, step) -> values.take(step, best));
  }

  /** The variance, by Welford's method, or its root. */
  static Reduction variance(Labels labels, int steps, boolean isRoot, Runnable ignoreHistogram) {
    int[] counts = new int[steps];
    double[] means = new double[steps];
    double[] squares = new double[steps];
    Input input =
        (_, values, step) -> {
          if (values.isHistogram(step)) {
            ignoreHistogram.run();
            return;
          }
          double distance = values.floatAt(step) - means[step];
          means[step] += distance / ++counts[step];
          squares[step] += distance * (values.floatAt(step) - means[step]);
        };
    Output output =
        (values, step) -> {
          if (counts[step] > 0) {
            double variance = squares[step] / counts[step];
            values.set(step, isRoot ? Math.sqrt(variance) : variance);
          }
        };
    return new Reduction(labels, steps, input, output);
  }

  /** A quantile, which may be another one at each step. */
  static Reduction quantile(Labels labels, double[] shares, Runnable ignoreHistogram) {
    List<List<Double>> numbers =
        Stream.<List<Double>>generate(ArrayList::new).limit(shares.length).toList();
    Input input =
        (_, values, step) -> {
          if (values.isHistogram(step)) {
            ignoreHistogram.run();
          } else {
            numbers.get(step).add(values.floatAt(step));
          }
        };
    Output output =
        (values, step) -> {
          if (!numbers.get(step).isEmpty()) {
            values.set(step, Quantiles.of(shares[step], Doubles.toArray(numbers.get(step))));
          }
        };
    return new Reduction(labels, shares.length, input, output);
  }

  @Override
  public void add(SeriesValues series) {
    losesName |= series.losesName();
    StepValues values = series.values();
    for (int step = 0; step < steps; step++) {
      if (values.isPresent(step)) {
        input.add(series.labels(), values, step);
      }
    }
  }

  @Override
  public void give(Consumer<SeriesValues> sink) {
    new SeriesValues(labels, losesName, values()).giveTo(sink);
  }

  StepValues values() {
    StepValues values = new StepValues(steps);
    for (int step = 0; step < steps; step++) {
      output.set(values, step);
    }
    return values;
  }
}
