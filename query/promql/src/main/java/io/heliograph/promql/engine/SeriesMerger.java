package io.heliograph.promql.engine;

import io.heliograph.promql.evaluation.EvaluationException;
import io.heliograph.promql.evaluation.QueryContext;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.promql.series.Labels;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Merges series with equal labels. They must not have values at the same step. Confined to one
 * thread.
 */
final class SeriesMerger {

  static final String SAME_LABELS = "vector cannot contain metrics with the same labelset";

  private final QueryContext context;
  private final String conflict;
  private final Map<Labels, SeriesValues> merged = new LinkedHashMap<>();

  SeriesMerger(QueryContext context) {
    this(context, SAME_LABELS);
  }

  /**
   * @param conflict the error message for two series with a value at the same step
   */
  SeriesMerger(QueryContext context, String conflict) {
    this.context = context;
    this.conflict = conflict;
  }

  void add(SeriesValues series) {
    merged.merge(series.labels(), context.kept(series), this::merge);
  }

  private SeriesValues merge(SeriesValues first, SeriesValues second) {
    StepValues values = new StepValues(first.values().steps());
    for (int step = 0; step < values.steps(); step++) {
      boolean isInFirst = first.values().isPresent(step);
      if (isInFirst && second.values().isPresent(step)) {
        throw new EvaluationException(conflict);
      }
      values.take(step, (isInFirst ? first : second).values());
    }
    return new SeriesValues(first.labels(), first.losesName() || second.losesName(), values);
  }

  /** Emits the series in the order in which their labels were first added. */
  void give(Consumer<SeriesValues> sink) {
    merged.values().forEach(sink);
  }
}
