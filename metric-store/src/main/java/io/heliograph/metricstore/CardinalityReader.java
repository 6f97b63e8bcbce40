package io.heliograph.metricstore;

import io.heliograph.metricstore.index.AttributeCounts;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.read.DistinctSeries;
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
  private final DistinctSeries distinct;
  private final Map<OtlpBytes, Long> metrics = new HashMap<>();
  private final AttributeCounts attributes = new AttributeCounts();
  private long chunks;
  private long minTime = Long.MAX_VALUE;
  private long maxTime = Long.MIN_VALUE;

  CardinalityReader(ReadSession session, SearchBudget budget) {
    this.session = session;
    this.budget = budget;
    distinct = new DistinctSeries(budget);
  }

  CardinalityCounts read(List<LimitedMetric> limited) {
    session.untilBudgetEnds(() -> session.forEachSource(this::add));
    return new CardinalityCounts(
        distinct.count(),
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
    source.withIndex(index -> {
      int[][] seriesOfPart = new int[PartKind.COUNT][];
      for (PartKind kind : PartKind.all()) {
        budget.reserve((long) Integer.BYTES * index.partCount(kind));
        seriesOfPart[kind.index()] = new int[index.partCount(kind)];
      }
      source.forEachSeries(Filter.ALL, index, series -> add(source, index, series, seriesOfPart));
      addMetrics(index, seriesOfPart[PartKind.METRIC.index()]);
      attributes.add(index, seriesOfPart);
    });
    budget.reserve(attributes.sizeBytes() - before);
  }

  private void add(ReadSource source, SeriesIndex index, int series, int[][] seriesOfPart) {
    chunks++;
    minTime = Math.min(minTime, source.firstTime(series));
    maxTime = Math.max(maxTime, source.lastTime(series));
    if (distinct.add(index, series)) {
      for (PartKind kind : PartKind.all()) {
        seriesOfPart[kind.index()][index.ordinal(kind, series)]++;
      }
    }
  }

  private void addMetrics(SeriesIndex index, int[] seriesOfMetric) {
    for (int metric = 0; metric < seriesOfMetric.length; metric++) {
      if (seriesOfMetric[metric] > 0) {
        OtlpBytes part = new OtlpBytes(index.part(PartKind.METRIC, metric));
        metrics.merge(part, (long) seriesOfMetric[metric], Long::sum);
      }
    }
  }
}
