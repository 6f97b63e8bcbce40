package io.heliograph.promql.evaluation;

import io.heliograph.promql.series.Labels;
import io.heliograph.promql.syntax.LabelMatcher;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A series in the result of an expression.
 *
 * @param losesName whether the metric name is to be dropped. Removal is delayed until the whole
 *     expression is evaluated, so that label operations can still use the name
 */
public record SeriesValues(Labels labels, boolean losesName, StepValues values) {

  /** The labels that describe the metric, not the thing measured. */
  public static final Set<String> METRIC_LABELS =
      Set.of(LabelMatcher.METRIC_NAME, "__type__", "__unit__");

  public SeriesValues with(StepValues other) {
    return new SeriesValues(labels, losesName, other);
  }

  /** Returns the series with computed values, and marks its metric name to be dropped. */
  public SeriesValues calculated(StepValues other) {
    return new SeriesValues(labels, true, other);
  }

  /** The series as it appears in the result, with the metric name dropped if required. */
  public SeriesValues named() {
    return losesName ? new SeriesValues(labels.without(METRIC_LABELS), false, values) : this;
  }

  /** Passes the series to a sink, unless it has no value at any step. */
  public void emitTo(Consumer<SeriesValues> sink) {
    if (values.hasAny()) {
      sink.accept(this);
    }
  }
}
