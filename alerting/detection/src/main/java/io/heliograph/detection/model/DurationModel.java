package io.heliograph.detection.model;

import io.heliograph.detection.DetectionSignal;

/**
 * Scores whether calls take longer than in the last hours, or than in the last minutes.
 *
 * <p>A plain mean follows outliers. If one of 100 calls takes 10 s instead of 10 ms, it rises
 * elevenfold. The model therefore uses the mean of the logarithms, which rises by only 7% there,
 * but doubles when all calls take twice as long. {@link TailModel} scores the outliers.
 *
 * <p>That mean is compared with two {@link DurationLevel}s. The level of the last hours shows a
 * slowdown that builds up gradually. The level of the last minutes shows a sudden one, also for an
 * operation whose latency wanders so much that the first comparison tolerates it.
 */
final class DurationModel extends WindowedModel {

  /** The default minimum change in log units: about 10%, whatever the duration. */
  static final double SMALLEST_RISE = 0.10;

  /** A slowdown by this many milliseconds matters, even if it is a small factor. */
  private static final double NOTICEABLE_MILLIS = 1;

  /** The minimum effective number of calls in a window. */
  private static final double CALLS_MIN = 8;

  /** The log of the slowdown that a new version's startup can explain: a factor of two. */
  private static final double START_SLOWDOWN = StrictMath.log(2);

  /** After this many steps with calls, the estimates move at their normal rates. */
  private static final int SETTLED_STEPS = 2_000;

  /** The steps with calls in which a new process is expected to warm up. */
  private static final int WARM_UP_STEPS = 30;

  /** A speed-up during those steps, in log units, that shows a warm-up. */
  private static final double WARM_UP_FALL = 0.15;

  private static final double[] BONUS = {0, 0.22, 0.35, 0};

  private final SpanWeight weight;
  private final DurationLevel hours = new DurationLevel(Decay.HOURS, Decay.SCALES);
  private final DurationLevel minutes = new DurationLevel(Decay.SHORT, 1);

  /** The variance of a single log duration, estimated from the differences between step means. */
  private double variance = 0.5;

  /** The mean and the calls of the last step with calls; 0 calls if there was none. */
  private double lastMean;

  private double lastCalls;

  private int steps;
  private double smallestRise = SMALLEST_RISE;

  /** The minimum change of a window. Not serialized: it is read only during its step. */
  private double smallestWindowRise;

  /**
   * The expectation for one step, in log units.
   *
   * @param offset the expected offset of the mean from its level, such as the seasonal offset
   * @param toleratedFall an additional decrease that is ignored; {@code toleratedRise} is the same
   *     for an increase
   * @param smallestRise the minimum change
   * @param fastFactor the minimum factor of a slowdown by less than a millisecond
   */
  record Forecast(
      double offset,
      double toleratedFall,
      double toleratedRise,
      double smallestRise,
      double fastFactor) {

    /** The part of a difference from the level that is not tolerated. */
    double beyond(double difference) {
      return difference - Math.clamp(difference, -toleratedFall, toleratedRise);
    }
  }

  DurationModel(SpanWeight weight) {
    this.weight = weight;
  }

  @Override
  public DetectionSignal signal() {
    return DetectionSignal.DURATION;
  }

  /** The mean log duration, without the expected offset. */
  double level() {
    return hours.level();
  }

  /**
   * At high traffic, 148 µs instead of 131 µs is significant, but nobody notices it. A slowdown
   * must therefore also add a millisecond, unless it reaches the forecast's factor.
   */
  private double noticeableRise(Forecast forecast) {
    double millis = StrictMath.exp(level() + forecast.offset());
    return StrictMath.log(Math.min(forecast.fastFactor(), 1 + NOTICEABLE_MILLIS / millis));
  }

  @Override
  long majorSteps() {
    Observation anomaly = episode().sinceOnset();
    // The episode outlasts its anomaly, and a change that a user has accepted.
    boolean continues = lastStep().calls() == 0 || excessPerCall(lastStep()) > 0;
    return continues
            && deviations >= OperationModel.FAULTY
            && excessPerCall(anomaly) >= START_SLOWDOWN
        ? anomaly.steps()
        : 0;
  }

  /** The number of steps that the model was trained on, up to {@link #SETTLED_STEPS}. */
  int stepsWithCalls() {
    return steps;
  }

  /** The standard deviation of the mean beyond sampling noise. */
  double drift() {
    return Math.sqrt(hours.drift(0));
  }

  /** The standard deviation of the mean log duration of the given number of calls. */
  private double spreadOfMean(double calls) {
    return Math.sqrt(variance / Math.max(1, calls / weight.weight()) + hours.drift(0));
  }

  /**
   * The log of the smallest slowdown that would score {@code thresholdDeviations} standard
   * deviations now.
   */
  double smallestRise(double thresholdDeviations) {
    double smallest = Double.POSITIVE_INFINITY;
    for (int i = 0; i < Decay.SCALES; i++) {
      Window window = window(i);
      double spread =
          window.expected() > 1e-3 ? Math.sqrt(window.variance()) / window.expected() : drift();
      smallest = Math.min(smallest, thresholdDeviations / window.weight(bonus(i)) * spread);
    }
    return Math.max(smallestRise, smallest);
  }

  @Override
  void resetBaseline() {
    Observation anomaly = episode().observed();
    if (anomaly.calls() > 0) {
      restart(level() + (anomaly.seen() - anomaly.baseline()) / anomaly.calls());
    }
  }

  /**
   * Restarts the baseline once, if calls have become faster in the first minutes. A slow start
   * would otherwise raise the level and the drift for hours.
   */
  void discardWarmUp() {
    if (steps != WARM_UP_STEPS || lastStep().calls() == 0) {
      return;
    }
    Window recent = window(0);
    double fall = -recent.all() / recent.expected();
    if (fall > WARM_UP_FALL && -recent.all() > BAND * Math.sqrt(recent.chance())) {
      restart(level() - fall);
      hours.resetDrift();
      minutes.resetDrift();
    }
  }

  private void restart(double logMillis) {
    hours.restart(logMillis);
    minutes.restart(logMillis);
  }

  @Override
  public void resetScore() {
    hours.resetScore();
    minutes.resetScore();
  }

  @Override
  public boolean exceedsStartupEffects() {
    Observation anomaly = episode().observed();
    return (anomaly.seen() - anomaly.baseline()) / Math.max(1, anomaly.calls()) > START_SLOWDOWN;
  }

  /**
   * @param sumLogMillis the sum of the logarithms of the calls' durations in milliseconds
   */
  void step(double calls, double sumLogMillis, Forecast forecast, double stepDeviations) {

    smallestWindowRise = forecast.smallestRise();
    smallestRise = Math.max(smallestWindowRise, noticeableRise(forecast));
    if (calls == 0) {
      idle();
    } else {
      double value = sumLogMillis / calls - forecast.offset();
      if (lastCalls == 0) {
        restart(value);
      }
      observe(
          new Observation(1, calls, sumLogMillis, calls * (level() + forecast.offset())),
          (value - level()) / spreadOfMean(calls));
      learn(calls / weight.weight(), value, forecast, stepDeviations);
    }
    scoreWindows();
  }

  /** Adds a step without calls, and does not score it. */
  void idle() {
    observe(Observation.IDLE, 0);
    hours.idle();
    minutes.idle();
  }

  private void learn(double spans, double value, Forecast forecast, double stepDeviations) {
    boolean trains = trains();
    steps = Math.min(SETTLED_STEPS, steps + (trains ? 1 : 0));
    if (lastCalls > 0 && trains) {
      double seen = square(value - lastMean) / (1 / spans + 1 / lastCalls);
      double gain = Math.max(0.001, 1.0 / (steps + 20));
      variance += gain * (Math.min(seen, 9 * variance + 0.01) - variance);
    }
    lastMean = value;
    lastCalls = spans;
    if (spans > hours.longestWindowCalls()) {
      // After a traffic jump, such as a market open, the recent level is based on too few calls.
      minutes.restart(hours.level());
    }
    hours.step(
        spans,
        forecast.beyond(value - hours.level()),
        variance,
        1.0 / steps,
        stepDeviations,
        trains);
    minutes.step(
        spans,
        forecast.beyond(value - minutes.level()),
        variance,
        1.0 / steps,
        stepDeviations,
        trains);
  }

  @Override
  int windows() {
    return Decay.SCALES + 1;
  }

  /** The last window compares with the level of the last minutes. */
  @Override
  Window window(int index) {
    return index < Decay.SCALES ? hours.window(index, variance) : minutes.window(0, variance);
  }

  @Override
  double bonus(int window) {
    return BONUS[window];
  }

  @Override
  double excess(Window window) {
    return window.size() > 1e-12 ? window.capped() : 0;
  }

  @Override
  double score(Window window) {
    return window.capped() / Math.sqrt(window.variance());
  }

  @Override
  double samplingDeviations(Observation values) {
    return excess(values) / samplingSpread(values);
  }

  private double samplingSpread(Observation values) {
    return Math.sqrt(variance * weight.weight() * values.calls());
  }

  @Override
  boolean isReportable(Window window) {
    // A window reaches the size of a sudden slowdown only after a minute.
    double rise = window.all() / window.expected();
    return square(window.expected()) / window.size() >= CALLS_MIN
        && rise > smallestWindowRise
        && Math.max(rise, excessPerCall(episode().sinceOnset())) > smallestRise;
  }

  @Override
  double smallestExcess(Observation anomaly) {
    return smallestRise;
  }

  @Override
  double spread(Observation values, double excess) {
    return values.calls() * spreadOfMean(values.calls());
  }

  /** A latency that drifts much could otherwise never recover, even from a large slowdown. */
  @Override
  double recoverySpread(Observation values, double excess) {
    return excess >= START_SLOWDOWN * values.calls()
        ? samplingSpread(values)
        : spread(values, excess);
  }

  @Override
  Reading reading(Observation values, double thresholdDeviations) {
    double count = Math.max(1, values.calls());
    double baseline = values.baseline() / count;
    double half = BAND * spreadOfMean(count);
    return new Reading(
        seconds(values.seen() / count),
        seconds(baseline - half),
        seconds(baseline + half),
        seconds(baseline + smallestRise(thresholdDeviations)),
        0);
  }

  private static double seconds(double logMillis) {
    return StrictMath.exp(logMillis) / 1_000;
  }

  void transfer(State state) {
    hours.transfer(state);
    minutes.transfer(state);
    variance = state.of(variance);
    lastMean = state.of(lastMean);
    lastCalls = state.of(lastCalls);
    deviations = state.of(deviations);
    steps = state.of(steps);
    smallestRise = state.of(smallestRise);
  }
}
