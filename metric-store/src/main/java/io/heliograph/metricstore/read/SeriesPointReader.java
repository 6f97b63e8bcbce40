package io.heliograph.metricstore.read;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.series.NumberBuffer;
import io.heliograph.metricstore.series.PointSummary;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.metricstore.span.SpanShares;
import io.heliograph.storage.search.TimeRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;

/** Combines the points that a selected series has in several sources. Confined to one thread. */
final class SeriesPointReader {

  private final ReadSession session;

  /** The metric parts that are already recorded as read. */
  private final Set<byte[]> recordedMetrics = Collections.newSetFromMap(new IdentityHashMap<>(4));

  private byte[] lastMetric = new byte[0];

  SeriesPointReader(ReadSession session) {
    this.session = session;
  }

  /** The points of a series in the range, in time order; possibly empty. */
  SeriesPoints read(SelectedSeries series, boolean withExemplars) {
    List<SeriesPoints> pieces = new ArrayList<>();
    read(series, withExemplars, pieces::add);
    return SeriesPoints.join(series.shape(), pieces);
  }

  /**
   * Passes a series' points in the range to the sink in stored runs, each in time order. For equal
   * timestamps, the last point wins.
   */
  void read(SelectedSeries series, boolean withExemplars, Consumer<SeriesPoints> sink) {
    if (!series.isAdded() && !series.isOfSpans()) {
      readEachSource(series, (source, row) -> source.read(row, withExemplars, sink));
      return;
    }
    // A month of a histogram has 60 MB, so points are passed on once no later source adds to them.
    long[] laterFirsts = laterFirstTimes(series);
    List<SeriesPoints> pieces = new ArrayList<>();
    int[] place = {0};
    readEachSource(
        series,
        (source, row) -> {
          source.read(row, withExemplars, pieces::add);
          long next = laterFirsts[place[0]++];
          if (pieces.stream().allMatch(piece -> piece.timeUnixNanos(piece.size() - 1) + 1 < next)) {
            passSums(series, pieces, sink);
          }
        });
    passSums(series, pieces, sink);
  }

  /** For each readable source of a series, the first time in the sources after it. */
  private long[] laterFirstTimes(SelectedSeries series) {
    long[] firsts = new long[series.placeCount()];
    Arrays.fill(firsts, Long.MAX_VALUE);
    int[] place = {0};
    forEachSource(
        series,
        (source, row) -> {
          int earlier = place[0]++ - 1;
          long first = source.firstTime(row);
          for (; earlier >= 0 && firsts[earlier] > first; earlier--) {
            firsts[earlier] = first;
          }
        });
    return firsts;
  }

  /** Passes on the sums of some runs, and removes them. */
  private void passSums(
      SelectedSeries series, List<SeriesPoints> pieces, Consumer<SeriesPoints> sink) {
    if (pieces.isEmpty()) {
      return;
    }
    SeriesPoints sums = SeriesPoints.join(series.shape(), pieces);
    pieces.clear();
    if (series.isOfSpans()) {
      sums =
          session.isForDetection() ? SpanShares.withoutLate(sums) : SpanShares.withLateAdded(sums);
    }
    if (sums.size() > 0) {
      sink.accept(series.hasShares() ? SpanShares.withSlowestExemplars(sums) : sums);
    }
  }

  /** Appends a number series' points in the range to a buffer, in storage order. */
  void readNumbers(SelectedSeries series, NumberBuffer into) {
    if (series.isAdded() || series.isOfSpans()) {
      read(series, false, into::add);
      return;
    }
    recordMetric(series);
    for (int place = 0; place < series.placeCount(); place++) {
      ReadSource source = session.sources().get(series.sourceAt(place));
      try {
        if (!session.warnings().isUnreachable(source)) {
          source.readNumbers(series.rowAt(place), into);
        }
      } catch (CorruptFileException e) {
        session.warnings().corrupt(source, e);
      }
    }
  }

  /** Summaries of a series' numbers in the range, oldest first. */
  List<PointSummary> summaries(SelectedSeries series, SummaryRequest request) {
    List<PointSummary> found = new ArrayList<>();
    if (series.isOfSpans()) {
      read(
          series, false, sums -> found.addAll(PointSummary.between(sums, request.cutsUnixNanos())));
      return found;
    }
    readEachSource(series, (source, row) -> source.summaries(row, request, found::add));
    session.rows().chargeNumbers();
    found.sort(Comparator.comparingLong(PointSummary::firstTimeUnixNanos));
    // Points that were resent late are in two sources. Only the points can resolve duplicates.
    return areDisjoint(found)
        ? found
        : PointSummary.between(read(series, false), request.cutsUnixNanos());
  }

  private static boolean areDisjoint(List<PointSummary> inOrder) {
    for (int i = 1; i < inOrder.size(); i++) {
      if (inOrder.get(i).firstTimeUnixNanos() <= inOrder.get(i - 1).lastTimeUnixNanos()) {
        return false;
      }
    }
    return true;
  }

  /** Passes a series' timestamps to the sink, possibly including some outside the range. */
  void times(SelectedSeries series, Consumer<long[]> sink) {
    readEachSource(series, (source, row) -> source.times(row, sink));
  }

  /**
   * The times of the oldest and the newest point in the series' sources, as minimum and maximum.
   */
  LongSummaryStatistics extent(SelectedSeries series) {
    LongSummaryStatistics times = new LongSummaryStatistics();
    forEachSource(
        series,
        (source, row) -> {
          times.accept(source.firstTime(row));
          times.accept(source.lastTime(row));
        });
    return times;
  }

  /** Whether the oldest point of the series in one of its sources is in a range. */
  boolean beginsIn(SelectedSeries series, TimeRange range) {
    boolean[] isFound = {false};
    forEachSource(series, (source, row) -> isFound[0] |= range.contains(source.firstTime(row)));
    return isFound[0];
  }

  private void readEachSource(SelectedSeries series, ObjIntConsumer<ReadSource> reading) {
    session.budget().checkTime();
    recordMetric(series);
    forEachSource(series, reading);
  }

  private void forEachSource(SelectedSeries series, ObjIntConsumer<ReadSource> visitor) {
    for (int place = 0; place < series.placeCount(); place++) {
      ReadSource source = session.sources().get(series.sourceAt(place));
      try {
        if (!session.warnings().isUnreachable(source)) {
          visitor.accept(source, series.rowAt(place));
        }
      } catch (CorruptFileException e) {
        session.warnings().corrupt(source, e);
      }
    }
  }

  @SuppressWarnings("ReferenceEquality") // A selection has one array for each part.
  private void recordMetric(SelectedSeries series) {
    byte[] metric = series.part(PartKind.METRIC);
    if (metric != lastMetric && recordedMetrics.add(metric)) {
      session.note(SeriesParts.metric(metric).name());
    }
    lastMetric = metric;
  }
}
