package io.heliograph.metricstore;

import io.heliograph.metricstore.read.ReadStatistics;
import io.heliograph.metricstore.series.Metric;
import java.util.List;

/** Metrics, sorted by name, unit, type, temporality, monotonicity and description. */
public record MetricList(List<Entry> metrics, ReadStatistics statistics) {

  public MetricList {
    metrics = List.copyOf(metrics);
  }

  /**
   * One metric, over all resources and scopes.
   *
   * @param seriesCount number of series with a block or head entry that overlaps the range
   * @param lastTimeUnixNanos time of the newest point in these entries
   */
  public record Entry(Metric metric, long seriesCount, long lastTimeUnixNanos) {}
}
