package io.heliograph.detection.model;

/**
 * The period since a signal began to deviate, with its counts.
 *
 * <p>A score crosses its threshold some time after the fault began, but a finding must show the
 * start and the size of the fault itself. So each step adds its deviation, less a slack of 0.75, to
 * a cumulative sum (CUSUM). The episode begins where that sum was last zero, which is the most
 * likely change point.
 *
 * <p>Example: five steps deviate by 1.5, -1, 2, 2 and 2 standard deviations. The sum is 0.75, 0,
 * 1.25, 2.5 and 3.75, so the episode consists of the last three. Five steps at the baseline end it.
 *
 * <p>A slight drift can keep the sum above zero long before a fault. If later steps have at least
 * twice the excess of the earlier ones, beyond chance, {@link #sinceOnset} starts with them.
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

  private Observation observed = Observation.NONE;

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
      observed = Observation.NONE;
      drift = Observation.NONE;
      return wasSignificant;
    }

    isSignificant |= sum >= SIGNIFICANT_SUM;
    if (isJump(observed.minus(drift), step, model)) {
      drift = observed;
    }
    observed = observed.plus(step);
    if (drift.steps() > 0 && !isJump(drift, observed.minus(drift), model)) {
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
    return drift.steps() < DRIFT_STEPS_MIN ? observed : observed.minus(drift);
  }

  /** Whether the sum is higher than one step can make it. */
  boolean isBuildingUp() {
    return sum >= STEP_DEVIATIONS_MAX;
  }

  Observation observed() {
    return observed;
  }

  void transfer(State state) {
    sum = state.of(sum);
    isSignificant = state.of(isSignificant);
    drift = drift.transfer(state);
    observed = observed.transfer(state);
  }
}
