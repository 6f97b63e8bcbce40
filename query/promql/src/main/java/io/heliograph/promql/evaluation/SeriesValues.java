package io.heliograph.promql.evaluation;

import io.heliograph.promql.series.Labels;
import io.heliograph.promql.syntax.LabelMatcher;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A series that an expression gives.
 *
 * @param losesName whether the values are something else than the metric's: its name stays until
 *     the whole expression is evaluated, so that labels can still be chosen by it
 */
public record SeriesValues(Labels labels, boolean losesName, StepValues values) {

  /** The labels that describe the metric, not the thing measured. */
  public static final Set<String> METRIC_LABELS =
      Set.of(LabelMatcher.METRIC_NAME, "__type__", "__unit__");

  public SeriesValues with(StepValues other) {
    return new SeriesValues(labels, losesName, other);
  }

  /** Other values that are not the metric's any more. */
  public SeriesValues calculated(StepValues other) {
    return new SeriesValues(labels, true, other);
  }

  /** The series as the query's answer has it. */
  public SeriesValues named() {
    return losesName ? new SeriesValues(labels.without(METRIC_LABELS), false, values) : this;
  }

  /** Gives the series to a sink, unless it has no value at any step. */
  public void giveTo(Consumer<SeriesValues> sink) {
    if (values.hasAny()) {
      sink.accept(this);
    }
  }
}
