package io.heliograph.detection.attribution;

import io.heliograph.detection.model.State;

/** The normal errors, latency and rate of some calls: means over about 500 steps with calls. */
final class CallBaseline {

  private static final double DECAY = 0.998;

  /** The variance of the logarithm of a duration, and its weight in steps, before any is seen. */
  private static final double PRIOR_VARIANCE = 0.5;

  private static final double PRIOR_STEPS = 3;

  /** The relative changes that occur in health, however many calls there are. */
  private static final double ERROR_DRIFT = 0.5;

  private static final double LATENCY_DRIFT = 0.05;
  private static final double RATE_DRIFT = 0.1;

  /** Limits a step, so that the first calls of a fault hardly move the latency. */
  private static final double STEP_DEVIATIONS_MAX = 3;

  private double steps;
  private double seconds;
  private double calls;
  private double errors;
  private double logMillis;
  private double squares;
  private double millis;

  /**
   * @param gapSeconds the time since the previous step with calls
   */
  void train(double gapSeconds, double stepCalls, double stepErrors, double meanLogMillis) {
    double mean = calls == 0 ? meanLogMillis : logMillis / calls;
    double limit = STEP_DEVIATIONS_MAX * Math.sqrt(variance() / stepCalls);
    double offset = Math.clamp(meanLogMillis - mean, -limit, limit);
    steps = DECAY * steps + 1;
    seconds = DECAY * seconds + gapSeconds;
    calls = DECAY * calls + stepCalls;
    errors = DECAY * errors + stepErrors;
    logMillis = DECAY * logMillis + stepCalls * (mean + offset);
    squares = DECAY * squares + stepCalls * offset * offset;
    millis = DECAY * millis + stepCalls * StrictMath.exp(mean + offset);
  }

  private double variance() {
    return (squares + PRIOR_STEPS * PRIOR_VARIANCE) / (steps + PRIOR_STEPS);
  }

  double callsPerSecond() {
    return seconds == 0 ? 0 : calls / seconds;
  }

  /** Where nothing ever fails, two failed spans are suspect and three are certain. */
  Excess errors(double seenCalls, double seenErrors, double callsPerSpan) {
    double expected = seenCalls * errors / (calls + 1);
    double drift = ERROR_DRIFT * expected;
    return Excess.of(
        seenCalls,
        seenErrors - expected,
        Math.sqrt(callsPerSpan * (expected + callsPerSpan / 2) + drift * drift));
  }

  /** The logarithms give the significance. The amount is a time, which adds up along a request. */
  Excess latency(double seenCalls, double seenLogMillis, double seenMillis) {
    if (seenCalls == 0 || calls == 0) {
      return new Excess(seenCalls, 0, seenMillis, 0);
    }
    double error =
        Math.sqrt(variance() * (1 / seenCalls + 1 / calls) + LATENCY_DRIFT * LATENCY_DRIFT);
    double expected = seenCalls * millis / calls;
    return new Excess(
        seenCalls,
        seenMillis - expected,
        expected * error,
        (seenLogMillis / seenCalls - logMillis / calls) / error);
  }

  /** The calls of the result are the expected ones. */
  Excess loss(double seenCalls, long periodSeconds, double callsPerSpan) {
    double expected = callsPerSecond() * (double) periodSeconds;
    double drift = RATE_DRIFT * expected;
    return Excess.of(
        expected, expected - seenCalls, Math.sqrt(callsPerSpan * expected + drift * drift));
  }

  void transfer(State state) {
    steps = state.of(steps);
    seconds = state.of(seconds);
    calls = state.of(calls);
    errors = state.of(errors);
    logMillis = state.of(logMillis);
    squares = state.of(squares);
    millis = state.of(millis);
  }
}
