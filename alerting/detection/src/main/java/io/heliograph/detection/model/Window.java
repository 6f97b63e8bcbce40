package io.heliograph.detection.model;

/**
 * The decaying sums of a signal at one time scale. Windows of several operations can be added.
 *
 * @param capped the observed values, with each step's contribution limited
 * @param all the observed values
 * @param expected their baseline; for durations, the number of calls
 * @param chance the sampling variance of {@code capped}
 * @param drift its variance beyond that. Adding it assumes full correlation
 * @param size the number of calls; for durations, the sum of their squared weights
 */
record Window(
    double capped, double all, double expected, double chance, double drift, double size) {

  static final Window NONE = new Window(0, 0, 0, 0, 0, 0);

  Window plus(Window other) {
    return new Window(
        capped + other.capped,
        all + other.all,
        expected + other.expected,
        chance + other.chance,
        SignalModel.square(Math.sqrt(drift) + Math.sqrt(other.drift)),
        size + other.size);
  }

  double variance() {
    return chance + drift;
  }

  /**
   * The factor on this window's score. A longer window has fewer independent values per week, and
   * so fewer chances to be high by accident. That holds for sampling noise, but not for drift.
   *
   * @param bonus the most that is added to 1
   */
  double weight(double bonus) {
    return chance > 0 ? 1 + bonus * chance / variance() : 1;
  }

  /**
   * The distance of a count from its baseline in standard deviations, in either direction. Uses the
   * likelihood of a Poisson variable that is scaled to the sum's variance.
   */
  double countDeviations() {
    double scale = expected / chance;
    return Math.sqrt(2 * likelihood(capped * scale, expected * scale) * chance / variance());
  }

  /** The Poisson log-likelihood ratio of an observed count against its baseline. */
  static double likelihood(double seen, double baseline) {
    return seen <= 0
        ? baseline
        : Math.max(0, seen * StrictMath.log(seen / baseline) - seen + baseline);
  }
}
