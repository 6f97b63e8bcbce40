package io.heliograph.metricstore.read;

import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.index.SeriesSelector;
import io.heliograph.storage.budget.SearchBudget;
import java.util.function.IntConsumer;

/**
 * A selector whose matches in each index are cached.
 *
 * @param key equal only for selectors that match the same series
 */
public record KeyedSelector(Object key, SeriesSelector selector) implements SeriesSelector {

  @Override
  public void forEach(SeriesIndex index, SearchBudget budget, IntConsumer visitor) {
    selector.forEach(index, budget, visitor);
  }
}
