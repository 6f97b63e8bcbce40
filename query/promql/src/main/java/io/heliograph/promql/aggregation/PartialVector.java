package io.heliograph.promql.aggregation;

import io.heliograph.promql.evaluation.QueryContext;
import io.heliograph.promql.evaluation.SeriesSink;
import io.heliograph.promql.evaluation.SeriesValues;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The result of an expression over the series of one shard.
 *
 * @param groups the groups of an aggregation that reduces series to one
 * @param series the result series of any other expression
 */
public record PartialVector(List<PartialGroup> groups, List<SeriesValues> series) {

  /** The series that an evaluation passes to its sink, which are charged to the budget. */
  public static PartialVector collect(QueryContext context, Consumer<SeriesSink> evaluation) {
    List<SeriesValues> series = new ArrayList<>();
    evaluation.accept(one -> {
      context.reserve(one.labels(), one.values().sizeBytes());
      series.add(one);
    });
    return new PartialVector(List.of(), series);
  }
}
