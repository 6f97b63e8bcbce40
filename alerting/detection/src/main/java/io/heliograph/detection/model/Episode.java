package io.heliograph.detection.model;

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

  /**
   * Steps with this multiple of the earlier excess are a change of their own, not more of a drift.
   */
  private static final double JUMP_FACTOR = 2;

  /** Fewer steps before a jump are probably its beginning. */
  private static final int DRIFT_STEPS_MIN = 3;

  private double sum;
  private boolean isSignificant;

  private long steps;
  private double calls;
  private double seen;
  private double baseline;

  /** The steps before the latest jump; none if there was no jump. */
  private Observation drift = Observation.NONE;

  /**
   * Adds a step, and returns whether a significant episode has just ended.
   *
   * @param deviations the deviations of this step alone, positive in the anomalous direction
   */
  boolean step(double deviations, Observation step, SignalModel model) {
    sum =
        Math.min(
            SUM_MAX,
            sum + Math.clamp(deviations, -STEP_DEVIATIONS_MAX, STEP_DEVIATIONS_MAX) - SLACK);
    if (sum <= 0) {
      boolean wasSignificant = isSignificant;
      isSignificant = false;
      sum = 0;

      steps = 0;
      drift = Observation.NONE;
      calls = 0;
      seen = 0;
      baseline = 0;
      return wasSignificant;
    }

    isSignificant |= sum >= SIGNIFICANT_SUM;
    if (isJump(observed().minus(drift), step, model)) {
      drift = observed();
    }
    steps++;
    calls += step.calls();
    seen += step.seen();
    baseline += step.baseline();
    if (drift.steps() > 0 && !isJump(drift, observed().minus(drift), model)) {
      drift = Observation.NONE;
    }
    return false;
  }

  private static boolean isJump(Observation before, Observation after, SignalModel model) {
    if (model.exposure(before) <= 0 || model.exposure(after) <= 0) {
      return false;
    }
    double expected = Math.max(0, model.excessPerCall(before)) * model.exposure(after);
    double excess = model.excess(after);
    return excess >= JUMP_FACTOR * expected
        && excess - expected >= STEP_DEVIATIONS_MAX * model.spread(after, expected);
  }

  /** The episode without the drift that preceded its latest jump. */
  Observation sinceOnset() {
    return drift.steps() < DRIFT_STEPS_MIN ? observed() : observed().minus(drift);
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
    if (state.hasOnsets()) {
      drift = drift.transfer(state);
    } else {
      // Earlier versions kept the start time.
      var _ = state.of(0L);
    }
    steps = state.of(steps);
    calls = state.of(calls);
    seen = state.of(seen);
    baseline = state.of(baseline);
  }
}
