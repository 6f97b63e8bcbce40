package io.heliograph.analysis.schedule;

import static io.heliograph.analysis.schedule.Activity.MINUTE;

/** Formats lengths of time. */
public final class Periods {

  private Periods() {}

  /** Whole seconds, minutes, or hours from three on. */
  public static String text(long nanos) {
    if (nanos < MINUTE * 9 / 10) {
      return Math.round((double) nanos / 1e9) + " s";
    }
    long minutes = Math.round((double) nanos / MINUTE);
    return minutes < 180 ? minutes + " min" : Math.round((double) minutes / 60) + " h";
  }
}
