package io.heliograph.detection.detector;

import com.google.common.math.IntMath;
import io.heliograph.detection.Step;
import io.heliograph.detection.incident.IncidentTracker;
import io.heliograph.detection.model.State;

/**
 * A service's alert state. An alert opens when the evidence stays at or above the threshold, and
 * closes when it stays well below.
 *
 * <p>Each step of waiting delays a real alert by 10 s, but without waiting, every brief spike would
 * alert. So the wait depends on the evidence: noise only grazes the threshold, and a spike starts
 * from nothing, while a fault builds up and passes the threshold clearly. With a threshold of 1 and
 * the standard two steps:
 *
 * <pre>
 * Evidence in consecutive steps   Result
 * 0.1  1.5  0.4                   no alert: a spike
 * 0.1  1.5  1.5                   opens in the second step above 1
 * 0.7  0.9  1.2                   opens in the first step above 1: it has built up
 * 1.05 in every step              opens in the sixth step: it is marginal
 * </pre>
 *
 * <p>The alert closes after 30 consecutive steps below 0.75, so evidence that hovers around 1 gives
 * one alert instead of many.
 */
final class AlertState {

  /** A step counts towards recovery if its evidence is below this fraction of the threshold. */
  static final double RECOVERY_FRACTION = 0.75;

  /** Five minutes of consecutive recovery steps close an alert. */
  static final int RECOVERY_STEPS = IncidentTracker.RESOLVE_SECONDS / Step.SECONDS;

  static final int RECOVERY_SECONDS = RECOVERY_STEPS * Step.SECONDS;

  /**
   * An alert opens one step sooner if the evidence is this multiple of the threshold, and has built
   * up: a brief spike starts from nothing.
   */
  private static final double STRONG = 1.1;

  /** The fraction of the threshold that counts as elevated, and the steps that a build-up needs. */
  private static final double ELEVATED = 0.6;

  private static final int BUILD_UP_STEPS = 3;

  /** The effect of a step. */
  enum Change {
    NONE,
    OPENED,
    CLOSED
  }

  /**
   * Evidence that is not strong must last this many times as long: noise only grazes a threshold.
   */
  private static final int MARGINAL_FACTOR = 3;

  private int stepsAbove;

  /** The consecutive steps of recovery while the alert is open, else those of elevated evidence. */
  private int streak;

  private boolean isOpen;

  boolean isOpen() {
    return isOpen;
  }

  /** The number of steps for which the evidence of trained models must last. */
  static int stepsNeeded(double evidence, double limit, int alertSteps) {
    return evidence < STRONG * limit
        ? IntMath.saturatedMultiply(MARGINAL_FACTOR, alertSteps)
        : alertSteps;
  }

  Change step(double evidence, double limit, int alertSteps) {
    if (isOpen) {
      return countRecoverySteps(evidence < RECOVERY_FRACTION * limit ? streak + 1 : 0);
    }
    stepsAbove = evidence >= limit ? stepsAbove + 1 : 0;
    streak = evidence >= ELEVATED * limit ? streak + 1 : 0;
    boolean isStrong = evidence >= STRONG * limit && streak >= BUILD_UP_STEPS;
    if (stepsAbove < (isStrong ? alertSteps - 1 : alertSteps)) {
      return Change.NONE;
    }
    isOpen = true;
    streak = 0;
    return Change.OPENED;
  }

  /** A step with incomplete data can open an alert, but does not count towards closing one. */
  Change stepIncomplete(double evidence, double limit, int alertSteps) {
    return isOpen && evidence < RECOVERY_FRACTION * limit
        ? Change.NONE
        : step(evidence, limit, alertSteps);
  }

  /** Steps without evidence. */
  Change skip(long steps) {
    if (isOpen) {
      return countRecoverySteps((int) Math.min(RECOVERY_STEPS, streak + steps));
    }
    stepsAbove = 0;
    streak = 0;
    return Change.NONE;
  }

  private Change countRecoverySteps(int steps) {
    streak = steps;
    return streak < RECOVERY_STEPS ? Change.NONE : close();
  }

  /** Closes the alert, whatever the evidence. */
  Change close() {
    isOpen = false;
    stepsAbove = 0;
    streak = 0;
    return Change.CLOSED;
  }

  void transfer(State state) {
    stepsAbove = state.of(stepsAbove);
    streak = state.of(streak);
    isOpen = state.of(isOpen);
  }
}
