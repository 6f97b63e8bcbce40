package io.heliograph.detection.model;

import io.heliograph.detection.DetectorSettings;
import io.heliograph.detection.DurationCounts;
import io.heliograph.detection.Operation;
import io.heliograph.detection.Step;
import io.heliograph.detection.calendar.LocalStep;
import java.util.List;
import java.util.function.DoublePredicate;

/**
 * The seasonal baseline of one operation, or of the calls between two services, and the anomaly
 * scores of its latest steps.
 */
public final class OperationModel extends Monitor {

  /** The score at which a step is treated as a fault when training the seasonal pattern. */
  static final double FAULTY = 4;

  /** The cap on one step's loss, so that one step cannot dominate a day's mean. */
  private static final double LOSS_MAX = 50;

  /**
   * The minimum slowdown, in log units, for steady counts without a histogram. There, a slow tail
   * or one slow instance shows only as a small rise of the mean.
   */
  private static final double SMALLEST_RISE_WITHOUT_TAIL = 0.04;

  /** The time in the network is often a small part of a call, so it must double. */
  private static final double SMALLEST_NETWORK_RISE = StrictMath.log(2);

  /** The factors from which a slowdown of less than a millisecond matters. */
  static final double FAST_SLOWDOWN = 1.5;

  private static final double FAST_CALL_SLOWDOWN = 2;

  /** An operation can miss this many calls before its loss of traffic is suspect. */
  private static final double MISSED_CALLS_MAX = 2;

  private final Operation.Role role;
  private final boolean isConsumer;
  private final SpanWeight weight = new SpanWeight();
  private final Season season = new Season();
  private final TrafficModel traffic = new TrafficModel(weight);
  private final ErrorModel errors = new ErrorModel(weight);
  private final DurationModel duration = new DurationModel(weight);
  private final TailModel tail = new TailModel(weight);
  private final GrossFailures gross;
  private final List<SignalModel> signals;

  public OperationModel(Operation operation, long firstUnixSeconds) {
    super(operation, firstUnixSeconds);
    role = operation.role();
    isConsumer = operation.isConsumer();
    gross = new GrossFailures(operation, traffic, errors, duration, tail);
    signals =
        switch (role) {
          case CALL -> List.of(errors, duration);
          case NETWORK -> List.of(duration);
          default -> List.of(traffic, errors, duration, tail);
        };
  }

  @Override
  public List<SignalModel> signals() {
    return signals;
  }

  public boolean isConsumer() {
    return isConsumer;
  }

  public boolean isTrained(long unixSeconds, int learningSeconds) {
    return unixSeconds - firstUnixSeconds() >= learningSeconds;
  }

  /** The tail trains on its own, because histograms may begin later than the other counts. */
  @Override
  public boolean isTrained(SignalModel signal, long unixSeconds, int learningSeconds) {
    return isTrained(unixSeconds, learningSeconds)
        && (!(signal instanceof TailModel) || tail.steps() * Step.SECONDS >= learningSeconds);
  }

  @Override
  public void begin(LocalStep time) {
    if (role == Operation.Role.SPANS) {
      moveSeason(time);
    }
  }

  /** The season of calls is read only for their own scores, so it need not move in idle steps. */
  private void moveSeason(LocalStep time) {
    season.move(time, duration.level(), weight.weight());
  }

  @Override
  public void shiftClock(int seconds) {
    season.shift(seconds);
  }

  @Override
  void score(ServiceStep step) {

    moveSeason(step.time());
    double maxStepDeviations = step.stepDeviations();
    weight.step(calls, statedWeight);
    if (role == Operation.Role.SPANS) {
      traffic.step(step, season, (double) calls);
      tail.step(durations, season.highestSlowShare(), maxStepDeviations);
    }
    errors.step((double) calls, (double) failed, 0, maxStepDeviations);
    duration.step(
        (double) calls,
        sumLogMillis,
        season.forecast(smallestRise(step), fastFactor()),
        maxStepDeviations);
    boolean isFaulty =
        Math.max(traffic.deviations(), Math.max(duration.deviations(), tail.deviations()))
            >= FAULTY;
    season.count(calls, duration.seasonalValue(), tail.seasonalValue(), isFaulty);
  }

  @Override
  int idleStepsMax() {
    if (isSuspect() || tail.isSuspect() || isConsumer) {
      return 0;
    }
    return role == Operation.Role.SPANS
        ? (int) (MISSED_CALLS_MAX / Math.max(season.highestCalls(), baselineCalls()))
        : Integer.MAX_VALUE;
  }

  private boolean isSuspect() {
    return traffic.isSuspect() || errors.isSuspect() || duration.isSuspect();
  }

  @Override
  void trainIdle(ServiceStep step, int steps) {
    moveSeason(step.time());
    for (int i = 0; i < steps; i++) {
      if (role == Operation.Role.SPANS) {
        traffic.step(step, season, 0);
        tail.step(DurationCounts.NONE, 0, step.stepDeviations());
      }
      errors.idle();
      duration.idle();
      gross.idle();
      season.count(0, 0, 0, false);
    }
  }

  @Override
  public void clearEvidence(SignalModel signal) {
    super.clearEvidence(signal);
    gross.clear(signal);
    if (signal instanceof ErrorModel counted) {
      counted.run().discard();
    }
  }

  /** Takes the counts of the current step as the new level of traffic. */
  public void acceptTraffic() {
    traffic.restart(season, (double) calls);
    clearEvidence(traffic);
  }

  /** Passes over a step without calls, which is neither scored nor learned. */
  public void skip() {
    signals.forEach(SignalModel::skip);
  }

  /**
   * Checks the step that was just scored or skipped for gross failures and small shares.
   *
   * @param isStarting whether the service has just been deployed
   * @param areProducersSteady whether messages are still sent to a consumer with the given baseline
   *     calls per step
   */
  public void scoreGrossFailures(
      long unixSeconds,
      boolean isStarting,
      DetectorSettings settings,
      DoublePredicate areProducersSteady) {
    if (role == Operation.Role.NETWORK || isTrained(unixSeconds, settings.learningSeconds())) {
      gross.stepTrained(isStarting, settings);
    } else {
      gross.step(unixSeconds - firstUnixSeconds(), isStarting, settings, areProducersSteady);
    }
  }

  /** The least time until a gross failure can be reported; 0 if it can be now. */
  public long secondsUntilAlerts(long unixSeconds) {
    return gross.secondsUntilReady(unixSeconds - firstUnixSeconds());
  }

  @Override
  public void resetBaseline() {
    super.resetBaseline();
    gross.clear();
  }

  /** Without histograms, a small rise of the mean is the only sign of a few very slow calls. */
  private double fastFactor() {
    if (role != Operation.Role.SPANS) {
      return FAST_CALL_SLOWDOWN;
    }
    return tail.steps() == 0 ? 1 : FAST_SLOWDOWN;
  }

  private double smallestRise(ServiceStep step) {
    if (role == Operation.Role.NETWORK) {
      return SMALLEST_NETWORK_RISE;
    }
    boolean isMeanOnly = role == Operation.Role.SPANS && tail.steps() == 0;
    // A new version, a load spike, a job and a market's open change the mean by a few percent too.
    if (!isMeanOnly
        || step.hasNewVersion()
        || season.hasDurationEdge()
        || season.isAtEdge()
        || traffic.isSpike(season)) {
      return DurationModel.SMALLEST_RISE;
    }
    return Math.clamp(
        4 * duration.drift(), SMALLEST_RISE_WITHOUT_TAIL, DurationModel.SMALLEST_RISE);
  }

  /** Discards a step in which spans are missing. Only a gap that recurs enters the baseline. */
  public void discardAsMissing() {
    if (season.isKnown()) {
      season.count(calls, sumLogMillis, 0, true);
    }
    discardCounts();
  }

  /** Raises the scores that a service's other operations confirm. All must have been scored. */
  public static void corroborate(List<OperationModel> operations, ServiceStep step) {
    if (operations.size() > 1
        && operations.stream().anyMatch(one -> !one.isIdle() && one.isSuspect())) {
      operations.forEach(operation -> operation.wake(step));
      WindowedModel.corroborate(operations, one -> one.traffic);
      WindowedModel.corroborate(operations, one -> one.errors);
      WindowedModel.corroborate(operations, one -> one.duration);
    }
  }

  /** The traffic of some operations in the last minutes, relative to their last day's level. */
  public static double recentLevel(List<OperationModel> operations) {
    Observation sum = Observation.NONE;
    for (OperationModel operation : operations) {
      sum = sum.plus(operation.traffic.recent());
    }
    return (sum.seen() + 1) / (sum.baseline() + 1);
  }

  /** The last step's negative log-likelihood, up to a constant. */
  public double loss() {
    return isIdle() ? 0 : Math.min(LOSS_MAX, traffic.loss() + errors.loss() + duration.loss());
  }

  /**
   * The minimum detectable error ratio at a threshold of {@code thresholdDeviations} deviations.
   */
  public double smallestErrorShare(
      double thresholdDeviations, long unixSeconds, DetectorSettings settings) {
    double smallest = errors.smallestShare(thresholdDeviations);
    if (isTrained(unixSeconds, settings.learningSeconds())) {
      return smallest;
    }
    double limit = thresholdDeviations / settings.aloneDeviations();
    double rise =
        limit
            * Math.min(
                SparseRun.minRise(errors.baselineShare()),
                gross.minErrorRise(unixSeconds - firstUnixSeconds(), settings));
    return Math.clamp(errors.baselineShare() + rise, smallest, 1);
  }

  /**
   * The minimum detectable slowdown factor at a threshold of {@code thresholdDeviations}
   * deviations.
   */
  public double smallestSlowdown(
      double thresholdDeviations, long unixSeconds, DetectorSettings settings) {
    double smallest = duration.smallestRise(thresholdDeviations);
    if (isTrained(unixSeconds, settings.learningSeconds())) {
      return StrictMath.exp(smallest);
    }
    double limit = thresholdDeviations / settings.aloneDeviations();
    double rise = limit * gross.minSlowdown(unixSeconds - firstUnixSeconds(), settings);
    return StrictMath.exp(Math.max(smallest, rise));
  }

  /** The last scored step's baseline calls. */
  public double baselineCalls() {
    return traffic.baselineCalls();
  }

  /** The standard deviation of the calls around their baseline, beyond sampling noise. */
  public double driftCalls() {
    // At a time that may be closed, the baseline is only the last step's count.
    return baselineCalls() * (season.mayClose() ? 1 : traffic.drift());
  }

  /** The calls per step in about the last minute. */
  public double currentCalls() {
    return traffic.currentCalls();
  }

  /** The calls per step that were lost in about the last minute; 0 unless traffic has dropped. */
  public double lostCalls() {
    return traffic.lostCalls();
  }

  /** The estimated number of calls that each span represents. */
  public double spanWeight() {
    return weight.weight();
  }

  /** Whether the time of day of the current step is trained. */
  public boolean hasSeasonalBaseline() {
    return season.isKnown();
  }

  /** The calls that the current step should have at least; 0 if its time of day is untrained. */
  public double leastCalls() {
    return traffic.leastCalls(season);
  }

  /** The calls of the current step on a normal day, or of recent steps if that is unknown. */
  public double normalCalls() {
    return season.isKnown() ? season.baselineCalls() : baselineCalls();
  }

  @Override
  void transferModels(State state) {
    weight.transfer(state);
    season.transfer(state);
    traffic.transfer(state);
    errors.transfer(state);
    duration.transfer(state);
    traffic.episode().transfer(state);
    errors.episode().transfer(state);
    duration.episode().transfer(state);
    tail.transfer(state);
    gross.transfer(state);
  }
}
