package io.heliograph.metricstore.series;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.math.LongMath;

/**
 * Time ranges of equal length that repeat in both directions, such as those that the steps of a
 * query read.
 *
 * @param startUnixMillis the inclusive start of any one window
 * @param periodMillis the distance between the starts of adjacent windows
 */
public record TimeWindows(long startUnixMillis, long periodMillis, long lengthMillis) {

  /** One window with all times since the epoch. */
  public static final TimeWindows ALL = new TimeWindows(0, Long.MAX_VALUE, Long.MAX_VALUE);

  private static final long NANOS_PER_MILLI = 1_000_000;

  public TimeWindows {
    checkArgument(lengthMillis > 0 && lengthMillis <= periodMillis, "window length");
  }

  /** The start of the window that contains a time, or else of the next one. */
  long startUnixNanos(long unixNanos) {
    return LongMath.saturatedMultiply(start(unixNanos), NANOS_PER_MILLI);
  }

  /** The exclusive end of the window that contains a time, or else of the next one. */
  long endUnixNanos(long unixNanos) {
    return LongMath.saturatedMultiply(
        LongMath.saturatedAdd(start(unixNanos), lengthMillis), NANOS_PER_MILLI);
  }

  private long start(long unixNanos) {
    if (lengthMillis == Long.MAX_VALUE) {
      return 0;
    }
    long millis = unixNanos / NANOS_PER_MILLI;
    long phase = Math.floorMod(millis - startUnixMillis, periodMillis);
    return LongMath.saturatedAdd(millis - phase, phase < lengthMillis ? 0 : periodMillis);
  }
}
