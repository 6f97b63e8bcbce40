package io.heliograph.traceql.metrics;

import io.heliograph.traceql.evaluation.Label;
import java.util.Arrays;
import java.util.List;
import java.util.function.DoubleUnaryOperator;

/**
 * Values over time. Its values are to be read only.
 *
 * @param labels what the spans have in common, {@link io.heliograph.traceql.syntax.FieldValue.Nil}
 *     where they lack a field
 * @param values one a step; NaN where there is none
 * @param exemplars by time
 */
@SuppressWarnings("ArrayRecordComponent")
public record Series(List<Label> labels, double[] values, List<Exemplar> exemplars) {

  public Series {
    labels = List.copyOf(labels);
    exemplars = List.copyOf(exemplars);
  }

  /** The series with other values; exemplars change with them. */
  Series map(DoubleUnaryOperator change) {
    return new Series(
        labels,
        Arrays.stream(values).map(change).toArray(),
        exemplars.stream()
            .map(exemplar -> exemplar.with(change.applyAsDouble(exemplar.value())))
            .filter(exemplar -> !Double.isNaN(exemplar.value()))
            .toList());
  }

  boolean hasValues() {
    for (double value : values) {
      if (!Double.isNaN(value)) {
        return true;
      }
    }
    return false;
  }
}
