package io.heliograph.metricstore;

import io.heliograph.metricstore.index.AttributeCounts;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.index.SeriesTotals;
import io.heliograph.metricstore.read.ReadSession;
import io.heliograph.metricstore.read.ReadSource;
import io.heliograph.metricstore.series.OtlpBytes;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Counts series by metric and by attribute. Confined to the query thread. */
final class CardinalityReader {

  private final ReadSession session;
  private final SearchBudget budget;
  private final PartCounts counts;
  private final Map<OtlpBytes, Long> metrics = new HashMap<>();
  private final AttributeCounts attributes = new AttributeCounts();
  private long chunks;
  private long minTime = Long.MAX_VALUE;
  private long maxTime = Long.MIN_VALUE;

  CardinalityReader(ReadSession session, SearchBudget budget) {
    this.session = session;
    this.budget = budget;
    counts = new PartCounts(session, Filter.ALL, PartKind.all());
  }

  CardinalityCounts read(List<LimitedMetric> limited) {
    session.untilBudgetEnds(() -> session.forEachSource(this::add));
    return new CardinalityCounts(
        metrics.values().stream().mapToLong(Long::longValue).sum(),
        chunks,
        minTime,
        maxTime,
        metrics,
        attributes,
        limited,
        session.statistics());
  }

  private void add(ReadSource source) {
    long before = attributes.sizeBytes();
    counts.count(
        source,
        (_, series) -> add(source, series),
        (index, seriesOfPart) -> {
          addMetrics(index, seriesOfPart.get(PartKind.METRIC.index()));
          attributes.add(index, seriesOfPart);
        });
    budget.reserve(attributes.sizeBytes() - before);
  }

  private void add(ReadSource source, int series) {
    chunks++;
    minTime = Math.min(minTime, source.firstTime(series));
    maxTime = Math.max(maxTime, source.lastTime(series));
  }

  private void addMetrics(SeriesIndex index, SeriesTotals seriesOfMetric) {
    for (int metric = 0; metric < index.partCount(PartKind.METRIC); metric++) {
      if (seriesOfMetric.of(metric) > 0) {
        OtlpBytes part = new OtlpBytes(index.part(PartKind.METRIC, metric));
        metrics.merge(part, (long) seriesOfMetric.of(metric), Long::sum);
      }
    }
  }
}
