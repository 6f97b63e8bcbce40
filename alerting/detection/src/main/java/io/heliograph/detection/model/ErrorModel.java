package io.heliograph.detection.model;

import io.heliograph.detection.DetectionSignal;
import io.heliograph.detection.DetectorSettings;

/**
 * Scores failed calls against their baseline ratio, given the number of calls.
 *
 * <p>A ratio alone misleads: one failure in three calls is 33%, and proves nothing. So the model
 * compares the number of failures with the number that the baseline ratio predicts for the same
 * calls, as a Poisson count. It also learns how far that number drifts in health. One step can add
 * only a limited score, so that a single burst does not alert.
 *
 * <p>Example: an operation has had 10,000 calls without a failure. With the prior, its baseline is
 * about 0.01%. One or two failures are improbable, but a score needs at least three. For another
 * operation, 2% is normal. Its ratio must exceed 1.5 * 2% + 0.2% = 3.2%, however many calls it has.
 */
sealed class ErrorModel extends WindowedModel permits TailModel {

  /** The minimum excess of failed calls, in effective counts: about three recent ones. */
  private static final double EXCESS_ERRORS_MIN = 5;

  /** The increase in the error ratio that a new version's startup can explain. */
  private static final double START_ERRORS = 0.03;

  /**
   * The score bonus per time scale; see {@link Window#weight}. Low, because a short burst of errors
   * also lifts the longer windows.
   */
  private static final double[] BONUS = {0, 0.05, 0.25};

  /**
   * Drift is multiplicative: a drifting error ratio must rise by a factor to be reported. This caps
   * that factor.
   */
  private static final double DRIFT_FACTOR_MAX = 3.5;

  private static final double DRIFT_DEVIATIONS = 4.4;

  /**
   * The maximum weight of one failed call, in effective counts. After traffic stops, the variance
   * decays faster than the sums, so a single failure at night would look like many.
   */
  private static final double CALL_WEIGHT_MAX = 2.4;

  /** The baseline's prior is one error in this many calls. */
  static final double PRIOR_CALLS = 200;

  private final SpanWeight weight;
  private final SparseRun run = new SparseRun();

  /** Whether the run counts as a gross failure. */
  private boolean reportsRun;

  private boolean hasShortHistory;

  /** The baseline counts, without the prior. */
  private double baselineErrors;

  private double baselineCalls;

  /** The part of the baseline's calls that only sampling weights stand for. */
  private double unobservedCalls;

  /** The calls that {@link #limitCertainty} has taken from the baseline. */
  private double discountedCalls;

  /** By time scale, in order: errors capped per step; all errors; calls; expected errors. */
  private final double[] sum = new double[Decay.SCALES];

  private final double[] all = new double[Decay.SCALES];
  private final double[] calls = new double[Decay.SCALES];
  private final double[] expected = new double[Decay.SCALES];

  /** The sampling variance for each time scale. */
  private final double[] chance = new double[Decay.SCALES];

  private final Overdispersion[] drift = Overdispersion.of(Decay.SCALES, 0.1);

  ErrorModel(SpanWeight weight) {
    this.weight = weight;
  }

  @Override
  public DetectionSignal signal() {
    return DetectionSignal.ERRORS;
  }

  /** The baseline error ratio. */
  final double baselineShare() {
    return (baselineErrors + 1) / (baselineCalls + PRIOR_CALLS);
  }

  /** The number of calls that the baseline was trained on, with a half-life of a day. */
  final double baselineCalls() {
    return baselineCalls + discountedCalls;
  }

  /** The standard deviation of the errors beyond sampling noise, relative to the baseline. */
  private double drift() {
    return Math.sqrt(drift[0].variance());
  }

  /**
   * The smallest error ratio that would currently score {@code thresholdDeviations} standard
   * deviations.
   */
  final double smallestShare(double thresholdDeviations) {
    double smallest = 1;
    for (int i = 0; i < Decay.SCALES; i++) {
      if (expected[i] > 0) {
        double errors =
            expected[i]
                + thresholdDeviations
                    / window(i).weight(bonus(i))
                    * Math.sqrt(window(i).variance());
        double minErrors = EXCESS_ERRORS_MIN * chance[i] / expected[i];
        smallest = Math.min(smallest, Math.max(errors, minErrors) / calls[i]);
      }
    }
    return Math.min(1, Math.max(smallest, smallestReported(baselineShare())));
  }

  /** The smallest ratio that is reported, given the baseline's. */
  double smallestReported(double share) {
    return 1.5 * share + 0.002;
  }

  @Override
  final void resetBaseline() {
    Observation anomaly = episode().observed();
    if (run.isSuspect() && run.observed().steps() > anomaly.steps()) {
      anomaly = run.observed();
    }
    if (anomaly.calls() > 0) {
      restart(anomaly.seen() / anomaly.calls());
    }
  }

  /** Resets the baseline to the given ratio. */
  final void restart(double share) {
    baselineErrors = share * (baselineCalls + PRIOR_CALLS);
    run.restart(baselineCalls, share);
    resetScore();
  }

  /** Gives the next {@link #restart} the weight of at least this many calls. */
  final void assumeHistory(double historyCalls) {
    addCalls(Math.max(0, historyCalls - baselineCalls));
  }

  private void addCalls(double added) {
    baselineCalls += added;
    unobservedCalls += added * (1 - 1 / weight.weight());
  }

  /**
   * A baseline is only as certain as the spans that were observed. With 1-in-256 sampling, 5,120
   * calls without a failure are 20 spans, and do not show that 2.5% of failures are abnormal. When
   * the sampling ends, the baseline therefore keeps its ratio, but counts as 20 calls.
   */
  private void limitCertainty() {
    double supported = weight.weight() * (baselineCalls - unobservedCalls);
    if (baselineCalls > 2 * supported) {
      discountedCalls += baselineCalls - supported;
      discount(supported / baselineCalls);
      unobservedCalls = supported * (1 - 1 / weight.weight());
    }
  }

  /** Multiplies the counts of the history. */
  void discount(double factor) {
    baselineErrors *= factor;
    baselineCalls *= factor;
    run.discount(factor);
  }

  final SparseRun run() {
    return run;
  }

  /** A model with 1.2 times the standard threshold reports a run only from an evidence of 1.2. */
  final void reportRun(boolean isReported, boolean isInTraining, DetectorSettings settings) {
    double factor = settings.aloneDeviations() / DetectorSettings.STANDARD.aloneDeviations();
    reportsRun = isReported && (factor <= 1 || run.evidence(weight.weight()) >= factor);
    hasShortHistory = isInTraining;
  }

  @Override
  final boolean hasShortHistory() {
    return hasShortHistory || grossEvidence >= 1;
  }

  @Override
  public final double grossEvidence() {
    return Math.max(grossEvidence, reportsRun ? run.evidence(weight.weight()) : 0);
  }

  @Override
  final long majorSteps() {
    return run.evidence(weight.weight()) >= 1 ? run.observed().steps() : 0;
  }

  /** If failures are rare, the episode has only the latest of them. */
  @Override
  final Observation sinceOnset() {
    Observation latest = super.sinceOnset();
    double earlier = run.observed().seen() - latest.seen();
    return run.isSuspect() && earlier >= Math.max(2 * weight.weight(), run.observed().seen() / 4)
        ? run.observed()
        : latest;
  }

  @Override
  public final void resetScore() {
    for (int i = 0; i < Decay.SCALES; i++) {
      sum[i] = expected[i];
      all[i] = expected[i];
    }
  }

  @Override
  public boolean exceedsStartupEffects() {
    Observation anomaly = episode().observed();
    return (anomaly.seen() - anomaly.baseline()) / Math.max(1, anomaly.calls()) > START_ERRORS;
  }

  /**
   * @param minShare replaces the baseline ratio in this step if it is higher
   */
  final void step(double stepCalls, double errors, double minShare, double stepDeviations) {
    limitCertainty();
    double callsPerSpan = weight.weight();
    double expectedNow = stepCalls * Math.max(minShare, baselineShare());
    double stepVariance = callsPerSpan * expectedNow;
    double spread = Math.sqrt(callsPerSpan * (expectedNow + 0.1) + square(drift() * expectedNow));
    observe(new Observation(1, stepCalls, errors, expectedNow), (errors - expectedNow) / spread);
    run.step(lastStep(), callsPerSpan);
    boolean trains = trains();
    double cappedErrors = errors;
    if (errors > callsPerSpan && errors > expectedNow) {
      double cap = maxStepErrors(expectedNow, stepVariance, stepDeviations);
      cappedErrors = Math.min(errors, Math.max(callsPerSpan, cap));
    }
    for (int i = 0; i < Decay.SCALES; i++) {
      double decay = Decay.ofScale(i);
      sum[i] = decay * sum[i] + cappedErrors;
      all[i] = decay * all[i] + errors;
      calls[i] = decay * calls[i] + stepCalls;
      expected[i] = decay * expected[i] + expectedNow;
      chance[i] =
          Math.max(
              decay * decay * chance[i] + stepVariance,
              callsPerSpan * expected[i] / CALL_WEIGHT_MAX);
      if (expected[i] > 0 && learnsDrift() && trains) {
        learnDrift(i);
      }
    }
    scoreWindows();
    if (!trains) {
      return;
    }
    double maxLearnedErrors = expectedNow + 3 * Math.sqrt(stepVariance) + callsPerSpan;
    decayBaseline();
    baselineErrors += Math.min(errors, maxLearnedErrors);
    addCalls(stepCalls);
  }

  /** Adds a step without calls, and does not score it. */
  final void idle() {
    observe(Observation.IDLE, 0);
    run.step(Observation.IDLE, weight.weight());
    for (int i = 0; i < Decay.SCALES; i++) {
      double decay = Decay.ofScale(i);
      sum[i] *= decay;
      all[i] *= decay;
      calls[i] *= decay;
      expected[i] *= decay;
      chance[i] =
          Math.max(decay * decay * chance[i], weight.weight() * expected[i] / CALL_WEIGHT_MAX);
      if (expected[i] > 0) {
        learnDrift(i);
      }
    }
    decayBaseline();
  }

  private void decayBaseline() {
    baselineErrors *= Decay.DAY;
    baselineCalls *= Decay.DAY;
    unobservedCalls *= Decay.DAY;
    discountedCalls *= Decay.DAY;
  }

  /** The errors in a step that raise the shortest sum's score by {@code stepDeviations}. */
  private double maxStepErrors(double expectedNow, double stepVariance, double stepDeviations) {
    double shortestDecay = Decay.ofScale(0);
    double baseline = shortestDecay * expected[0] + expectedNow;
    Window shortest = window(0);
    double cap = stepDeviations + (excess(shortest) > 0 ? shortestDecay * score(shortest) : 0);
    double sumVariance = shortestDecay * shortestDecay * chance[0] + stepVariance;
    double driftRatio = drift[0].variance() * baseline * baseline / sumVariance;
    double scale = baseline / sumVariance;
    return sumOf(cap * cap * (1 + driftRatio) / 2, baseline * scale) / scale
        - shortestDecay * sum[0];
  }

  /**
   * The inverse of {@link Window#likelihood}: an approximation that accounts for the skew of small
   * counts, refined by one step of Newton's method.
   */
  private static double sumOf(double likelihood, double baseline) {
    double seen = baseline + Math.sqrt(2 * likelihood * baseline) + likelihood / 3;
    return seen
        - (Window.likelihood(seen, baseline) - likelihood) / StrictMath.log(seen / baseline);
  }

  /** Whether the current step may widen the normal variation. */
  boolean learnsDrift() {
    return true;
  }

  private void learnDrift(int i) {
    double square = square(expected[i]);
    double cap = 9 * (chance[i] + drift[i].variance() * square) + 1;
    drift[i].learn(Math.min(square(sum[i] - expected[i]), cap) - chance[i], square);
  }

  @Override
  final int windows() {
    return Decay.SCALES;
  }

  @Override
  final double bonus(int window) {
    return BONUS[window];
  }

  @Override
  final Window window(int i) {
    double driftVariance = drift[i].variance() * square(expected[i]);
    return new Window(sum[i], all[i], expected[i], chance[i], driftVariance, calls[i]);
  }

  /** After a long time without calls, the variance has decayed to zero. */
  @Override
  final double excess(Window window) {
    return window.chance() > 1e-12 ? window.capped() - window.expected() : 0;
  }

  @Override
  final double score(Window window) {
    return window.countDeviations();
  }

  @Override
  final double samplingDeviations(Observation values) {
    return values.countDeviations(weight.weight());
  }

  @Override
  final boolean isReportable(Window window) {
    double drifted =
        StrictMath.exp(DRIFT_DEVIATIONS * Math.sqrt(window.drift()) / window.expected());
    return excess(window) * window.expected() / window.chance() >= EXCESS_ERRORS_MIN
        && window.all() > Math.min(drifted, DRIFT_FACTOR_MAX) * window.expected()
        && window.all() > window.size() * smallestReported(window.expected() / window.size());
  }

  /** The baseline of an operation with little history would soon include the anomaly. */
  @Override
  final Observation lastStepAgainst(Observation anomaly) {
    return lastStepWithBaselineOf(anomaly);
  }

  @Override
  final double smallestExcess(Observation anomaly) {
    double share = anomaly.baseline() / anomaly.calls();
    return smallestReported(share) - share;
  }

  @Override
  final double spread(Observation values, double excess) {
    double baseline = values.baseline();
    return Math.sqrt(weight.weight() * (baseline + excess) + square(drift() * baseline));
  }

  @Override
  Reading reading(Observation values, double thresholdDeviations) {
    double count = Math.max(1, values.calls());
    double share = values.baseline() / count;
    double half = BAND * Math.sqrt(weight.weight() * share / count + square(drift() * share));
    return new Reading(
        values.seen() / count,
        Math.max(0, share - half),
        Math.min(1, share + half),
        smallestShare(thresholdDeviations),
        0);
  }

  void transfer(State state) {
    baselineErrors = state.of(baselineErrors);
    baselineCalls = state.of(baselineCalls);
    deviations = state.of(deviations);
    for (int i = 0; i < Decay.SCALES; i++) {
      sum[i] = state.of(sum[i]);
      all[i] = state.of(all[i]);
      calls[i] = state.of(calls[i]);
      expected[i] = state.of(expected[i]);
      chance[i] = state.of(chance[i]);
      drift[i].transfer(state);
    }
    run.transfer(state);
    reportsRun = state.of(reportsRun);
    hasShortHistory = state.of(hasShortHistory);
    unobservedCalls = state.of(unobservedCalls);
    discountedCalls = state.of(discountedCalls);
  }
}
