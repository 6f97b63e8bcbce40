package io.heliograph.metricstore;

import com.google.common.collect.Comparators;
import io.heliograph.metricstore.CardinalityReport.AttributeEntry;
import io.heliograph.metricstore.CardinalityReport.KeyEntry;
import io.heliograph.metricstore.CardinalityReport.MetricEntry;
import io.heliograph.metricstore.index.AttributeCounts;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.read.ReadStatistics;
import io.heliograph.metricstore.series.Metric;
import io.heliograph.metricstore.series.OtlpBytes;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.storage.attribute.Level;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The complete counts behind a {@link CardinalityReport}, which describes the components. They must
 * not be modified.
 *
 * @param metrics series counts by metric part
 */
public record CardinalityCounts(
    long seriesCount,
    long chunkCount,
    long leastTimeUnixNanos,
    long greatestTimeUnixNanos,
    Map<OtlpBytes, Long> metrics,
    AttributeCounts attributes,
    List<LimitedMetric> limitedMetrics,
    ReadStatistics statistics) {

  private static final Comparator<KeyEntry> BY_KEY =
      Comparator.comparing(KeyEntry::level).thenComparing(KeyEntry::key);
  private static final Comparator<KeyEntry> MAX_VALUES_FIRST =
      Comparator.comparingLong((KeyEntry entry) -> -entry.valueCount()).thenComparing(BY_KEY);
  private static final Comparator<KeyEntry> KEYS_BY_SERIES =
      Comparator.comparingLong((KeyEntry entry) -> -entry.seriesCount()).thenComparing(BY_KEY);
  private static final Comparator<MetricEntry> MAX_SERIES_FIRST =
      Comparator.comparingLong((MetricEntry entry) -> -entry.seriesCount())
          .thenComparing(MetricEntry::metric, Metric.ORDER);

  /** Adds the counts of disjoint sets of series. */
  public static CardinalityCounts merge(List<CardinalityCounts> shards) {
    Map<OtlpBytes, Long> metrics = new HashMap<>();
    AttributeCounts attributes = new AttributeCounts();
    for (CardinalityCounts shard : shards) {
      shard.metrics.forEach((metric, series) -> metrics.merge(metric, series, Long::sum));
      attributes.add(shard.attributes);
    }
    return new CardinalityCounts(
        shards.stream().mapToLong(CardinalityCounts::seriesCount).sum(),
        shards.stream().mapToLong(CardinalityCounts::chunkCount).sum(),
        shards.stream().mapToLong(CardinalityCounts::leastTimeUnixNanos).min().orElse(0),
        shards.stream().mapToLong(CardinalityCounts::greatestTimeUnixNanos).max().orElse(0),
        metrics,
        attributes,
        LimitedMetric.sum(shards.stream().flatMap(shard -> shard.limitedMetrics.stream())),
        ReadStatistics.merge(shards.stream().map(CardinalityCounts::statistics).toList()));
  }

  /**
   * @param limit maximum number of entries per list
   */
  public CardinalityReport report(int limit) {
    List<KeyEntry> keys = attributes.keys().stream().map(CardinalityCounts::entry).toList();
    return new CardinalityReport(
        seriesCount,
        chunkCount,
        attributes.size(),
        chunkCount == 0 ? 0 : leastTimeUnixNanos,
        chunkCount == 0 ? 0 : greatestTimeUnixNanos,
        metrics.entrySet().stream()
            .map(CardinalityCounts::entry)
            .collect(Comparators.least(limit, MAX_SERIES_FIRST)),
        keys.stream().collect(Comparators.least(limit, MAX_VALUES_FIRST)),
        keys.stream().collect(Comparators.least(limit, KEYS_BY_SERIES)),
        attributes.greatest(limit).stream().map(CardinalityCounts::entry).toList(),
        limitedMetrics.subList(0, Math.min(limit, limitedMetrics.size())),
        statistics);
  }

  private static MetricEntry entry(Map.Entry<OtlpBytes, Long> metric) {
    return new MetricEntry(SeriesParts.metric(metric.getKey().array()), metric.getValue());
  }

  private static KeyEntry entry(AttributeCounts.OfKey key) {
    return new KeyEntry(
        level(key.key().kind()), key.key().name(), key.values(), key.valueBytes(), key.series());
  }

  private static AttributeEntry entry(AttributeCounts.OfAttribute attribute) {
    return new AttributeEntry(
        level(attribute.key().kind()),
        attribute.key().name(),
        new OtlpBytes(attribute.anyValue()),
        attribute.series());
  }

  private static Level level(PartKind kind) {
    return switch (kind) {
      case RESOURCE -> Level.RESOURCE;
      case SCOPE -> Level.SCOPE;
      case ATTRIBUTES -> Level.ITEM;
      case METRIC ->
          throw new IllegalArgumentException(
              "cardinality is not available for metric-level attributes");
    };
  }
}
