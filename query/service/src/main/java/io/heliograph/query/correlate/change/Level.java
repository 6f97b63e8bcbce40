package io.heliograph.query.correlate.change;

/**
 * The level of a series over some time.
 *
 * @param mean over all of the time
 * @param deviation standard deviation of the means of its parts; NaN if fewer than two have one
 * @param chance standard deviation that the mean of a counter has by chance alone, 0 of others
 * @param isSettled whether the series was there for at least half of the time: values during a
 *     process's start are no level
 * @param wasZero whether it is known to have been at 0 before, though it had no points: a counter
 *     of a process that is older
 */
record Level(double mean, double deviation, double chance, boolean isSettled, boolean wasZero) {

  /** The level of a counter before it first counted. */
  static Level neverCounted(double seconds) {
    return new Level(0, 0, 1 / seconds, true, true);
  }
}
