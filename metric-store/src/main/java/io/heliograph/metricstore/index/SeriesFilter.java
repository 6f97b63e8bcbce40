package io.heliograph.metricstore.index;

import io.heliograph.storage.filter.Filter;
import java.util.function.IntConsumer;

/**
 * A filter compiled for one index. It can test only series whose parts were in the index at compile
 * time. Immutable; as thread-safe as the index.
 */
public final class SeriesFilter {

  private final SeriesIndex index;
  private final SeriesCondition condition;

  private SeriesFilter(SeriesIndex index, SeriesCondition condition) {
    this.index = index;
    this.condition = condition;
  }

  /**
   * Compiles a filter against an index.
   *
   * @throws IllegalArgumentException if a regular expression is invalid
   */
  public static SeriesFilter of(Filter filter, SeriesIndex index) {
    return new SeriesFilter(index, new FilterCompiler(index).compile(filter));
  }

  /** Whether a series, which must be defined, matches. */
  public boolean matches(int series) {
    return condition.matches(
        index.ordinal(PartKind.METRIC, series),
        index.ordinal(PartKind.RESOURCE, series),
        index.ordinal(PartKind.SCOPE, series),
        index.ordinal(PartKind.ATTRIBUTES, series));
  }

  /** Visits the matching series in ascending order of number. */
  public void forEach(IntConsumer visitor) {
    new CandidateSeries(index, condition)
        .forEach(series -> {
          if (matches(series)) {
            visitor.accept(series);
          }
        });
  }
}
