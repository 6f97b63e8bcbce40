package io.heliograph.metricstore.read;

import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.series.SeriesParts;
import java.util.IdentityHashMap;
import java.util.function.Function;

/**
 * Maps series to a value of their metric's name, which is computed once per metric and index.
 * Confined to one thread.
 */
final class ByMetricName<T> {

  private final IdentityHashMap<byte[], T> values = new IdentityHashMap<>();
  private final Function<byte[], T> ofPart;

  ByMetricName(Function<String, T> ofName) {
    this.ofPart = part -> ofName.apply(SeriesParts.metric(part).name());
  }

  T of(SeriesIndex index, int series) {
    return values.computeIfAbsent(SelectedSeries.part(index, PartKind.METRIC, series), ofPart);
  }
}
