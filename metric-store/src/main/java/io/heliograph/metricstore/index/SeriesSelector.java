package io.heliograph.metricstore.index;

import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import java.util.function.IntConsumer;

/** Finds series in any index. Confined to one thread. */
@FunctionalInterface
public interface SeriesSelector {

  /**
   * Visits exactly the defined series that match, in ascending order of number. The caller checks
   * time ranges, deletions and shard ownership. The index must not change during the call.
   *
   * @param budget is charged with working memory for the duration of the call
   */
  void forEach(SeriesIndex index, SearchBudget budget, IntConsumer visitor);

  /** As {@link #forEach}, for the series from a number on, which are expected to be few. */
  default void forEachFrom(int first, SeriesIndex index, SearchBudget budget, IntConsumer visitor) {
    forEach(
        index,
        budget,
        series -> {
          if (series >= first) {
            visitor.accept(series);
          }
        });
  }

  /** Selects the series that match a filter. */
  static SeriesSelector of(Filter filter) {
    return (index, _, visitor) -> SeriesFilter.of(filter, index).forEach(visitor);
  }
}
