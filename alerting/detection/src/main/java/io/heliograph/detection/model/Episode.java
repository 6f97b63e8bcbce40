package io.heliograph.detection.model;

import io.heliograph.detection.Step;

/**
 * The period since a signal began to deviate, with its counts. It begins where the cumulative sum
 * (CUSUM) of deviations was last zero, which is the most likely change point.
 */
final class Episode {

  /** Subtracted from each step's deviation, so that normal variation doesn't accumulate. */
  private static final double SLACK = 0.75;

  /** The cap on one step's deviation, in both directions. */
  private static final double STEP_DEVIATIONS_MAX = 3;

  /** The cap on the sum, so that an episode ends soon after the signal recovers. */
  private static final double SUM_MAX = 12;

  /** The sum at which an episode is significant, so that its end is reported. */
  private static final double SIGNIFICANT_SUM = 8;

  private double sum;
  private boolean isSignificant;
  private long startUnixSeconds;
  private long steps;
  private double calls;
  private double seen;
  private double baseline;

  /**
   * Adds a step, and returns whether a significant episode has just ended.
   *
   * @param deviations the deviations of this step alone, positive in the anomalous direction
   */
  boolean step(long unixSeconds, double deviations, Observation step) {
    sum =
        Math.min(
            SUM_MAX,
            sum + Math.clamp(deviations, -STEP_DEVIATIONS_MAX, STEP_DEVIATIONS_MAX) - SLACK);
    if (sum <= 0) {
      boolean wasSignificant = isSignificant;
      isSignificant = false;
      sum = 0;
      startUnixSeconds = unixSeconds + Step.SECONDS;
      steps = 0;
      calls = 0;
      seen = 0;
      baseline = 0;
      return wasSignificant;
    }
    if (startUnixSeconds == 0) {
      // The signal is anomalous from its first step, like a new error pattern.
      startUnixSeconds = unixSeconds;
    }
    isSignificant |= sum >= SIGNIFICANT_SUM;
    steps++;
    calls += step.calls();
    seen += step.seen();
    baseline += step.baseline();
    return false;
  }

  long startUnixSeconds() {
    return startUnixSeconds;
  }

  long steps() {
    return steps;
  }

  double calls() {
    return calls;
  }

  double seen() {
    return seen;
  }

  double baseline() {
    return baseline;
  }

  Observation observed() {
    return new Observation(steps, calls, seen, baseline);
  }

  void transfer(State state) {
    sum = state.of(sum);
    isSignificant = state.of(isSignificant);
    startUnixSeconds = state.of(startUnixSeconds);
    steps = state.of(steps);
    calls = state.of(calls);
    seen = state.of(seen);
    baseline = state.of(baseline);
  }
}
