package io.heliograph.storage.aggregate;

import static com.google.common.base.Preconditions.checkArgument;

import io.heliograph.storage.page.LongColumn;

/**
 * Adjacent time steps of equal width. Step {@code i} is {@code [start + i * width, start + (i + 1)
 * * width)}; for steps that include their end instead of their start, add 1 to the start.
 * Immutable.
 */
public record StepGrid(long startUnixNanos, long widthNanos, int count) {

  /** The step of a time that is before the first step or after the last. */
  public static final int OUTSIDE = -1;

  /** The step of a time range whose times do not all have the same step. */
  public static final int SEVERAL = -2;

  public StepGrid {
    checkArgument(widthNanos > 0, "step width: %s ns (expected: > 0)", widthNanos);
    checkArgument(count >= 0, "steps: %s (expected: >= 0)", count);
  }

  /** The step of a time, or {@link #OUTSIDE}. */
  public int stepOf(long unixNanos) {
    if (unixNanos < startUnixNanos) {
      return OUTSIDE;
    }
    long step = Long.divideUnsigned(unixNanos - startUnixNanos, widthNanos);
    return Long.compareUnsigned(step, count) < 0 ? (int) step : OUTSIDE;
  }

  /**
   * The step that all times in {@code [min, max]} have, which may be {@link #OUTSIDE}; otherwise
   * {@link #SEVERAL}. A page with a single step does not need its time column.
   */
  public int stepOfAll(long minUnixNanos, long maxUnixNanos) {
    int first = stepOf(minUnixNanos);
    boolean spansGrid =
        count > 0 && minUnixNanos < startUnixNanos && maxUnixNanos >= startUnixNanos;
    return first == stepOf(maxUnixNanos) && !spansGrid ? first : SEVERAL;
  }

  /** The step of each time, or {@link #OUTSIDE}. Divides only where the step changes. */
  public int[] stepsOf(LongColumn times) {
    long[] all = times.toArray();
    int[] steps = new int[all.length];
    int step = OUTSIDE;
    long stepStart = 0;
    for (int row = 0; row < all.length; row++) {
      long time = all[row];
      if (step == OUTSIDE
          || time < stepStart
          || Long.compareUnsigned(time - stepStart, widthNanos) >= 0) {
        step = stepOf(time);
        stepStart = startUnixNanos + step * widthNanos;
      }
      steps[row] = step;
    }
    return steps;
  }
}
