package io.heliograph.bench.detection;

import io.heliograph.detection.Step;

/** A fleet's four weeks. All constants count detector steps. */
final class FleetTimeline {

  static final int HOUR = 360;
  static final int DAY = 24 * HOUR;
  static final int WEEK = 7 * DAY;
  static final int WEEKS = 4;
  static final int END = WEEKS * WEEK;

  /** The detector trains on the steps before this one. Faults and scoring begin here. */
  static final int SCORED_FROM = 2 * WEEK;

  /** A Monday, 00:00 UTC. */
  private static final long START_UNIX_SECONDS = 1_796_601_600L;

  private FleetTimeline() {}

  static long unixSeconds(int step) {
    return START_UNIX_SECONDS + (long) step * Step.SECONDS;
  }

  static int step(long unixSeconds) {
    return Math.toIntExact((unixSeconds - START_UNIX_SECONDS) / Step.SECONDS);
  }

  static boolean isWeekend(int step) {
    return step / DAY % 7 >= 5;
  }
}
