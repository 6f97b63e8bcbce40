package io.heliograph.detection.detector;

import io.heliograph.detection.Step;
import io.heliograph.detection.model.State;

/**
 * A service's alert state. An alert opens when the evidence stays at or above the threshold, and
 * closes when it stays well below.
 */
final class AlertState {

  /** A step counts towards recovery if its evidence is below this fraction of the threshold. */
  static final double RECOVERY_FRACTION = 0.75;

  /** Five minutes of consecutive recovery steps close an alert. */
  static final int RECOVERY_STEPS = 30;

  static final int RECOVERY_SECONDS = RECOVERY_STEPS * Step.SECONDS;

  /** The effect of a step. */
  enum Change {
    NONE,
    OPENED,
    CLOSED
  }

  private int above;
  private int below;
  private boolean isOpen;

  boolean isOpen() {
    return isOpen;
  }

  Change step(double evidence, double limit, int alertSteps) {
    if (isOpen) {
      return countRecoverySteps(evidence < RECOVERY_FRACTION * limit ? below + 1 : 0);
    }
    above = evidence >= limit ? above + 1 : 0;
    if (above < alertSteps) {
      return Change.NONE;
    }
    isOpen = true;
    below = 0;
    return Change.OPENED;
  }

  /** A step with incomplete data can open an alert, but does not count towards closing one. */
  Change stepIncomplete(double evidence, double limit, int alertSteps) {
    return isOpen && evidence < RECOVERY_FRACTION * limit ? Change.NONE : step(evidence, limit, alertSteps);
  }

  /** Steps without evidence. */
  Change skip(long steps) {
    if (isOpen) {
      return countRecoverySteps((int) Math.min(RECOVERY_STEPS, below + steps));
    }
    above = 0;
    return Change.NONE;
  }

  private Change countRecoverySteps(int steps) {
    below = steps;
    return below < RECOVERY_STEPS ? Change.NONE : close();
  }

  /** Closes the alert, whatever the evidence. */
  Change close() {
    isOpen = false;
    above = 0;
    return Change.CLOSED;
  }

  void transfer(State state) {
    above = state.of(above);
    below = state.of(below);
    isOpen = state.of(isOpen);
  }
}
