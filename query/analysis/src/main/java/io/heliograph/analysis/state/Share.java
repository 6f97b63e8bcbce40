package io.heliograph.analysis.state;

/**
 * The part of some spans that is bad: failed, or slower than a threshold.
 *
 * @param count the sum of the spans' weights
 * @param squares the sum of the squares of those weights
 * @param bad the sum of the bad spans' weights
 */
record Share(double count, double squares, double bad) {

  static final Share NONE = new Share(0, 0, 0);

  /** Four standard deviations, because each refresh of a page runs many tests. */
  static final double DEVIANCE_MIN = 16;

  static Share of(double count, double samples, double ratio) {
    return new Share(count, count * count / samples, count * ratio);
  }

  Share plus(Share other) {
    return new Share(count + other.count, squares + other.squares, bad + other.bad);
  }

  /** The same share of fewer or more spans. */
  Share times(double factor) {
    return new Share(factor * count, factor * squares, factor * bad);
  }

  Share withRatio(double ratio) {
    return new Share(count, squares, count * ratio);
  }

  /** Kish's effective sample size: the stored spans, or fewer if their weights differ. */
  double samples() {
    return count == 0 ? 0 : Math.rint(1e6 * count * count / squares) / 1e6;
  }

  double ratio() {
    return count == 0 ? 0 : Math.min(1, bad / count);
  }

  /**
   * The ratio after adding as many bad and good spans, so that a small sample gives no certainty.
   */
  double ratioWith(double spans) {
    return (ratio() * samples() + spans) / (samples() + 2 * spans);
  }

  /** The G statistic for the difference of two shares. It is valid for small counts. */
  double deviance(Share other) {
    double pooled =
        (ratio() * samples() + other.ratio() * other.samples()) / (samples() + other.samples());
    return deviance(pooled) + other.deviance(pooled);
  }

  double deviance(double expectedRatio) {
    return count == 0
        ? 0
        : 2 * samples() * (term(ratio(), expectedRatio) + term(1 - ratio(), 1 - expectedRatio));
  }

  private static double term(double observed, double expected) {
    return observed > 0 && expected > 0 ? observed * Math.log(observed / expected) : 0;
  }
}
