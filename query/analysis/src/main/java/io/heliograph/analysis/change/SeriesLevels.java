package io.heliograph.analysis.change;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Lists;
import io.heliograph.base.process.ProcessBudget;
import io.heliograph.base.warning.Warning;
import io.heliograph.metricstore.copy.CopyDetail;
import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.metricstore.series.Metric;
import io.heliograph.metricstore.series.SeriesId;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.query.promql.OrderedParallelEvaluator;
import io.heliograph.query.series.OwnedSeries;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/** Reads the levels of many series in parallel, on all cores. Confined to the call's thread. */
final class SeriesLevels {

  /** The batch size per thread. Neighbouring series share pages. */
  private static final int SERIES_PER_BATCH = 64;

  private final OwnedSeries owned;
  private final Filter filter;
  private final SeriesSample sample;
  private final Set<Warning> warnings = new LinkedHashSet<>();

  /**
   * @param filter selects the series
   */
  SeriesLevels(OwnedSeries owned, Filter filter, SeriesSample sample) {
    this.owned = owned;
    this.sample = sample;
    this.filter = filter;
  }

  /** A series and its level. */
  record Measured(SeriesId id, SeriesParts parts, MetricLevel level) {}

  /** The warnings so far. */
  List<Warning> warnings() {
    return List.copyOf(warnings);
  }

  /** Passes each series that has a level to the sink, until the budget is exhausted. */
  void read(TimeParts parts, Consumer<Measured> sink) {
    TimeRange range = new TimeRange(parts.startUnixNanos(), parts.endUnixNanos());
    try (SeriesScan scan = owned.survey(owned.open(range, CopyDetail.POINTS, filter), range)) {
      Queue<LevelReader> idle = new ConcurrentLinkedQueue<>();
      try {
        read(scan, parts, idle, sink);
      } catch (SearchBudgetExceededException e) {
        warnings.add(Warning.of(e));
      } finally {
        idle.forEach(LevelReader::close);
      }
      warnings.addAll(scan.statistics().warnings());
    }
  }

  private void read(
      SeriesScan scan, TimeParts parts, Queue<LevelReader> idle, Consumer<Measured> sink) {

    List<SelectedSeries> selected =
        scan.sample(filter, metric -> isSpanMetric(metric) ? 0 : sample.ratio(metric));
    IdentityHashMap<byte[], Metric> metrics = metrics(selected);
    OrderedParallelEvaluator<List<SelectedSeries>, List<Measured>> levels =
        new OrderedParallelEvaluator<>(
            batch -> {
              LevelReader idleReader = idle.poll();
              LevelReader reader =
                  idleReader == null ? new LevelReader(scan.totalsReader(), parts) : idleReader;
              List<Measured> measured = measured(batch, metrics, reader);
              idle.add(reader);
              return measured;
            },
            ProcessBudget.OF_THIS_PROCESS.threads(),
            owned.call().budget()::fork);
    levels.forEach(Lists.partition(selected, SERIES_PER_BATCH), measured -> measured.forEach(sink));
  }

  private static List<Measured> measured(
      List<SelectedSeries> batch, IdentityHashMap<byte[], Metric> metrics, LevelReader reader) {
    List<Measured> measured = new ArrayList<>();
    for (SelectedSeries series : batch) {
      Metric metric = requireNonNull(metrics.get(series.parts().metric()), "metric");
      reader
          .read(series, metric)
          .ifPresent(level -> measured.add(new Measured(series.id(), series.parts(), level)));
    }
    return measured;
  }

  /** Changes in spans are reported by operation instead. */
  static boolean isSpanMetric(String metric) {
    return metric.startsWith("traces_spanmetrics_") || metric.startsWith("traces_service_graph_");
  }

  /** Decodes each metric once, keyed by the byte array that its series share. */
  private static IdentityHashMap<byte[], Metric> metrics(List<SelectedSeries> selected) {
    IdentityHashMap<byte[], Metric> metrics = new IdentityHashMap<>();
    for (SelectedSeries series : selected) {
      metrics.computeIfAbsent(series.parts().metric(), part -> series.parts().metricMessage());
    }
    return metrics;
  }
}
