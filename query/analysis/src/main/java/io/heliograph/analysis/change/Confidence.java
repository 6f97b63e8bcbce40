package io.heliograph.analysis.change;

/**
 * Confidence bounds of counts, so that a few calls are not reported as a change. All bounds are
 * from the 99.9% Wilson score interval (E. B. Wilson, "Probable inference, the law of succession,
 * and statistical inference", Journal of the American Statistical Association 22, 1927). Unlike the
 * normal approximation, it holds for small counts and for proportions near 0 and 1.
 */
final class Confidence {

  /**
   * The z-score for 99.9% confidence. A response compares hundreds of operations, so the false
   * positive rate for each must be low.
   */
  private static final double Z_SCORE = 3.291;

  private static final double Z_SQUARED = Z_SCORE * Z_SCORE;

  private Confidence() {}

  /** The lower bound of the proportion {@code hits} of {@code count}; 0 if the count is 0. */
  static double leastShare(double hits, double count) {
    return count == 0 ? 0 : Math.max(0, middle(hits, count) - halfWidth(hits, count));
  }

  /** The upper bound of that proportion; 1 if the count is 0. */
  static double greatestShare(double hits, double count) {
    return count == 0 ? 1 : Math.min(1, middle(hits, count) + halfWidth(hits, count));
  }

  private static double middle(double hits, double count) {
    return (hits + Z_SQUARED / 2) / (count + Z_SQUARED);
  }

  private static double halfWidth(double hits, double count) {
    double share = hits / count;
    return Z_SCORE * Math.sqrt(count * share * (1 - share) + Z_SQUARED / 4) / (count + Z_SQUARED);
  }

  /**
   * The lower bound of the ratio between two event rates; below 1 if the first is not significantly
   * higher. With equal rates, the probability that an event belongs to the first count depends only
   * on the two durations (J. Przyborowski and H. Wilenski, "Homogeneity of results in testing
   * samples from Poisson series", Biometrika 31, 1940).
   *
   * @param durationRatio the duration of the other count divided by that of the first
   */
  static double leastFactor(double count, double otherCount, double durationRatio) {
    double share = leastShare(count, count + otherCount);
    return share / (1 - share) * durationRatio;
  }
}
