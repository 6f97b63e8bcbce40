package io.heliograph.traceql.metrics;

import static com.google.common.base.Preconditions.checkArgument;

import io.heliograph.storage.search.TimeRange;

/**
 * The timestamps of a series. As in Prometheus, a value is timestamped at the end of the step that
 * it covers. A step includes its end, and only the first step includes its start. Immutable.
 *
 * @param startUnixNanos start of the first step
 * @param stepNanos length of a step
 * @param count number of steps
 * @param windowNanos length of a window; 0 unless the steps are {@link #windows}
 */
public record MetricSteps(long startUnixNanos, long stepNanos, int count, long windowNanos) {

  /** The same limit as in Prometheus. */
  public static final int COUNT_MAX = 11_000;

  /** The step number returned for a time outside all steps. */
  static final int NONE = -1;

  /**
   * Times and steps below this can be added without overflow. As a time, it is in the year 2116.
   */
  private static final long NANOS_MAX = 1L << 62;

  public MetricSteps {
    checkStep(stepNanos);
    checkArgument(
        count > 0 && (count <= COUNT_MAX || windowNanos > 0),
        "invalid number of steps: %s (expected: 1 to %s)",
        count,
        COUNT_MAX);
  }

  /** Creates adjacent steps, to which spans are assigned by start time. */
  public MetricSteps(long startUnixNanos, long stepNanos, int count) {
    this(startUnixNanos, stepNanos, count, 0);
  }

  /**
   * Creates possibly overlapping windows, to which spans are assigned by end time. Each window
   * behaves like a separate query: a group without spans in it has no value there.
   */
  public static MetricSteps windows(
      long firstEndUnixNanos, long stepNanos, int count, long windowNanos) {
    checkStep(windowNanos);
    return new MetricSteps(firstEndUnixNanos - stepNanos, stepNanos, count, windowNanos);
  }

  boolean areWindows() {
    return windowNanos > 0;
  }

  /**
   * Creates steps that cover a time range and are aligned to multiples of their length, so that a
   * sliding range keeps the same steps.
   */
  public static MetricSteps aligned(long startUnixNanos, long endUnixNanos, long stepNanos) {
    checkStep(stepNanos);
    checkRange(startUnixNanos, endUnixNanos);
    long first = Math.floorDiv(startUnixNanos, stepNanos);
    long last = Math.ceilDiv(endUnixNanos, stepNanos);
    checkArgument(
        last - first <= COUNT_MAX, "too many steps: %s (expected: <= %s)", last - first, COUNT_MAX);
    return new MetricSteps(first * stepNanos, stepNanos, (int) (last - first));
  }

  /** One step for a whole range of time. */
  public static MetricSteps instant(long startUnixNanos, long endUnixNanos) {
    checkRange(startUnixNanos, endUnixNanos);
    return new MetricSteps(startUnixNanos, endUnixNanos - startUnixNanos, 1);
  }

  private static void checkStep(long nanos) {
    checkArgument(
        nanos > 0 && nanos < NANOS_MAX, "invalid step: %s ns (expected: > 0, < 2^62)", nanos);
  }

  private static void checkRange(long start, long end) {
    checkArgument(
        start >= 0 && start < end && end < NANOS_MAX,
        "range of steps: [%s, %s) (expected: 0 <= start < end < 2^62)",
        start,
        end);
  }

  /** The end of the last step, inclusive. */
  public long endUnixNanos() {
    return startUnixNanos + count * stepNanos;
  }

  /** The timestamp of a step's value. */
  public long unixNanos(int step) {
    return startUnixNanos + (step + 1L) * stepNanos;
  }

  /** The step that a time is in, from 0, or {@link #NONE}. */
  int of(long unixNanos) {
    if (unixNanos < startUnixNanos || unixNanos > endUnixNanos()) {
      return NONE;
    }
    return unixNanos == startUnixNanos ? 0 : (int) ((unixNanos - startUnixNanos - 1) / stepNanos);
  }

  /** The step that all times of a range are in, or {@link #NONE}. */
  int ofAll(TimeRange range) {
    int first = of(range.startUnixNanos());
    return first == of(range.lastUnixNanos()) ? first : NONE;
  }

  double stepSeconds() {
    return (areWindows() ? windowNanos : stepNanos) / 1e9;
  }
}
