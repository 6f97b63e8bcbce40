package io.heliograph.detection.model;

import io.heliograph.detection.DetectionSignal;
import io.heliograph.detection.Step;

/**
 * Detects an error pattern that is new or much more frequent than its baseline. Error logs come in
 * bursts, so the score depends more on how long a surge lasts than on its size: it is a cumulative
 * sum (CUSUM) of log-likelihood ratios, of which each step can add only a little.
 */
final class SurgeModel extends SignalModel {

  /** The minimum baseline per step, which also applies to a new pattern. */
  private static final double BASELINE_MIN = 0.02;

  /** The two hypotheses, as multiples of the baseline. The sum grows above about five times it. */
  private static final double NORMAL = 2;

  private static final double SURGE = 10;
  private static final double LOG_RATIO = StrictMath.log(SURGE / NORMAL);
  private static final double BREAK_EVEN = (SURGE - NORMAL) / LOG_RATIO;

  /** The cap on one step's evidence. With the default threshold, a surge must last 160 s. */
  private static final double STEP_EVIDENCE_MAX = 1.5;

  /** Five minutes without an occurrence end a surge. */
  private static final int QUIET_STEPS = 30;

  /** Occurrences per step over the last hours, at the service's normal traffic. */
  private double rate;

  private double sum;
  private int quietSteps;

  @Override
  public DetectionSignal signal() {
    return DetectionSignal.SURGE;
  }

  /**
   * @param seasonal the occurrences per step that are normal at this time of day
   */
  void step(ServiceStep step, double count, double seasonal) {
    double load = step.load();
    // The rate may follow the sampling probability: log records have no sampling weight, and
    // training clips the weighted count of an exception.
    double baseline = Math.max(rate * step.samplingRise(), seasonal) * load;
    double expected = Math.max(BASELINE_MIN * load, baseline);
    observe(
        new Observation(1, count, count, baseline),
        (count - NORMAL * expected) / Math.sqrt(NORMAL * expected + 0.1));
    quietSteps = count > 0 ? 0 : Math.min(QUIET_STEPS, quietSteps + 1);
    double evidence = count * LOG_RATIO - (SURGE - NORMAL) * expected;
    sum =
        quietSteps == QUIET_STEPS
            ? 0
            : Math.max(0, sum + Math.clamp(evidence, -STEP_EVIDENCE_MAX, STEP_EVIDENCE_MAX));
    deviations = Math.sqrt(2 * sum);
    if (!isGross()) {
      rate += (1 - Decay.HOURS) * (Math.min(count, SURGE * expected + 1) / load - rate);
    }
  }

  @Override
  public void resetScore() {
    sum = 0;
  }

  @Override
  void resetBaseline() {
    Observation anomaly = episode().observed();
    if (anomaly.steps() > 0) {
      rate = Math.max(rate, anomaly.seen() / anomaly.steps());
    }
    resetScore();
  }

  /** A burst at startup is too short to score, so a longer surge is real. */
  @Override
  public boolean exceedsStartupEffects() {
    return true;
  }

  @Override
  Observation lastStepAgainst(Observation anomaly) {
    return lastStepWithBaselineOf(anomaly);
  }

  @Override
  double exposure(Observation values) {
    return (double) values.steps();
  }

  @Override
  double smallestExcess(Observation anomaly) {
    return (BREAK_EVEN - 1) * Math.max(BASELINE_MIN, anomaly.baseline() / anomaly.steps());
  }

  @Override
  double spread(Observation values, double excess) {
    return Math.sqrt(Math.max(1, values.baseline() + excess));
  }

  @Override
  Reading reading(Observation values, double thresholdDeviations) {
    double steps = Math.max(1, values.steps());
    double seconds = steps * Step.SECONDS;
    double baseline = values.baseline() < BASELINE_MIN * steps ? 0 : values.baseline();
    double half = BAND * Math.sqrt(baseline);
    return new Reading(
        values.seen() / seconds,
        Math.max(0, baseline - half) / seconds,
        (baseline + half) / seconds,
        BREAK_EVEN * Math.max(BASELINE_MIN * steps, baseline) / seconds,
        0);
  }

  void transfer(State state) {
    rate = state.of(rate);
    sum = state.of(sum);
    quietSteps = state.of(quietSteps);
    deviations = state.of(deviations);
    episode().transfer(state);
  }
}
