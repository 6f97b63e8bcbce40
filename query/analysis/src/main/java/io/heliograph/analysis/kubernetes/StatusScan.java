package io.heliograph.analysis.kubernetes;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import io.heliograph.analysis.kubernetes.History.Run;
import io.heliograph.base.warning.Warning;
import io.heliograph.metricstore.copy.CopyDetail;
import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.metricstore.series.MetricType;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.query.call.Call;
import io.heliograph.query.series.OwnedSeries;
import io.heliograph.query.series.SeriesOwners;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;

/**
 * Reads the status metrics of one shard. A status rarely changes, so a series of 180 samples
 * usually becomes one run. Most series of a state set are always 0, and their labels are not
 * decoded.
 */
final class StatusScan {
  /**
   * @param filters disjoint. Their disjunction would have to test every series of the tenant
   * @param omitsZeros whether to omit the counts of pods and restarts that are always 0
   */
  record Request(SeriesOwners owners, TimeRange range, List<Filter> filters, boolean omitsZeros) {}

  record Found(List<StatusSeries> series, List<Warning> warnings) {}

  static final ShardCall<Request, Found> READ =
      ShardCall.of("kubernetes.status", Request.class, Found.class, StatusScan::read);

  private static final ListMultimap<String, StatusMetric> METRICS =
      Multimaps.index(StatusMetric.ALL, StatusMetric::name);

  private static final long SERIES_BYTES = 500;
  private static final long RUN_BYTES = 50;

  private StatusScan() {}

  private static Found read(LocalShard shard, Call call, Request request) {
    OwnedSeries owned = new OwnedSeries(shard, call, request.owners);
    Filter any = new Filter.Or(request.filters);
    List<StatusSeries> found = new ArrayList<>();
    IdentityHashMap<byte[], List<StatusMetric>> metrics = new IdentityHashMap<>();
    try (SeriesScan scan =
        owned.scan(owned.open(request.range, CopyDetail.POINTS, any), request.range)) {
      List<SelectedSeries> selected =
          request.filters.stream().flatMap(one -> scan.select(one).stream()).toList();
      try (SeriesScan.Reader reader = scan.reader()) {
        for (SelectedSeries series : selected) {
          for (StatusMetric metric :
              metrics.computeIfAbsent(series.parts().metric(), StatusScan::metrics)) {
            for (StatusSeries one :
                fields(metric, series.parts(), reader.readWhole(series), request)) {
              call.budget().reserve(SERIES_BYTES + RUN_BYTES * one.runs().size());
              found.add(one);
            }
          }
        }
      }
      if (!selected.isEmpty()) {
        scan.warnOfLimits(any);
      }
      return new Found(found, scan.statistics().warnings());
    }
  }

  private static List<StatusMetric> metrics(byte[] part) {
    MetricType type = SeriesParts.type(part);
    return type == MetricType.GAUGE || type == MetricType.SUM
        ? METRICS.get(SeriesParts.metric(part).name())
        : List.of();
  }

  private static List<StatusSeries> fields(
      StatusMetric metric, SeriesParts parts, SeriesPoints points, Request request) {
    List<Run> runs = metric.field().isRate() ? rates(points) : runs(points);
    boolean omitsZeros =
        !metric.stateLabel().isEmpty()
            || (request.omitsZeros && metric.field() != StatusField.READY);
    if (runs.stream().allMatch(run -> omitsZeros && run.value() <= 0)) {
      return List.of();
    }
    long span = points.timeUnixNanos(points.size() - 1) - points.timeUnixNanos(0);
    return StatusSeries.of(metric, parts, runs, span / Math.max(1, points.size() - 1));
  }

  private static List<Run> runs(SeriesPoints points) {
    List<Run> runs = new ArrayList<>();
    for (int first = 0; first < points.size(); ) {
      double value = value(points, first);
      int next = first + 1;
      while (next < points.size() && value(points, next) == value) {
        next++;
      }
      if (Double.isFinite(value)) {
        runs.add(new Run(points.timeUnixNanos(first), points.timeUnixNanos(next - 1), value, ""));
      }
      first = next;
    }
    return runs;
  }

  /** Omits the interval of a counter reset. */
  private static List<Run> rates(SeriesPoints points) {
    List<Run> rates = new ArrayList<>();
    for (int i = 1; i < points.size(); i++) {
      long start = points.timeUnixNanos(i - 1);
      long end = points.timeUnixNanos(i);
      double rate = (value(points, i) - value(points, i - 1)) * 1e9 / (double) (end - start);
      if (Double.isFinite(rate) && rate >= 0) {
        rates.add(new Run(start, end, rate, ""));
      }
    }
    return rates;
  }

  private static double value(SeriesPoints points, int point) {
    return points.hasValue(point) ? points.value(point) : Double.NaN;
  }
}
