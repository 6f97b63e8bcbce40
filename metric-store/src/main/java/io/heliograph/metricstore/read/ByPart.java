package io.heliograph.metricstore.read;

import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.series.SeriesParts;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Maps series to a value of one of their parts, which is computed once per part. It remembers the
 * values of one index at a time. Confined to one thread.
 */
final class ByPart<T> {

  private final PartKind kind;
  private final Function<byte[], T> ofPart;
  private final Map<Integer, T> byOrdinal = new HashMap<>();
  private @Nullable SeriesIndex current;

  ByPart(PartKind kind, Function<byte[], T> ofPart) {
    this.kind = kind;
    this.ofPart = ofPart;
  }

  static <T> ByPart<T> ofMetricName(Function<String, T> ofName) {
    return new ByPart<>(PartKind.METRIC, part -> ofName.apply(SeriesParts.metric(part).name()));
  }

  T of(SeriesIndex index, int series) {
    if (!index.equals(current)) {
      byOrdinal.clear();
      current = index;
    }
    return byOrdinal.computeIfAbsent(
        index.ordinal(kind, series), ordinal -> ofPart.apply(index.part(kind, ordinal)));
  }
}
