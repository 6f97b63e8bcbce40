package io.heliograph.metricstore.series;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A summary of consecutive number points of a series, so that long-range queries need not read each
 * point. All of the points have the same start time.
 *
 * @param count number of points, at least 1
 * @param startUnixNanos the counter's start time; 0 if unknown
 * @param min minimum, ignoring NaN; NaN if there is no other value
 * @param max maximum, ignoring NaN; NaN if there is no other value
 * @param sum compensated (Neumaier) sum, in time order
 * @param fallen counter reset correction: the sum of the values that were followed by a lower one
 */
public record PointSummary(
    int count,
    long firstTimeUnixNanos,
    long lastTimeUnixNanos,
    long startUnixNanos,
    double first,
    double last,
    double min,
    double max,
    double sum,
    double fallen) {

  private static final long MILLI_NANOS = Duration.ofMillis(1).toNanos();
  private static final long HOUR_MILLIS = Duration.ofHours(1).toMillis();
  private static final int NO_RECORDED_VALUE = 1;

  /**
   * The hour of a timestamp, as the number of hours from the epoch to its end. Like PromQL ranges,
   * hours are left-open and right-closed, at millisecond resolution.
   */
  public static long hourOf(long unixNanos) {
    return Math.ceilDiv(Math.floorDiv(unixNanos, MILLI_NANOS), HOUR_MILLIS);
  }

  /** Summarizes number points, oldest first. No summary spans two hours. */
  public static List<PointSummary> byHour(SeriesPoints points) {
    List<PointSummary> summaries = new ArrayList<>();
    for (int from = 0; from < points.size(); ) {
      long hour = hourOf(points.timeUnixNanos(from));
      int to = points.indexOf((hour * HOUR_MILLIS + 1) * MILLI_NANOS);
      addUniform(points, from, to, summaries);
      from = to;
    }
    return summaries;
  }

  /**
   * Summarizes number points, oldest first. No summary spans a cut.
   *
   * @param cutsUnixNanos sorted; a point exactly at a cut belongs to the later summary
   */
  public static List<PointSummary> between(SeriesPoints points, long[] cutsUnixNanos) {
    List<PointSummary> summaries = new ArrayList<>();
    int from = 0;
    for (long cut : cutsUnixNanos) {
      int to = points.indexOf(cut);
      addUniform(points, from, to, summaries);
      from = Math.max(from, to);
    }
    addUniform(points, from, points.size(), summaries);
    return summaries;
  }

  /** Adds a summary for each run with one start time. Points without a value are skipped. */
  private static void addUniform(
      SeriesPoints points, int from, int to, List<PointSummary> summaries) {
    for (int first = from; first < to; ) {
      int next = first + 1;
      while (next < to && isSameRun(points, first, next)) {
        next++;
      }
      if (hasValue(points, first)) {
        summaries.add(of(points, first, next));
      }
      first = next;
    }
  }

  private static boolean isSameRun(SeriesPoints points, int first, int next) {
    return hasValue(points, first) == hasValue(points, next)
        && points.startUnixNanos(first) == points.startUnixNanos(next);
  }

  private static boolean hasValue(SeriesPoints points, int point) {
    return (points.flags(point) & NO_RECORDED_VALUE) == 0
        && (points.isDouble(point) || points.isInt(point));
  }

  /** Whether the summary has points before and after a cut. */
  public boolean isCutBy(long[] cutsUnixNanos) {
    int next = Arrays.binarySearch(cutsUnixNanos, firstTimeUnixNanos + 1);
    int cut = next < 0 ? -next - 1 : next;
    return cut < cutsUnixNanos.length && cutsUnixNanos[cut] <= lastTimeUnixNanos;
  }

  /** The summary of the points {@code [from, to)}, which all have a value. */
  private static PointSummary of(SeriesPoints points, int from, int to) {
    double min = Double.NaN;
    double max = Double.NaN;
    double sum = 0;
    double compensation = 0;
    double fallen = 0;
    double previous = points.value(from);
    for (int i = from; i < to; i++) {
      double value = points.value(i);
      min = value < min || Double.isNaN(min) ? value : min;
      max = value > max || Double.isNaN(max) ? value : max;
      double next = sum + value;
      compensation +=
          Math.abs(sum) >= Math.abs(value) ? (sum - next) + value : (value - next) + sum;
      sum = next;
      fallen += value < previous ? previous : 0;
      previous = value;
    }
    return new PointSummary(
        to - from,
        points.timeUnixNanos(from),
        points.timeUnixNanos(to - 1),
        points.startUnixNanos(from),
        points.value(from),
        previous,
        min,
        max,
        Double.isFinite(sum) ? sum + compensation : sum,
        fallen);
  }
}
