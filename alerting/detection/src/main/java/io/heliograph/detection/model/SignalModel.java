package io.heliograph.detection.model;

import io.heliograph.detection.DetectionSignal;

/** The baseline of one signal of a {@link Monitor}, and the anomaly score of its latest steps. */
public abstract sealed class SignalModel permits WindowedModel, SurgeModel, ClimbModel {

  /** The half-width of the 95% range, in standard deviations. */
  static final double BAND = 2;

  /** A major anomaly stops training after an hour, before the baseline has absorbed it. */
  private static final int HOLD_STEPS = 360;

  /** An anomaly that lasts for twelve hours is no daily event, such as a nightly job. */
  private static final int SEASONAL_STEPS_MAX = 12 * 360;

  private final Episode episode = new Episode();

  /** The last scored step. Not serialized: it is read only during that step. */
  private Observation lastStep = Observation.NONE;

  private double lastStepDeviations;

  double deviations;

  /** Set and serialized by {@link GrossFailures}. */
  double grossEvidence;

  /** The steps that the gross evidence comes from. Not serialized: it is set in each step. */
  Observation grossSteps = Observation.NONE;

  public abstract DetectionSignal signal();

  /** The anomaly score of the latest steps, in standard deviations; 0 if they look normal. */
  public final double deviations() {
    return deviations;
  }

  /** The evidence for a gross failure or a {@link SparseRun}; 1 is the default alert threshold. */
  public double grossEvidence() {
    return grossEvidence;
  }

  /** Whether a gross failure is ongoing. */
  public final boolean isGross() {
    return grossEvidence() >= 1;
  }

  /** The number of steps for which an anomaly has been too large to be drift; 0 if none is. */
  long majorSteps() {
    return 0;
  }

  /** Whether the baseline may learn the last step. A fault does not become normal by lasting. */
  final boolean trains() {
    return !(isGross() && hasShortHistory()) && majorSteps() < HOLD_STEPS;
  }

  /** Whether a gross failure would enter the baseline within minutes. */
  boolean hasShortHistory() {
    return true;
  }

  /** The value of the last step for the seasonal baseline, which must not learn a fault either. */
  final double seasonalValue() {
    return isGross() || majorSteps() >= SEASONAL_STEPS_MAX ? lastStep.baseline() : lastStep.seen();
  }

  /** Resets the score after an anomaly has ended, which would otherwise stay high for hours. */
  public abstract void resetScore();

  /** Accepts the values of the ongoing episode as the new baseline. */
  abstract void resetBaseline();

  /**
   * Whether an anomaly exceeds the normal effects of starting a new version: some errors, slightly
   * slower calls, and less traffic.
   */
  public boolean exceedsStartupEffects() {
    return false;
  }

  /** Whether the latest steps themselves deviate, whatever the score. */
  public final boolean isDeviating() {
    return episode.isBuildingUp();
  }

  /** Whether a symptom that starts now has a value. */
  public boolean hasCurrentValue() {
    return exposure(lastStep) > 0 || exposure(episode.observed()) > 0;
  }

  /**
   * Records a step before the baseline is trained on it.
   *
   * @param stepDeviations the deviations of this step alone, positive in the anomalous direction
   */
  final void observe(Observation step, double stepDeviations) {
    lastStep = step;
    lastStepDeviations = stepDeviations;
    if (episode.step(stepDeviations, step, this)) {
      resetScore();
    }
  }

  /** Records a step without calls that is neither scored nor learned. */
  final void skip() {
    lastStep = Observation.IDLE;
  }

  final Episode episode() {
    return episode;
  }

  /**
   * The steps since the ongoing anomaly began, without an earlier drift. At least the last step.
   */
  Observation sinceOnset() {
    Observation steps = episode.sinceOnset();
    if (grossEvidence >= 1 && (exposure(steps) <= 0 || grossSteps.steps() < steps.steps())) {
      steps = grossSteps;
    }
    return exposure(steps) > 0 ? steps : lastStep;
  }

  final Observation lastStep() {
    return lastStep;
  }

  /** The last step, with the baseline that applies during an anomaly. */
  Observation lastStepAgainst(Observation anomaly) {
    return lastStep;
  }

  /**
   * The last step, with the baseline from the start of the anomaly. Used where the current baseline
   * would soon absorb the anomaly.
   */
  final Observation lastStepWithBaselineOf(Observation anomaly) {
    double baseline = exposure(lastStep) * anomaly.baseline() / exposure(anomaly);
    return new Observation(lastStep.steps(), lastStep.calls(), lastStep.seen(), baseline);
  }

  /** The last step's negative log-likelihood, up to a constant. */
  final double loss() {
    return square(lastStepDeviations) / 2;
  }

  /** The distance of values from their baseline, positive in the anomalous direction. */
  double excess(Observation values) {
    return values.seen() - values.baseline();
  }

  final double excessPerCall(Observation values) {
    return exposure(values) == 0 ? 0 : excess(values) / exposure(values);
  }

  /** The distance of values from their baseline, in standard deviations of sampling noise alone. */
  double samplingDeviations(Observation values) {
    return excess(values) / spread(values, 0);
  }

  /** The number of calls that could have been affected, or of steps if calls do not matter. */
  double exposure(Observation values) {
    return values.calls();
  }

  /** The excess per unit of exposure below which a change is not reported. */
  abstract double smallestExcess(Observation anomaly);

  /** The standard deviation of an observation whose excess over the baseline is as given. */
  abstract double spread(Observation values, double excess);

  /** The same for the question whether an anomaly with that excess has ended. */
  double recoverySpread(Observation values, double excess) {
    return spread(values, excess);
  }

  /**
   * @param thresholdDeviations the alert threshold, in standard deviations
   */
  abstract Reading reading(Observation values, double thresholdDeviations);

  static double square(double value) {
    return value * value;
  }
}
