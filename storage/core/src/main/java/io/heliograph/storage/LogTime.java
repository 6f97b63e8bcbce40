package io.heliograph.storage;

import java.time.Duration;

/** The time of a log, as it follows from its frames. */
public final class LogTime {

  /** The clocks of servers that append to one log differ by less. */
  private static final long CLOCK_ERROR_NANOS = Duration.ofHours(1).toNanos();

  private LogTime() {}

  /**
   * The time once a frame has come: the greatest received time. One from more than an hour before
   * that tells of a clock which was wrong until then, and sets the time back.
   *
   * @param unixNanos the time before the frame
   */
  public static long after(long unixNanos, long receivedUnixNanos) {
    boolean isAhead = receivedUnixNanos > unixNanos;
    boolean wasWrong = !isAhead && unixNanos - receivedUnixNanos > CLOCK_ERROR_NANOS;
    return isAhead || wasWrong ? receivedUnixNanos : unixNanos;
  }
}
