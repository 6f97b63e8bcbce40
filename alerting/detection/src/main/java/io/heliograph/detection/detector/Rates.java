package io.heliograph.detection.detector;

import io.heliograph.detection.model.State;

/**
 * The calls per step of a service in one environment. The means begin at 0, so their sum over the
 * environments is the same wherever the calls are.
 *
 * @param now the calls of the last step
 * @param recent the mean of about the last minute
 * @param earlier the mean of about the last half hour
 * @param variance the sampling variance of a step with the earlier calls
 * @param baseline the calls that the models expect at this time
 * @param drift the standard deviation of a minute around the baseline, beyond sampling noise
 */
record Rates(
    double now, double recent, double earlier, double variance, double baseline, double drift) {

  static final Rates NONE = new Rates(0, 0, 0, 0, 0, 0);

  /** The rates after one more step. */
  Rates next(double calls, double callsPerSpan, double baseline, double drift) {
    double mean = earlier + (calls - earlier) / 180;
    return new Rates(
        calls, recent + (calls - recent) / 5, mean, callsPerSpan * mean, baseline, drift);
  }

  Rates plus(Rates other) {
    return new Rates(
        now + other.now,
        recent + other.recent,
        earlier + other.earlier,
        variance + other.variance,
        baseline + other.baseline,
        drift + other.drift);
  }

  /** The same rates, compared with the baseline instead of the last half hour. */
  Rates sinceBaseline() {
    return new Rates(now, recent, baseline, variance, baseline, drift);
  }

  /** The standard deviation of a step. That of the last minute is a third of it. */
  double spread() {
    return Math.sqrt(variance);
  }

  /** The other values are read only in their own step. */
  Rates transfer(State state) {
    return new Rates(now, state.of(recent), state.of(earlier), variance, baseline, drift);
  }
}
