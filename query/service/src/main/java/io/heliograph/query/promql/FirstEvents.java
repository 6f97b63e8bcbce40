package io.heliograph.query.promql;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.heliograph.metricstore.StoredMetrics;
import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.metricstore.series.Metric;
import io.heliograph.metricstore.series.SeriesId;
import io.heliograph.promql.range.RangeEvaluation;
import io.heliograph.promql.series.CounterStarts;
import io.heliograph.promql.series.SampleRange;
import io.heliograph.promql.series.StoredSeries;
import io.heliograph.query.series.OwnedSeries;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the first value of a counter is an increase. Thread-safe.
 *
 * <p>An SDK creates a series at its first measurement, but gives it the start time of the process.
 * A first value of 50 with a start time of three hours ago can therefore mean two things: 50 errors
 * have just happened, or the server has only now begun to receive an old process.
 *
 * <p>The other series of the process tell these apart. If its export at 10:04 lacked the series and
 * that at 10:05 has it, the series was 0 at 10:04. That time replaces its start time, and {@code
 * rate} treats it as any counter that starts within the range. The absence proves nothing if the
 * series had points before, or if a limit, a deletion or a retention rule may have removed it.
 *
 * <p>A step must have the same value in every query, so the decision depends only on the points of
 * the {@link #history} before the value. A query from 10:03 has only some of them, and opens a
 * second scan that begins a day earlier.
 */
final class FirstEvents implements AutoCloseable {

  private static final Duration HISTORY_MIN = Duration.ofDays(1);

  /**
   * An exporter can begin to expose an old counter of another system, such as the calls of a
   * statement that has entered a database's top 100. Without a start time, a larger first value is
   * taken for that.
   */
  private static final double FIRST_VALUE_MAX = 1_000;

  private final OwnedSeries owned;
  private final StoredMetrics store;
  private final StoreSelector selector;
  private final SampleRange range;

  /** Covers a step's window, because a new start time between two of its samples is a reset. */
  private final long history;

  /** Opened on demand, because few queries have a new series. Guarded by this. */
  private @Nullable SeriesScan earlier;

  private Map<SeriesId, SelectedSeries> earlierSeries = Map.of();

  FirstEvents(OwnedSeries owned, StoredMetrics store, StoreSelector selector, SampleRange range) {
    this.owned = owned;
    this.store = store;
    this.selector = selector;
    this.range = range;
    this.history = Math.max(HISTORY_MIN.toMillis(), range.window());
  }

  /** The start times of the group that one thread is reading. */
  final class OfGroup implements CounterStarts, AutoCloseable {

    private final SeriesGroups groups;
    private final SeriesScan.Reader reader;
    private SeriesScan.@Nullable Reader earlierReader;
    private int group;
    private @Nullable Metric metric;
    private String metricName = "";
    private boolean isCounter;

    /** The parts of a histogram have the same times, and so the same result. */
    private long knownTime;

    private long knownStart;

    OfGroup(SeriesGroups groups, SeriesScan.Reader reader) {
      this.groups = groups;
      this.reader = reader;
    }

    /** Corrects a series that a metric of a group has given. */
    StoredSeries applyTo(StoredSeries series, int ofGroup, Metric ofMetric) {
      if (!ofMetric.equals(metric)) {
        metric = ofMetric;
        metricName = ofMetric.name();
        isCounter = isCounter(ofMetric);
        knownTime = 0;
      }
      knownTime = ofGroup == group ? knownTime : 0;
      group = ofGroup;
      return isCounter ? applyTo(series) : series;
    }

    @Override
    public long history() {
      return history;
    }

    @Override
    public long of(long start, long time, double value) {
      if (time <= start || !(value > 0) || (start == 0 && value > FIRST_VALUE_MAX)) {
        return start;
      }
      if (time != knownTime) {
        knownTime = time;
        knownStart = find(start, time);
      }
      return knownStart;
    }

    private long find(long start, long time) {
      TimeRange before = StoreSeries.times(Math.max(start, time - history + 1), time - 1);
      LabeledSeries all = groups.series();
      List<SelectedSeries> members = new ArrayList<>(1);
      for (int one : groups.order().members(group)) {
        if (all.metric(one).metric().name().equals(metricName)) {
          members.add(all.selection().get(one));
          if (reader.beginsIn(members.getLast(), before)
              || (start == 0 && all.targets()[one].get("instance").isEmpty())) {
            return start;
          }
        }
      }
      // A start time matters only to the steps that contain it.
      if (members.stream().noneMatch(one -> reader.mayFollowExport(one, before.endUnixNanos()))) {
        return start;
      }
      if (time - history >= range.from()) {
        return find(reader, members, start, before);
      }
      earlierReader = earlierReader == null ? earlier().reader() : earlierReader;
      List<SelectedSeries> known =
          members.stream()
              .map(one -> earlierSeries.get(one.id()))
              .filter(Objects::nonNull)
              .toList();
      return find(earlierReader, known, start, before);
    }

    private long find(
        SeriesScan.Reader in, List<SelectedSeries> members, long start, TimeRange before) {
      for (SelectedSeries series : members) {
        long export = in.exportBefore(series, before.endUnixNanos(), MILLISECONDS.toNanos(start));
        if (export != 0
            && !mayBeRemoved(metricName, new TimeRange(export, before.endUnixNanos()))
            && members.stream().noneMatch(one -> hasPoint(in, one, before))) {
          return NANOSECONDS.toMillis(export);
        }
      }
      return start;
    }

    @Override
    public void close() {
      if (earlierReader != null) {
        earlierReader.close();
      }
    }
  }

  /** Remote write 1.0 sends types only once per minute, so its counters may be untyped. */
  private static boolean isCounter(Metric metric) {
    return metric.isCounter()
        || (RangeEvaluation.isCounterName(metric.name())
            && !metric.isDelta()
            && PrometheusOrigin.of(metric).isNamed());
  }

  private boolean mayBeRemoved(String metric, TimeRange times) {
    return owned.shard().metrics().mayLackSeries(owned.call().tenant(), metric, times)
        || ThinnedSelection.of(owned.shard(), owned.call(), selector, times).isPresent();
  }

  private static boolean hasPoint(SeriesScan.Reader reader, SelectedSeries series, TimeRange in) {
    boolean[] isFound = {false};
    reader.times(
        series,
        times -> {
          int found = Arrays.binarySearch(times, in.startUnixNanos());
          int next = found < 0 ? -found - 1 : found;
          isFound[0] |= next < times.length && times[next] < in.endUnixNanos();
        });
    return isFound[0];
  }

  /** The scan that has the history of the values near the start of the range. */
  private synchronized SeriesScan earlier() {
    if (earlier == null) {
      long end = Math.min(range.to(), range.from() + history);
      earlier = owned.survey(store, StoreSeries.times(range.from() - history, end));
      earlierSeries =
          earlier.select(
              selector.cachedSeries(),
              FirstEvents.class,
              (selection, memory) -> {
                memory.reserve(96L * selection.size());
                Map<SeriesId, SelectedSeries> byId = new HashMap<>();
                selection.forEach(series -> byId.put(series.id(), series));
                return byId;
              });
    }
    return earlier;
  }

  @Override
  public synchronized void close() {
    if (earlier != null) {
      earlier.close();
    }
  }
}
