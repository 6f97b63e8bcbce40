package io.heliograph.promql.range;

/**
 * Compares two consecutive samples by the start times of their counters. All times are unix
 * milliseconds, 0 if unknown.
 */
final class StartTimes {

  private StartTimes() {}

  /** Whether the counter began again between the two. */
  static boolean isReset(long previousStart, long previousTime, long start, long time) {
    boolean isKnown = start != 0 && start < time;
    if (!isKnown || start < previousTime) {
      return false;
    }
    if (start > previousTime) {
      return true;
    }
    // Deltas begin where the one before ends; so does a counter whose begin nobody knows.
    return previousStart != 0 && previousStart < previousTime;
  }

  /** Whether the second began before the first was taken, but is not the same counter. */
  static boolean isOverlap(long previousStart, long previousTime, long start) {
    return start != 0 && start < previousTime && start != previousStart;
  }
}
