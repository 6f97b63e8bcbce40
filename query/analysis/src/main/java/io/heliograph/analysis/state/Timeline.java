package io.heliograph.analysis.state;

import static io.heliograph.analysis.state.WorkSteps.MINUTE;

import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.catalogue.OperationSeries.Step;
import io.heliograph.tracestore.catalogue.WorkSeries;
import io.heliograph.tracestore.red.DurationBuckets;
import io.heliograph.tracestore.red.DurationHistogram;
import io.heliograph.tracestore.red.Red;
import io.heliograph.tracestore.red.RedKey;
import io.heliograph.tracestore.red.Steps;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The steps before one time, and the step in which a span ended. Steps widen with their age, as the
 * slices of rollups do, so a long history costs little. Times are Unix nanoseconds. Immutable.
 *
 * <p>Rollups count a span at its start, but it is exported at its end. Requests that fail after 90
 * s are thus never in the last minute. Each bucket of long spans is therefore moved by its
 * duration: six such errors that started 3 to 2 min ago are spread over 90 to 30 s ago.
 */
final class Timeline {

  static final long HOUR = 60 * MINUTE;
  static final long DAY = 24 * HOUR;

  /** The earliest time whose steps start after the epoch. */
  static final long TIME_MIN = 12 * DAY;

  /** The narrowest slice of a rollup. Rounding down to it also leaves time for spans to arrive. */
  static final long SLICE = MINUTE / 6;

  private static final int FIRST_LONG_BUCKET = DurationBuckets.of(RedKey.Spans.LONG_NANOS);
  private static final int PIECES_MAX = 12;

  final long end;

  /** 15 min in steps of a minute, and the seconds after {@link #end}. */
  final Steps recent;

  /** The three to four hours before, in steps of 5 min. */
  final Steps earlier;

  /** The day before those, in hours. */
  final Steps day;

  /** The ten days before that, in hours. They include the same weekday and its weekend. */
  final Steps week;

  /** Most of the week, as one step. Whole days are single slices. */
  final Steps lastDays;

  final long time;

  Timeline(long time) {
    this.time = time;
    this.end = time - time % SLICE;
    long start = end - WorkSteps.RECENT;
    long hour = start - start % HOUR - 3 * HOUR;
    this.recent = new Steps(new TimeRange(start, time), MINUTE);
    this.earlier = new Steps(new TimeRange(hour, start), 5 * MINUTE);
    this.day = new Steps(new TimeRange(hour - DAY, hour), HOUR);
    this.week = new Steps(new TimeRange(hour - 11 * DAY, hour - DAY), HOUR);
    this.lastDays = new Steps(new TimeRange((hour / DAY - 9) * DAY, hour - DAY), 0);
  }

  /** Whether all spans are long and have failed. Rollups sum such spans separately. */
  static boolean hasLateErrors(WorkSeries series) {
    return series.steps().stream().allMatch(one -> areLateErrors(one.red()));
  }

  private static boolean areLateErrors(Red red) {
    return red.storedErrorCount() == red.storedSpanCount()
        && red.durations().zeroCount() == 0
        && red.durations().offset() >= FIRST_LONG_BUCKET;
  }

  /**
   * The slices of 5 min that overlap {@link #recent}. A rollup may lack narrower ones, so that
   * 09:51 to 10:06 needs a scan of two slices' spans, and 09:50 to 10:10 needs none.
   */
  TimeRange aroundRecent() {
    long width = earlier.stepNanos();
    return new TimeRange(
        recent.range().startUnixNanos() / width * width, Math.ceilDiv(time, width) * width);
  }

  /** The width of the step that contains a time, in the timeline that ends at {@code end}. */
  static long widthAt(long time, long end) {
    long start = end - WorkSteps.RECENT;
    return time >= start ? MINUTE : time >= start - start % HOUR - 3 * HOUR ? 5 * MINUTE : HOUR;
  }

  /** An empty step that contains a time. The seconds after the end are a step of their own. */
  private Requests stepAt(long at) {
    Steps steps =
        recent.range().contains(at)
            ? recent
            : earlier.range().contains(at) ? earlier : day.range().contains(at) ? day : week;
    long start = steps.startUnixNanos(steps.of(at));
    return Requests.none(start, Math.min(start + steps.stepNanos(), steps.range().endUnixNanos()));
  }

  /**
   * Divides the spans that started in some steps among the steps in which they ended.
   *
   * @param failLast whether the errors are among the long spans rather than the short ones
   * @return unordered, with several entries for a step
   */
  List<Requests> completed(List<Step> steps, boolean failLast) {
    List<Requests> pieces = new ArrayList<>();
    steps.forEach(step -> complete(step, failLast, pieces));
    return pieces;
  }

  /** Adds the pieces of one step to a list. They do not refer to the step. */
  void complete(Step step, boolean failLast, List<Requests> pieces) {
    Requests started = stepAt(step.startUnixNanos());
    DurationHistogram histogram = step.red().durations();
    long[] counts = histogram.counts();
    int shortBuckets = Math.clamp(FIRST_LONG_BUCKET - histogram.offset(), 0, counts.length);
    double[] shortCounts = new double[shortBuckets];
    double longCount = 0;
    for (int i = 0; i < counts.length; i++) {
      if (i < shortBuckets) {
        shortCounts[i] = (double) counts[i];
      } else {
        longCount += (double) counts[i];
      }
    }
    Share all = Requests.errorsOf(step.red());
    double shortCount = Math.max(0, all.count() - longCount);
    double longErrors =
        failLast ? Math.min(all.bad(), longCount) : Math.max(0, all.bad() - shortCount);
    if (shortCount > 0) {
      Share errors =
          all.times(shortCount / all.count()).withRatio((all.bad() - longErrors) / shortCount);
      Durations durations =
          new Durations(histogram.offset(), shortCounts, (double) histogram.zeroCount());
      pieces.add(new Requests(started.start(), started.end(), errors, durations));
    }
    for (int i = shortBuckets; i < counts.length; i++) {
      if (counts[i] > 0) {
        Share errors =
            all.times((double) counts[i] / all.count()).withRatio(longErrors / longCount);
        move(started, histogram.offset() + i, errors, pieces);
      }
    }
  }

  /** Spreads the spans of a bucket evenly over the times at which they can have ended. */
  private void move(Requests started, int bucket, Share spans, List<Requests> pieces) {
    long nanos = DurationBuckets.nanos(bucket);
    // For a state in the past, spans that were still in progress are stored too.
    if (DurationBuckets.nanos(bucket - 1) > time - started.start()) {
      return;
    }
    long first = Math.min(started.start() + nanos, end - 1);
    long last = Math.min(started.end() + nanos, end - 1);
    int count = Math.clamp(Math.round(spans.samples()), 1, PIECES_MAX);
    Durations durations = new Durations(bucket, new double[] {spans.count() / count}, 0);
    for (int i = 0; i < count; i++) {
      Requests step = stepAt(first + (last - first) / (2L * count) * (2L * i + 1));
      pieces.add(new Requests(step.start(), step.end(), spans.times(1.0 / count), durations));
    }
  }

  /**
   * Adds up pieces by step. The seconds after the end replace an empty last minute, so that first
   * requests show.
   */
  List<Requests> steps(List<Requests> pieces) {
    Map<Long, List<Requests>> byStart = new HashMap<>();
    for (Requests piece : pieces) {
      byStart.computeIfAbsent(piece.start(), _ -> new ArrayList<>()).add(piece);
    }
    SortedMap<Long, Requests> steps = new TreeMap<>();
    byStart.forEach((start, parts) -> steps.put(start, Requests.ofStep(parts)));
    Requests latest = steps.remove(end);
    if (latest != null) {
      steps.putIfAbsent(
          end - MINUTE, new Requests(end - MINUTE, end, latest.errors(), latest.durations()));
    }
    return List.copyOf(steps.values());
  }
}
