package io.heliograph.detection.model;

import io.heliograph.detection.Step;

/**
 * The time since a signal began to be off, and what was counted in it. It begins where a cumulative
 * sum of deviations was last zero, which is the likeliest time of a change.
 */
final class Episode {

  /** Taken off a step's deviations, so that usual ones don't add up. */
  private static final double SLACK = 0.75;

  /** Most that a step counts for, either way. */
  private static final double STEP = 3;

  /** Most of the sum, so that an episode ends soon after it is over. */
  private static final double MOST = 12;

  /** The sum that must have been reached for an end to mean something. */
  private static final double SURE = 8;

  private double sum;
  private boolean isSure;
  private long startUnixSeconds;
  private long steps;
  private double calls;
  private double seen;
  private double usual;

  /**
   * Returns whether something that was off for sure is over.
   *
   * @param deviations of this step alone, positive if it is off
   * @param stepSeen the observed calls, failures or logarithms of durations
   * @param stepUsual their usual value
   */
  boolean step(
      long unixSeconds, double deviations, long stepCalls, double stepSeen, double stepUsual) {
    sum = Math.min(MOST, sum + Math.clamp(deviations, -STEP, STEP) - SLACK);
    if (sum <= 0) {
      boolean wasSure = isSure;
      isSure = false;
      sum = 0;
      startUnixSeconds = unixSeconds + Step.SECONDS;
      steps = 0;
      calls = 0;
      seen = 0;
      usual = 0;
      return wasSure;
    }
    isSure |= sum >= SURE;
    steps++;
    calls += stepCalls;
    seen += stepSeen;
    usual += stepUsual;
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

  double usual() {
    return usual;
  }

  void transfer(State state) {
    sum = state.of(sum);
    isSure = state.of(isSure);
    startUnixSeconds = state.of(startUnixSeconds);
    steps = state.of(steps);
    calls = state.of(calls);
    seen = state.of(seen);
    usual = state.of(usual);
  }
}
