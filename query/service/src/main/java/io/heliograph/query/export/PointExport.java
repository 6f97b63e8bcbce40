package io.heliograph.query.export;

import com.google.common.math.LongMath;
import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.base.log.LogEnds;
import io.heliograph.base.warning.Warning;
import io.heliograph.metricstore.StoredMetrics;
import io.heliograph.metricstore.copy.CopyDetail;
import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.metricstore.series.Metric;
import io.heliograph.metricstore.series.Series;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.metricstore.span.SpanShares;
import io.heliograph.query.call.Call;
import io.heliograph.query.promql.SeriesSelection;
import io.heliograph.query.series.Metrics;
import io.heliograph.query.series.OwnedSeries;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The data points of the series that a PromQL selector matches. They are read one hour and one
 * metric at a time, which bounds the memory. Shard 0 adds up the shards' shares of span metrics.
 *
 * @param selector empty for all series
 * @param stored contains the times of all shards' points
 */
record PointExport(String selector, TimeRange stored) implements ItemScan {

  private static final long WINDOW_NANOS = Duration.ofHours(1).toNanos();
  private static final long WINDOW_NANOS_MIN = Duration.ofSeconds(10).toNanos();

  @Override
  public List<Warning> run(
      LocalShard shard, Call call, TimeRange range, LogEnds position, ItemSink sink) {
    OwnedSeries owned =
        new OwnedSeries(shard, call, new Metrics(shard.shards()).owners(call).withoutMoves());
    Optional<SeriesSelection> selection =
        selector.isEmpty()
            ? Optional.empty()
            : Optional.of(SeriesSelection.parse("query", selector));
    Set<Warning> warnings = new LinkedHashSet<>();
    TimeRange populated = populated(range);
    long start = populated.startUnixNanos();
    long last = populated.endUnixNanos();
    warnings.addAll(warnings(owned, new TimeRange(range.startUnixNanos(), start)));
    warnings.addAll(warnings(owned, new TimeRange(last, range.endUnixNanos())));
    long windowNanos = WINDOW_NANOS;
    while (start < last) {
      call.budget().checkTime();
      long end = LongMath.saturatedAdd(start - start % windowNanos, windowNanos);
      TimeRange window = new TimeRange(start, Math.min(end, last));
      long reservedBytes = call.budget().reservedBytes();
      Optional<StoredMetrics> store = open(owned, window);
      if (store.isPresent()) {
        try (SeriesScan scan = owned.survey(store.get(), window)) {
          read(scan, selection, window, call, sink);
          warnings.addAll(scan.statistics().warnings());
        }
        start = window.endUnixNanos();
      } else {
        windowNanos /= 2;
      }
      call.budget().releaseAbove(reservedBytes);
    }
    return List.copyOf(warnings);
  }

  /** The part of a range that has points. */
  TimeRange populated(TimeRange range) {
    long start = range.startUnixNanos();
    long end = range.endUnixNanos();
    return new TimeRange(
        Math.clamp(stored.startUnixNanos(), start, end),
        Math.clamp(stored.endUnixNanos(), start, end));
  }

  /** A range may be without points because its blocks are corrupt, or the log has a gap there. */
  private static List<Warning> warnings(OwnedSeries owned, TimeRange range) {
    if (range.startUnixNanos() == range.endUnixNanos()) {
      return List.of();
    }
    try (SeriesScan scan = owned.survey(owned.shard().metrics(), range)) {
      return scan.statistics().warnings();
    }
  }

  /**
   * Returns empty if the window is too long for the other shards' span metrics to fit in memory.
   */
  private static Optional<StoredMetrics> open(OwnedSeries owned, TimeRange window) {
    try {
      return Optional.of(owned.open(window, CopyDetail.EXEMPLARS, SpanShares.SERIES));
    } catch (CapacityExceededException e) {
      if (window.endUnixNanos() - window.startUnixNanos() <= WINDOW_NANOS_MIN) {
        throw e;
      }
      return Optional.empty();
    }
  }

  private static void read(
      SeriesScan scan,
      Optional<SeriesSelection> selection,
      TimeRange window,
      Call call,
      ItemSink sink) {
    List<String> names =
        new ArrayList<>(scan.metrics().stream().map(Metric::name).distinct().toList());
    selection.ifPresent(some -> names.retainAll(Set.copyOf(some.metricNames(scan))));
    try (SeriesScan.Reader reader = scan.reader()) {
      for (String name : names) {
        long reservedBytes = call.budget().reservedBytes();
        Filter filter = Filter.equal(Field.intrinsic("name"), Value.of(name));
        for (SelectedSeries series :
            selection.isPresent() ? selection.get().select(scan, name) : scan.select(filter)) {
          SeriesPoints points = reader.readWhole(series);
          if (points.size() > 0) {
            sink.add(
                window.startUnixNanos(),
                points.size(),
                out -> write(series.toSeries(), points, out));
          }
        }
        call.budget().releaseAbove(reservedBytes);
      }
    }
  }

  private static void write(Series series, SeriesPoints points, BatchWriter out) {
    long pointBytes = series.attributes().length() + points.sizeBytes() / points.size();
    int pointsAtOnce = (int) Math.max(1, BatchWriter.BATCH_BYTES / 4 / (1 + pointBytes));
    for (int from = 0; from < points.size(); from += pointsAtOnce) {
      int to = Math.min(points.size(), from + pointsAtOnce);
      out.points(series, points.slice(from, to));
    }
  }
}
