package io.heliograph.gateway.tempo;

import static java.util.concurrent.TimeUnit.SECONDS;

/** Chooses the default step of a metrics query. */
final class RoundSteps {

  /** The maximum number of points, so that charts stay readable. */
  private static final int POINTS_MAX = 240;

  /** Round step lengths. */
  private static final int[] STEP_SECONDS = {
    1, 5, 15, 30, 60, 120, 300, 600, 900, 1_800, 3_600, 10_800, 21_600, 43_200, 86_400
  };

  private RoundSteps() {}

  /** The shortest step that suits a range, in nanoseconds. */
  static long of(long rangeNanos) {
    for (int step : STEP_SECONDS) {
      if (rangeNanos / SECONDS.toNanos(step) <= POINTS_MAX) {
        return SECONDS.toNanos(step);
      }
    }
    return SECONDS.toNanos(STEP_SECONDS[STEP_SECONDS.length - 1]);
  }
}
