package io.heliograph.promql.range;

/**
 * Compares two consecutive samples by the start times of their counters. All times are unix
 * milliseconds, 0 if unknown.
 */
final class StartTimes {

  private StartTimes() {}

  /** Whether the counter was reset between the two samples. */
  static boolean isReset(long previousStart, long previousTime, long start, long time) {
    boolean isKnown = start != 0 && start < time;
    if (!isKnown || start < previousTime) {
      return false;
    }
    if (start > previousTime) {
      return true;
    }
    // A delta starts where the previous one ends, but so does a counter with an unknown start.
    return previousStart != 0 && previousStart < previousTime;
  }

  /** Whether the second sample has a different start time that precedes the first sample. */
  static boolean isOverlap(long previousStart, long previousTime, long start) {
    return start != 0 && start < previousTime && start != previousStart;
  }
}
