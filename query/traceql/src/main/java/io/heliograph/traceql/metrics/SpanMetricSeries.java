package io.heliograph.traceql.metrics;

import io.heliograph.storage.estimate.EstimatedValue;
import io.heliograph.traceql.evaluation.Label;
import io.heliograph.traceql.syntax.FieldValue;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;
import java.util.function.IntFunction;

/**
 * A time series. Its values must not be modified.
 *
 * @param labels the grouping values; {@link FieldValue.Nil} if the spans lack a field
 * @param values one per step; NaN if the step has no value
 * @param exemplars sorted by time
 * @param valueCounts for a quantile, the number of values in each step; otherwise empty
 * @param bounds present if any step is estimated
 */
@SuppressWarnings("ArrayRecordComponent")
public record SpanMetricSeries(
    List<Label> labels,
    double[] values,
    List<Exemplar> exemplars,
    long[] valueCounts,
    Bounds bounds) {

  /** The label of a quantile. */
  static final String QUANTILE = "p";

  private static final long[] NO_COUNTS = {};

  public SpanMetricSeries {
    labels = List.copyOf(labels);
    exemplars = List.copyOf(exemplars);
  }

  public SpanMetricSeries(List<Label> labels, double[] values, List<Exemplar> exemplars) {
    this(labels, values, exemplars, NO_COUNTS);
  }

  public SpanMetricSeries(
      List<Label> labels, double[] values, List<Exemplar> exemplars, long[] valueCounts) {
    this(labels, values, exemplars, valueCounts, Bounds.NONE);
  }

  /** A series of estimates. */
  static SpanMetricSeries of(
      List<Label> labels,
      int stepCount,
      IntFunction<EstimatedValue> atStep,
      List<Exemplar> exemplars) {
    double[] values = new double[stepCount];
    Bounds bounds = new Bounds(new double[stepCount], new double[stepCount]);
    for (int step = 0; step < stepCount; step++) {
      EstimatedValue value = atStep.apply(step);
      values[step] = value.value();
      bounds.lower()[step] = value.lower();
      bounds.upper()[step] = value.upper();
    }
    return new SpanMetricSeries(labels, values, exemplars, NO_COUNTS, bounds);
  }

  /** The value of a step with its bounds, which equal an exact value. */
  EstimatedValue at(int step) {
    return bounds.isPresent()
        ? new EstimatedValue(values[step], bounds.lower()[step], bounds.upper()[step])
        : EstimatedValue.exact(values[step]);
  }

  /** The quantile that the labels name, if any. */
  public Optional<Quantile> quantile() {
    return labels.stream()
        .filter(label -> label.name().equals(QUANTILE) && label.value() instanceof FieldValue.Real)
        .map(label -> new Quantile(label.value().toDouble()))
        .findFirst();
  }

  SpanMetricSeries withValues(double[] others) {
    return new SpanMetricSeries(labels, others, exemplars, valueCounts, bounds);
  }

  SpanMetricSeries withExemplars(List<Exemplar> others) {
    return new SpanMetricSeries(labels, values, others, valueCounts, bounds);
  }

  SpanMetricSeries withValueCounts(long[] others) {
    return new SpanMetricSeries(labels, values, exemplars, others, bounds);
  }

  /** Replaces the bounds, if the operands of a calculation have any. */
  SpanMetricSeries withBounds(boolean isEstimated, IntFunction<EstimatedValue> atStep) {
    return isEstimated
        ? of(labels, values.length, atStep, exemplars).withValueCounts(valueCounts)
        : this;
  }

  /** Applies a function to the values and the exemplars, and drops the bounds. */
  SpanMetricSeries map(DoubleUnaryOperator change) {
    return new SpanMetricSeries(
        labels,
        Arrays.stream(values).map(change).toArray(),
        exemplars.stream()
            .map(exemplar -> exemplar.with(change.applyAsDouble(exemplar.value())))
            .filter(exemplar -> !Double.isNaN(exemplar.value()))
            .toList(),
        valueCounts);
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
