package io.heliograph.metricstore.read;

import com.google.common.collect.Maps;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.index.SeriesSelector;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.storage.budget.Reservation;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;

/** Counts and lists series from the indexes alone, without building a {@link Selection}. */
public final class IndexScans {

  /** The memory of an origin in a map. */
  private static final long ORIGIN_BYTES = 112;

  private IndexScans() {}

  /** Visits the distinct origins (metric, resource, scope) of the matching series, per source. */
  static void forEachOrigin(
      ReadSession session, SeriesSelector selector, Consumer<SeriesParts> visitor) {
    session.forEachSource(source -> {
      try (SearchBudget memory = session.budget().branch()) {
        int[] rows = SelectedRows.find(session, source, selector, memory);
        origins(source, rows, new Reservation(memory)).forEach(visitor);
      }
    });
  }

  private static Collection<SeriesParts> origins(
      ReadSource source, int[] rows, Reservation memory) {
    Map<SeriesOrigin, SeriesParts> origins = new LinkedHashMap<>();
    ByPart<byte[]> metrics = new ByPart<>(PartKind.METRIC, part -> part);
    ByPart<byte[]> resources = new ByPart<>(PartKind.RESOURCE, part -> part);
    ByPart<byte[]> scopes = new ByPart<>(PartKind.SCOPE, part -> part);
    byte[] noAttributes = new byte[0];
    source.inSlices(
        rows.length,
        (index, from, to) -> {
          for (int i = from; i < to; i++) {
            int row = rows[i];
            origins.computeIfAbsent(
                SeriesOrigin.of(index, row),
                _ ->
                    new SeriesParts(
                        metrics.of(index, row),
                        resources.of(index, row),
                        scopes.of(index, row),
                        noAttributes));
          }
          memory.growTo(ORIGIN_BYTES * origins.size());
        });
    return origins.values();
  }

  /** The number of series that match. */
  static int count(ReadSession session, SeriesSelector selector) {
    int[] count = {0};
    forEachDistinct(session, selector, (_, _) -> count[0]++);
    return count[0];
  }

  /** The number of series that match, by the name of their metric. */
  public static Map<String, Long> countByMetric(ReadSession session, Filter filter) {
    Map<String, long[]> counts = new HashMap<>();
    ByPart<long[]> ofSeries =
        ByPart.ofMetricName(name -> counts.computeIfAbsent(name, _ -> new long[1]));
    forEachDistinct(
        session, SeriesSelector.of(filter), (index, row) -> ofSeries.of(index, row)[0]++);
    return Map.copyOf(Maps.transformValues(counts, count -> count[0]));
  }

  private static void forEachDistinct(
      ReadSession session, SeriesSelector selector, ObjIntConsumer<SeriesIndex> visitor) {
    DistinctSeries distinct = new DistinctSeries(session.budget());
    session.forEachSource(source -> {
      boolean areUnique = session.hasUniqueSeries();
      try (SearchBudget memory = session.budget().branch()) {
        int[] rows = SelectedRows.find(session, source, selector, memory);
        source.inSlices(
            rows.length,
            (index, from, to) -> {
              for (int i = from; i < to; i++) {
                if (areUnique || distinct.add(index, rows[i])) {
                  visitor.accept(index, rows[i]);
                }
              }
            });
      }
    });
    distinct.release();
  }
}
