package io.heliograph.storage.estimate;

/**
 * A value with its 95 % confidence interval. A bound that the sample cannot give is infinite.
 *
 * <p>The usual interval, the value plus or minus two standard deviations, fails for few units: one
 * unit of weight 100 gives -95 to 295, although the true count exceeds 295 in many cases. So the
 * bounds are quantiles of gamma distributions (Fay and Feuer), and the upper one assumes that the
 * sample has just missed one more of its largest units. The same unit gives 1 to 552, and 400 of
 * them give 36,200 to 44,100.
 */
public record EstimatedValue(double value, double lower, double upper) {

  /** The 97.5 % quantile of the normal distribution. */
  private static final double Z = 1.96;

  public static EstimatedValue exact(double value) {
    return new EstimatedValue(value, value, value);
  }

  /**
   * The estimate of a sum of amounts that are not negative. Each unit has a weight w and an amount
   * x.
   *
   * @param sum the sum of w·x
   * @param variance the sum of w·(w-1)·x²
   * @param largest the greatest (w-1)·x that a unit is expected to have
   */
  public static EstimatedValue ofSum(double sum, double variance, double largest) {
    return new EstimatedValue(
        sum, gamma(sum, variance, -Z), gamma(sum + largest, variance + largest * largest, Z));
  }

  /** A quantile of a gamma distribution, in the approximation of Wilson and Hilferty. */
  private static double gamma(double mean, double variance, double z) {
    double spread = mean == 0 ? 0 : variance / (9 * mean * mean);
    double root = Math.max(0, 1 - spread + z * Math.sqrt(spread));
    return mean * root * root * root;
  }

  /**
   * @param factor positive
   */
  public EstimatedValue times(double factor) {
    return new EstimatedValue(value * factor, lower * factor, upper * factor);
  }

  /**
   * Drops the bounds, for amounts of which a single unseen one can outweigh all others, with either
   * sign.
   */
  public EstimatedValue unbounded() {
    return new EstimatedValue(value, Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY);
  }
}
