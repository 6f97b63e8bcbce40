package io.heliograph.storage.aggregate;

import static com.google.common.base.Preconditions.checkArgument;

import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.codec.StoredIntegers;
import java.util.Arrays;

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
    checkArgument(widthNanos > 0, "invalid step width: %s ns (expected: > 0)", widthNanos);
    checkArgument(count >= 0, "invalid number of steps: %s (expected: >= 0)", count);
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

  /** The step of each time, or {@link #OUTSIDE}. */
  public int[] stepsOf(LongColumn times) {
    int[] steps = new int[times.count()];
    long reciprocal = Long.divideUnsigned(-1L, widthNanos);
    times.scan(
        new StoredIntegers.Visitor() {
          @Override
          public void run(long time, int from, int to) {
            Arrays.fill(steps, from, to, stepOf(time, reciprocal));
          }

          @Override
          public void block(long[] block, int size, int first) {
            for (int i = 0; i < size; i++) {
              steps[first + i] = stepOf(block[i], reciprocal);
            }
          }
        });
    return steps;
  }

  /**
   * The first index in {@code [from, to)} whose time is not in {@code (after, last]}, or {@code
   * to}.
   */
  public static int endOfRun(long[] times, int from, int to, long after, long last) {
    for (int i = from; i < to; i++) {
      if (times[i] <= after || times[i] > last) {
        return i;
      }
    }
    return to;
  }

  /* Multiplies instead of dividing. The product is the quotient or one less. */
  private int stepOf(long unixNanos, long reciprocal) {
    long offset = unixNanos - startUnixNanos;
    long step = Math.unsignedMultiplyHigh(offset, reciprocal);
    step += Long.compareUnsigned(offset - step * widthNanos, widthNanos) >= 0 ? 1 : 0;
    return unixNanos >= startUnixNanos && step >= 0 && step < count ? (int) step : OUTSIDE;
  }
}
