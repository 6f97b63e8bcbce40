package io.heliograph.detection.model;

/**
 * The latest steps of one signal, from the first that exceeded the minimum for a {@linkplain
 * GrossFailures gross failure}. Unlike an {@link Episode}, it does not begin with a small
 * deviation, which would dilute its mean.
 */
final class GrossRun {

  /** The number of gross steps that a failure needs. A pause of 30 s can touch four. */
  private static final int GROSS_STEPS_MIN = 5;

  /** A run ends after this many consecutive normal steps with calls. */
  private static final int NORMAL_STEPS_MAX = 3;

  /** A run also ends five minutes after its last gross step, in case there are no calls. */
  private static final int STEPS_SINCE_GROSS_MAX = 30;

  private final SignalModel model;

  private Observation observed = Observation.NONE;
  private int grossSteps;
  private int normalSteps;
  private int stepsSinceGross;
  private boolean isDismissed;

  GrossRun(SignalModel model) {
    this.model = model;
  }

  /**
   * Adds the step that the model has just scored.
   *
   * @param minExcess the excess per unit of exposure at which a step is gross
   */
  void step(double minExcess) {
    Observation step = model.lastStep();
    double exposure = model.exposure(step);
    if (exposure > 0 && model.excess(step) >= minExcess * exposure) {
      grossSteps++;
      normalSteps = 0;
      stepsSinceGross = 0;
    } else {
      normalSteps += exposure > 0 ? 1 : 0;
      stepsSinceGross++;
    }
    observed = observed.plus(step);
    model.grossSteps = observed;
    if (grossSteps == 0
        || normalSteps >= NORMAL_STEPS_MAX
        || stepsSinceGross >= STEPS_SINCE_GROSS_MAX) {
      clear();
    }
  }

  /**
   * The run's size relative to the minimum, or its significance relative to the threshold if that
   * is less. 0 if the run is short, or if the signal has often varied as much.
   *
   * @param thresholdDeviations the alert threshold, in standard deviations of sampling noise
   * @param band the half-width of the normal range, in standard deviations that include drift
   */
  double evidence(double minExcess, double thresholdDeviations, double band) {
    double excess = model.excess(observed);
    if (isDismissed
        || grossSteps < GROSS_STEPS_MIN
        || !model.hasCurrentValue()
        || excess < band * model.spread(observed, 0)) {
      return 0;
    }
    return Math.min(
        excess / (minExcess * model.exposure(observed)),
        model.samplingDeviations(observed) / thresholdDeviations);
  }

  /** Adds a step without calls. */
  void idle() {
    if (grossSteps > 0) {
      step(0);
    }
  }

  boolean isOf(SignalModel signal) {
    return model.equals(signal);
  }

  Observation observed() {
    return observed;
  }

  /** Gives the run no evidence from now on, because it has a harmless explanation. */
  void dismiss() {
    isDismissed = true;
  }

  void clear() {
    observed = Observation.NONE;
    grossSteps = 0;
    normalSteps = 0;
    stepsSinceGross = 0;
    isDismissed = false;
    model.grossEvidence = 0;
  }

  void transfer(State state) {
    grossSteps = state.of(grossSteps);
    if (grossSteps > 0) {
      observed = observed.transfer(state);
      normalSteps = state.of(normalSteps);
      stepsSinceGross = state.of(stepsSinceGross);
      isDismissed = state.of(isDismissed);
      model.grossEvidence = state.of(model.grossEvidence);
    }
  }
}
