package io.heliograph.detection.model;

import io.heliograph.detection.DetectionSignal;
import io.heliograph.detection.Step;
import io.heliograph.detection.calendar.LocalStep;

/**
 * Detects a drop in an operation's traffic below both its recent level and its seasonal baseline.
 *
 * <p>Compared only with the season, every quiet day would be a drop. Compared only with the last
 * minutes, every evening and the end of every spike would be one. So the expected calls are those
 * of the season, multiplied by the lower of two levels: the ratio of observed to seasonal calls in
 * the last minutes (fast), and in the last day (slow). Calls are modelled as counts, so a drop at
 * low traffic is weaker evidence.
 *
 * <p>Example: the season has 100 calls per step. On a day with 70, the fast level settles at 0.7,
 * and a drop is reported only below 60% of that, 42 calls. After an hour at 300, the slow level has
 * hardly moved, so the return to 100 is no drop.
 */
final class TrafficModel extends WindowedModel {

  /** A drop is reported only if traffic falls below this fraction of the expected value. */
  private static final double REMAINING_FRACTION_MAX = 0.6;

  /** The score above which a drop is not accepted as the new level. */
  private static final double DROP_SCORE = 3;

  /** With fewer recent calls than this, the fast level mostly follows the other services. */
  private static final double FAST_CALLS = 300;

  private static final double[] BONUS = {0, 0.2, 0.25};

  private final SpanWeight weight;

  /** Observed and seasonal calls over the last minutes (fast) and the last day (slow). */
  private double fastCalls;

  private double fastBaseline;
  private double slowCalls;

  private double slowBaseline;

  /** Calls per step over the last minutes. Serves as the baseline until a seasonal one exists. */
  private double recentCalls;

  /** By time scale, in order: calls with each step's drop capped; all calls; expected calls. */
  private final double[] sum = new double[Decay.SCALES];

  private final double[] all = new double[Decay.SCALES];
  private final double[] expected = new double[Decay.SCALES];

  /** The sampling variance for each time scale. */
  private final double[] chance = new double[Decay.SCALES];

  private final Overdispersion[] drift = Overdispersion.of(Decay.SCALES, 0.01);

  private double baselineNow;

  /** See {@link ServiceStep#tenantLevel}. */
  private double tenantLevel = 1;

  TrafficModel(SpanWeight weight) {
    this.weight = weight;
  }

  @Override
  public DetectionSignal signal() {
    return DetectionSignal.TRAFFIC;
  }

  /** The baseline calls of the latest step. */
  double baselineCalls() {
    return baselineNow;
  }

  /** The calls per step in the shortest window. */
  double currentCalls() {
    return all[0] * (1 - Decay.ofScale(0));
  }

  /** The calls per step that the shortest window lacks; 0 unless that is a reportable drop. */
  double lostCalls() {
    return isReportable(window(0)) ? expected[0] * (1 - Decay.ofScale(0)) - currentCalls() : 0;
  }

  /** The calls that the season's current step should have at least; 0 if that is unknown. */
  double leastCalls(Season season) {
    return season.isKnown() && slowBaseline > 0 ? expected(season.baselineCalls(), season) : 0;
  }

  /** Whether the latest step had far more calls than is normal for its time. */
  boolean isSpike(Season season) {
    return season.isKnown() && isSpike(lastStep().calls(), season.baselineCalls() * slowLevel());
  }

  private boolean isSpike(double calls, double known) {
    return calls > 1.5 * known + 3 * Math.sqrt(weight.weight() * known) + 3 * weight.weight();
  }

  private double slowLevel() {
    return slowCalls / slowBaseline;
  }

  private double fastLevel() {
    return (fastCalls + FAST_CALLS * slowLevel() * tenantLevel) / (fastBaseline + FAST_CALLS);
  }

  private double expected(double baseline, Season season) {
    double lowest = season.isKnown() ? season.lowestCalls() : baseline;
    return Math.min(baseline, 1.1 * lowest) * Math.min(fastLevel(), slowLevel());
  }

  /** The standard deviation of a step's calls beyond sampling noise, relative to the baseline. */
  double drift() {
    return Math.sqrt(drift[0].variance());
  }

  /**
   * The largest fraction of baseline traffic that would currently score {@code thresholdDeviations}
   * standard deviations.
   *
   * @return 0 if even a total loss of traffic would score less
   */
  private double smallestLoss(double thresholdDeviations) {
    double fraction = 0;
    for (int i = 0; i < Decay.SCALES; i++) {
      double loss =
          thresholdDeviations / window(i).weight(bonus(i)) * Math.sqrt(window(i).variance());
      fraction = Math.max(fraction, 1 - loss / Math.max(1e-9, expected[i]));
    }
    return Math.min(fraction, REMAINING_FRACTION_MAX);
  }

  @Override
  void resetBaseline() {
    Observation anomaly = episode().observed();
    if (anomaly.steps() > 0) {
      double factor = anomaly.seen() / Math.max(1e-3, anomaly.baseline());
      fastCalls *= factor;
      slowCalls *= factor;
      resetScore();
    }
  }

  /** Restarts the levels from one step. They adapt fast at first, like those of a new operation. */
  void restart(Season season, double calls) {
    recentCalls = calls;
    baselineNow = calls;
    fastBaseline = seasonCalls(season, calls);
    slowBaseline = fastBaseline;
    fastCalls = season.isKnown() ? calls : fastBaseline;
    slowCalls = fastCalls;
  }

  @Override
  public void resetScore() {
    for (int i = 0; i < Decay.SCALES; i++) {
      sum[i] = expected[i];
      all[i] = expected[i];
    }
  }

  @Override
  public boolean hasCurrentValue() {
    return true;
  }

  /** The calls of the last minutes, with those that the last day's level predicts. */
  Observation recent() {
    return slowBaseline == 0
        ? Observation.NONE
        : new Observation(0, fastCalls, fastCalls, fastBaseline * slowLevel());
  }

  void step(ServiceStep service, Season season, double calls) {
    LocalStep time = service.time();
    tenantLevel = service.tenantLevel();
    if (time.isClosed() || season.mayClose()) {
      baselineNow = calls;
      recentCalls = calls;
      observe(new Observation(1, calls, calls, calls), 0);
      resetScore();
      scoreWindows();
      return;
    }
    double baseline = seasonCalls(season, calls);
    if (!isGross()) {
      recentCalls =
          slowBaseline > 0 ? recentCalls + (1 - Decay.MINUTES) * (calls - recentCalls) : calls;
    }
    if (slowBaseline == 0) {
      fastCalls = calls + 1;
      slowCalls = calls + 1;
      fastBaseline = baseline + 1;
      slowBaseline = baseline + 1;
    }
    baselineNow = baseline * fastLevel();
    Observation step = new Observation(1, calls, calls, baselineNow);
    observe(step, excess(step) / spread(step, 0));
    compare(calls, Math.max(1e-6, expected(baseline, season)), service.stepDeviations());
    if (!season.isAtEdge() && !isGross()) {
      learn(calls, baseline);
    }
  }

  private double seasonCalls(Season season, double calls) {
    if (season.isKnown()) {
      return Math.max(1e-3, season.baselineCalls());
    }
    return Math.max(1e-3, slowBaseline > 0 ? recentCalls : calls);
  }

  private void compare(double calls, double expectedNow, double stepDeviations) {
    double decayFactor = Decay.ofScale(0);
    double nextExpected = decayFactor * expected[0] + expectedNow;
    double stepVariance = weight.weight() * expectedNow;
    double spread =
        Math.sqrt(
            decayFactor * decayFactor * chance[0]
                + stepVariance
                + drift[0].variance() * nextExpected * nextExpected);
    // A surplus is limited too, or it would hide a later drop.
    double cappedCalls =
        Math.clamp(
            calls, expectedNow - stepDeviations * spread, expectedNow + stepDeviations * spread);
    for (int i = 0; i < Decay.SCALES; i++) {
      double decay = Decay.ofScale(i);
      sum[i] = decay * sum[i] + cappedCalls;
      all[i] = decay * all[i] + Math.min(calls, cappedCalls);
      expected[i] = decay * expected[i] + expectedNow;
      chance[i] = decay * decay * chance[i] + stepVariance;
      if (!isGross()) {
        double variance = chance[i] + drift[i].variance() * square(expected[i]);
        drift[i].learn(
            Math.min(square(sum[i] - expected[i]), 9 * variance) - chance[i], square(expected[i]));
      }
    }
    scoreWindows();
  }

  /**
   * Updates the levels. Drops and spikes get a low weight, so they change the level only slowly.
   */
  private void learn(double calls, double baseline) {
    double slowLevel = slowLevel();
    double known = baseline * Math.max(fastCalls / fastBaseline, slowLevel);
    double trust = deviations > DROP_SCORE ? 0.1 : isSpike(calls, known) ? 0.05 : 1;
    double decayFactor = 1 - (1 - Decay.MINUTES) * trust;
    fastCalls = decayFactor * fastCalls + trust * Math.min(calls, 2 * known + 10);
    fastBaseline = decayFactor * fastBaseline + trust * baseline;
    slowCalls = Decay.DAY * slowCalls + Math.min(calls, 3 * baseline * slowLevel + 10);
    slowBaseline = Decay.DAY * slowBaseline + baseline;
  }

  @Override
  int windows() {
    return Decay.SCALES;
  }

  @Override
  double bonus(int window) {
    return BONUS[window];
  }

  @Override
  Window window(int i) {
    double driftVariance = drift[i].variance() * square(expected[i]);
    return new Window(sum[i], all[i], expected[i], chance[i], driftVariance, 0);
  }

  @Override
  double excess(Window window) {
    return window.expected() - window.capped();
  }

  @Override
  double score(Window window) {
    return window.countDeviations();
  }

  @Override
  double samplingDeviations(Observation values) {
    return values.countDeviations(weight.weight());
  }

  @Override
  boolean isReportable(Window window) {
    return window.all() < REMAINING_FRACTION_MAX * window.expected();
  }

  @Override
  double excess(Observation values) {
    return values.baseline() - values.seen();
  }

  @Override
  double exposure(Observation values) {
    return values.baseline();
  }

  @Override
  double smallestExcess(Observation anomaly) {
    return 1 - REMAINING_FRACTION_MAX;
  }

  @Override
  double spread(Observation values, double excess) {
    return Math.sqrt(
        weight.weight() * (values.baseline() + 1) + square(drift() * values.baseline()));
  }

  @Override
  Reading reading(Observation values, double thresholdDeviations) {
    double seconds = Math.max(1, values.steps()) * (double) Step.SECONDS;
    double baseline = values.baseline();
    double half = BAND * Math.sqrt(weight.weight() * baseline + square(drift() * baseline));
    return new Reading(
        values.seen() / seconds,
        Math.max(0, baseline - half) / seconds,
        (baseline + half) / seconds,
        baseline * smallestLoss(thresholdDeviations) / seconds,
        0);
  }

  void transfer(State state) {
    fastCalls = state.of(fastCalls);
    fastBaseline = state.of(fastBaseline);
    slowCalls = state.of(slowCalls);
    recentCalls = state.of(recentCalls);
    slowBaseline = state.of(slowBaseline);
    deviations = state.of(deviations);
    baselineNow = state.of(baselineNow);
    tenantLevel = state.of(tenantLevel);
    for (int i = 0; i < Decay.SCALES; i++) {
      sum[i] = state.of(sum[i]);
      all[i] = state.of(all[i]);
      expected[i] = state.of(expected[i]);
      chance[i] = state.of(chance[i]);
      drift[i].transfer(state);
    }
  }
}
