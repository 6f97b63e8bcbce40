package io.heliograph.analysis.change;

import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.metricstore.read.SummaryRequest;
import io.heliograph.metricstore.series.Metric;
import io.heliograph.metricstore.series.PointSummary;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.query.promql.HostCounters;
import io.heliograph.wire.metric.HistogramFlags;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads the levels of series: the value of gauges and non-monotonic sums, the per-second rate of
 * counters, and the mean of histograms and summaries. Confined to one thread.
 */
final class LevelReader implements AutoCloseable {

  private static final int DELTA = 1;
  private static final double NANOS_PER_SECOND = 1e9;

  private final SeriesScan.Reader reader;
  private final TimeParts parts;

  /**
   * @param parts the parts of the scan's range
   */
  LevelReader(SeriesScan.Reader reader, TimeParts parts) {
    this.reader = reader;
    this.parts = parts;
  }

  /** Returns the level of a series; empty if it has no values. */
  Optional<MetricLevel> read(SelectedSeries series, Metric metric) {
    boolean isDelta = metric.temporality() == DELTA;
    return switch (metric.type()) {
      case GAUGE -> values(series);
      case SUM -> {
        if (isDelta) {
          yield deltaRate(series);
        }
        yield metric.monotonic() ? increase(series, metric) : values(series);
      }
      case HISTOGRAM, EXPONENTIAL_HISTOGRAM, SUMMARY -> means(series, isDelta);
    };
  }

  private List<PointSummary> summaries(SelectedSeries series, boolean withResets) {
    return reader.summaries(series, new SummaryRequest(parts.bounds(), withResets));
  }

  private Optional<MetricLevel> values(SelectedSeries series) {
    LevelSums sums = new LevelSums(parts, false);
    for (PointSummary summary : summaries(series, false)) {
      sums.seen(summary.firstTimeUnixNanos(), summary.lastTimeUnixNanos());
      sums.add(summary.firstTimeUnixNanos(), summary.sum(), summary.count());
    }
    return sums.level();
  }

  private Optional<MetricLevel> deltaRate(SelectedSeries series) {
    LevelSums sums = new LevelSums(parts, true);
    for (PointSummary summary : summaries(series, false)) {
      sums.addCounted(summary.firstTimeUnixNanos(), summary.sum());
    }
    return sums.level();
  }

  private Optional<MetricLevel> increase(SelectedSeries series, Metric metric) {
    boolean ignoresStart = HostCounters.countsSinceBoot(metric);
    LevelSums sums = new LevelSums(parts, true);
    long time = 0;
    double last = 0;
    for (PointSummary summary : summaries(series, true)) {
      long first = summary.firstTimeUnixNanos();
      boolean isFirst = time == 0;
      long start = ignoresStart ? 0 : summary.startUnixNanos();
      long begin = isFirst ? begin(start, first) : time;
      double before = isFirst && begin == first ? summary.first() : last;
      boolean hasRestarted = summary.first() < before || start > begin;
      double gained = hasRestarted ? summary.first() : summary.first() - before;
      sums.seen(begin, summary.lastTimeUnixNanos());
      sums.add(first, gained, (first - begin) / NANOS_PER_SECOND);
      sums.add(
          first,
          summary.last() - summary.first() + summary.fallen(),
          (summary.lastTimeUnixNanos() - first) / NANOS_PER_SECOND);
      time = summary.lastTimeUnixNanos();
      last = summary.last();
    }
    return sums.level();
  }

  /**
   * Returns the start of the interval that a counter's first point covers: its start time if that
   * is in the range, or else the point's own time.
   */
  private long begin(long startUnixNanos, long firstUnixNanos) {
    return startUnixNanos >= parts.startUnixNanos()
        ? Math.min(startUnixNanos, firstUnixNanos)
        : firstUnixNanos;
  }

  private Optional<MetricLevel> means(SelectedSeries series, boolean isDelta) {
    List<SeriesPoints> pieces = new ArrayList<>();
    reader.read(series, pieces::add);
    if (pieces.isEmpty()) {
      return Optional.empty();
    }
    SeriesPoints points = SeriesPoints.join(pieces.getFirst().shape(), pieces);
    LevelSums sums = new LevelSums(parts, false);
    double count = 0;
    double sum = 0;
    long last = 0;
    for (int i = 0; i < points.size(); i++) {
      if (points.hasValue(i) && points.hasSum(i)) {
        double next = HistogramFlags.count(points.count(i), points.flags(i));
        long time = points.timeUnixNanos(i);
        long begin = last == 0 ? begin(points.startUnixNanos(i), time) : last;
        boolean startsFromZero =
            isDelta
                || HistogramFlags.isGauge(points.flags(i))
                || next < count
                || points.startUnixNanos(i) > begin
                || (last == 0 && begin < time);
        sums.seen(time, time);
        if (startsFromZero) {
          sums.add(time, points.sum(i), next);
        } else if (last > 0) {
          sums.add(time, points.sum(i) - sum, next - count);
        }
        count = next;
        sum = points.sum(i);
        last = time;
      }
    }
    return sums.level();
  }

  @Override
  public void close() {
    reader.close();
  }
}
