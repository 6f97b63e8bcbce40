package io.heliograph.base.log;

import java.time.Duration;

/** Derives the current time of a log from the received times of its frames. */
public final class LogTime {

  /** The maximum expected clock skew between servers that append to the same log. */
  private static final long CLOCK_ERROR_NANOS = Duration.ofHours(1).toNanos();

  private LogTime() {}

  /**
   * Returns the log's time after a frame: normally the greatest received time so far. A frame that
   * is more than an hour older indicates that a wrong clock was corrected, and moves the time back.
   *
   * @param unixNanos the log's time before the frame
   */
  public static long after(long unixNanos, long receivedUnixNanos) {
    boolean isAhead = receivedUnixNanos > unixNanos;
    boolean wasWrong = !isAhead && unixNanos - receivedUnixNanos > CLOCK_ERROR_NANOS;
    return isAhead || wasWrong ? receivedUnixNanos : unixNanos;
  }
}
