package io.heliograph.logql.metric;

import com.google.common.math.LongMath;
import io.heliograph.storage.aggregate.StepGrid;

/**
 * Finds the slice of a time. The bounds of all windows cut time into slices, so the lines of one
 * slice are in the same windows. A slice is identified by the steps of these windows, and later
 * slices have greater numbers. Confined to one thread.
 */
final class SliceCursor {

  /** The slice of times that are in no window. */
  static final long OUTSIDE = -1;

  private final WindowTimes times;

  /** The current slice has the times after this one, up to and including {@link #last}. */
  private long after;

  private long last;
  private long slice;

  SliceCursor(WindowTimes times) {
    this.times = times;
  }

  /**
   * The slice that is in the windows of the steps from {@code firstStep} to before {@code endStep}.
   */
  static long slice(int firstStep, int endStep) {
    return (long) firstStep << Integer.SIZE | endStep;
  }

  /** The first step whose window contains a slice. */
  static int firstStep(long slice) {
    return (int) (slice >>> Integer.SIZE);
  }

  /** The step after the last one whose window contains a slice. */
  static int endStep(long slice) {
    return (int) slice;
  }

  /** Moves to the slice of a time and returns it. Divides only when the slice changes. */
  long moveTo(long unixNanos) {
    if (!contains(unixNanos)) {
      int first = times.firstStep(unixNanos);
      int end = times.firstStepBehind(unixNanos);
      slice = first < end ? slice(first, end) : OUTSIDE;
      after = Math.max(bound(first - 1, 0), bound(end - 1, times.range()));
      last = Math.min(bound(first, 0), bound(end, times.range()));
    }
    return slice;
  }

  /** Whether a time is in the current slice. */
  boolean contains(long unixNanos) {
    return unixNanos > after && unixNanos <= last;
  }

  /**
   * The first index in {@code [from, to)} whose time is not in the current slice, or {@code to}.
   */
  int endOfRun(long[] times, int from, int to) {
    return StepGrid.endOfRun(times, from, to, after, last);
  }

  /** The time that is {@code nanos} before the end of a step's window. */
  private long bound(int step, long nanos) {
    if (step < 0 || step >= times.steps()) {
      return step < 0 ? Long.MIN_VALUE : Long.MAX_VALUE;
    }
    return LongMath.saturatedSubtract(times.end(step), nanos);
  }
}
