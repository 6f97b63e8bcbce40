package io.heliograph.query.correlate.change;

/**
 * Confidence bounds of counts, so that a few calls are not reported as a change. Everything here is
 * a bound of Wilson's score interval of 99.9 % (E. B. Wilson, "Probable inference, the law of
 * succession, and statistical inference", Journal of the American Statistical Association 22,
 * 1927). Unlike the usual one it holds for small counts and for shares near 0 and 1.
 */
final class Confidence {

  /**
   * Of the normal distribution 99.9 % lie within so many standard deviations. An answer compares
   * hundreds of operations, and hardly one of them may be there by chance.
   */
  private static final double DEVIATIONS = 3.291;

  private static final double SQUARE = DEVIATIONS * DEVIATIONS;

  private Confidence() {}

  /** The least share of which {@code hits} of {@code count} can be a sample; 0 without any. */
  static double leastShare(double hits, double count) {
    return count == 0 ? 0 : Math.max(0, middle(hits, count) - width(hits, count));
  }

  /** The greatest such share; 1 without any. */
  static double greatestShare(double hits, double count) {
    return count == 0 ? 1 : Math.min(1, middle(hits, count) + width(hits, count));
  }

  private static double middle(double hits, double count) {
    return (hits + SQUARE / 2) / (count + SQUARE);
  }

  private static double width(double hits, double count) {
    double share = hits / count;
    return DEVIATIONS * Math.sqrt(count * share * (1 - share) + SQUARE / 4) / (count + SQUARE);
  }

  /**
   * By what factor things are more frequent than others at least; below 1 if they need not be. If
   * both were as frequent, each thing would be one of the first with a probability that only the
   * times say (J. Przyborowski and H. Wilenski, "Homogeneity of results in testing samples from
   * Poisson series", Biometrika 31, 1940).
   *
   * @param otherTimes how many times as long the others were counted
   */
  static double leastFactor(double count, double otherCount, double otherTimes) {
    double share = leastShare(count, count + otherCount);
    return share / (1 - share) * otherTimes;
  }
}
