package io.heliograph.alertingruntime.detection.step;

import io.heliograph.detection.Step;

/**
 * Sizes each read from the number of points in the previous one, aiming at roughly ten megabytes.
 * Confined to one thread.
 */
public final class StepSlice {

  private static final long TARGET_POINTS = 200_000;
  private static final int FIRST_STEPS = 60;
  private static final int STEPS_MAX = 8_640;

  private int steps = FIRST_STEPS;

  public long seconds() {
    return (long) steps * Step.SECONDS;
  }

  /** Shortens the slice after a read of so many seconds has run out of memory. */
  public void halve(long seconds) {
    steps = Math.clamp(seconds / Step.SECONDS / 2, 1, STEPS_MAX);
  }

  /** Adjusts the slice size after a read. */
  public void recordRead(long points, long seconds) {
    long perStep = Math.max(1, points / Math.max(1, seconds / Step.SECONDS));
    steps = Math.clamp(TARGET_POINTS / perStep, 1, STEPS_MAX);
  }
}
