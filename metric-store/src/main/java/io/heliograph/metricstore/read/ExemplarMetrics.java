package io.heliograph.metricstore.read;

import io.heliograph.metricstore.block.PointScan;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.storage.filter.Filter;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Finds the metrics that have exemplars, from the indexes. Confined to the query thread. */
final class ExemplarMetrics implements ReadSource.Places {

  private final Set<String> found = new HashSet<>();
  private String current = "";

  /** The names of the metrics with exemplars in the session's series. */
  static Set<String> of(ReadSession session) {
    ExemplarMetrics metrics = new ExemplarMetrics();
    session.untilBudgetEnds(() -> session.forEachSource(metrics::add));
    return metrics.found;
  }

  private void add(ReadSource source) {
    ByPart<String> names = ByPart.ofMetricName(name -> name);
    Map<Integer, String> metrics = new LinkedHashMap<>();
    source.forEachSeries(
        Filter.ALL, (index, series) -> metrics.put(series, names.of(index, series)));
    metrics.forEach((series, name) -> {
      current = name;
      source.places(series, this);
    });
  }

  @Override
  public void stored(PointScan block, int row) {
    if (block.hasExemplars(row)) {
      found.add(current);
    }
  }

  @Override
  public void inMemory(SeriesPoints points) {
    if (points.hasExemplars()) {
      found.add(current);
    }
  }
}
