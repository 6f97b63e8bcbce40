package io.heliograph.receiver.prometheus;

import io.heliograph.receiver.translation.DefectException;

/**
 * When a sample was taken.
 *
 * @param unixNanos greater than 0
 * @param startUnixNanos the start time of a cumulative value; 0 if that is not known
 */
record SampleTime(long unixNanos, long startUnixNanos) {

  static final long NANOS_PER_MILLI = 1_000_000;
  private static final long MILLIS_MAX = Long.MAX_VALUE / NANOS_PER_MILLI;

  /**
   * Creates a time from Unix milliseconds.
   *
   * @param startUnixMillis 0 if it is not known
   */
  static SampleTime ofMillis(long unixMillis, long startUnixMillis) throws DefectException {
    if (unixMillis <= 0 || unixMillis > MILLIS_MAX) {
      throw new DefectException(SeriesDefect.TIME_OUT_OF_RANGE);
    }
    boolean isStartKnown = startUnixMillis > 0 && startUnixMillis <= MILLIS_MAX;
    return new SampleTime(
        unixMillis * NANOS_PER_MILLI, isStartKnown ? startUnixMillis * NANOS_PER_MILLI : 0);
  }
}
