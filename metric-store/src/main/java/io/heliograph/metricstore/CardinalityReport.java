package io.heliograph.metricstore;

import io.heliograph.metricstore.read.ReadStatistics;
import io.heliograph.metricstore.series.Metric;
import io.heliograph.metricstore.series.OtlpBytes;
import io.heliograph.storage.attribute.Level;
import java.util.List;

/**
 * A tenant's series count in a time range, broken down by metric and attribute. It is computed from
 * the indexes only: a series counts if the time range of its points in a block overlaps, and counts
 * once even if it is in several blocks.
 *
 * <p>Lists are sorted by descending count, then by name, and truncated to the requested limit.
 *
 * @param seriesCount number of distinct series
 * @param chunkCount sum of the series counts of all blocks and the head
 * @param attributeCount number of distinct attributes (level, key and value)
 * @param leastTimeUnixNanos time of the oldest point of these series; 0 if there is none
 * @param greatestTimeUnixNanos time of the newest point of these series; 0 if there is none
 * @param metrics metrics by series count
 * @param keysByValues attribute keys by number of distinct values
 * @param keysBySeries attribute keys by series count
 * @param attributes attributes by series count
 * @param limitedMetrics metrics that exceeded a series limit since startup, by affected points;
 *     independent of the time range
 */
public record CardinalityReport(
    long seriesCount,
    long chunkCount,
    long attributeCount,
    long leastTimeUnixNanos,
    long greatestTimeUnixNanos,
    List<MetricEntry> metrics,
    List<KeyEntry> keysByValues,
    List<KeyEntry> keysBySeries,
    List<AttributeEntry> attributes,
    List<LimitedMetric> limitedMetrics,
    ReadStatistics statistics) {

  public CardinalityReport {
    metrics = List.copyOf(metrics);
    keysByValues = List.copyOf(keysByValues);
    keysBySeries = List.copyOf(keysBySeries);
    attributes = List.copyOf(attributes);
    limitedMetrics = List.copyOf(limitedMetrics);
  }

  /** A metric, over all resources and scopes. */
  public record MetricEntry(Metric metric, long seriesCount) {}

  /**
   * An attribute key.
   *
   * @param level RESOURCE, SCOPE or ITEM (the data point)
   * @param valueCount number of distinct values
   * @param valueBytes total size of the distinct values
   * @param seriesCount number of series with this key
   */
  public record KeyEntry(
      Level level, String key, long valueCount, long valueBytes, long seriesCount) {}

  /**
   * An attribute with its value.
   *
   * @param level RESOURCE, SCOPE or ITEM (the data point)
   * @param value OTLP bytes of the AnyValue
   * @param seriesCount number of series with this key and value
   */
  public record AttributeEntry(Level level, String key, OtlpBytes value, long seriesCount) {}
}
