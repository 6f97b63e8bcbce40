package io.heliograph.promql.engine;

import io.heliograph.promql.evaluation.EvaluationSteps;
import java.util.Arrays;
import java.util.List;
import java.util.function.DoubleBinaryOperator;

/** A call of a function that returns a scalar. Confined to one thread. */
record ScalarCall(Invocation call) {

  double[] evaluate() {
    EvaluationSteps querySteps = call.context().query().steps();
    return switch (call.name()) {
      case "time" -> call.steps().seconds();
      case "pi" -> constant(Math.PI);
      case "start" -> constant(querySteps.start() / 1e3);
      case "end" -> constant(querySteps.end() / 1e3);
      case "range" -> constant((querySteps.end() - querySteps.start()) / 1e3);
      case "step" -> constant(querySteps.isInstant() ? 0 : querySteps.interval() / 1e3);
      case "max_of" -> combined(Math::max);
      case "min_of" -> combined(Math::min);
      case "scalar" -> singleSeriesValues();
      default -> throw new IllegalStateException("unknown scalar function: " + call.name());
    };
  }

  private double[] constant(double value) {
    double[] values = new double[call.steps().count()];
    Arrays.fill(values, value);
    return values;
  }

  private double[] combined(DoubleBinaryOperator operator) {
    List<double[]> sides = call.scalars();
    double[] values = sides.getFirst();
    Arrays.setAll(values, step -> operator.applyAsDouble(values[step], sides.getLast()[step]));
    return values;
  }

  /** The float value at steps where exactly one series has one; NaN at other steps. */
  private double[] singleSeriesValues() {
    double[] values = constant(Double.NaN);
    int[] counts = new int[call.steps().count()];
    call.series(series -> {
      for (int step = 0; step < counts.length; step++) {
        if (series.values().isFloat(step)) {
          boolean isFirst = counts[step]++ == 0;
          values[step] = isFirst ? series.values().floatAt(step) : Double.NaN;
        }
      }
    });
    return values;
  }
}
