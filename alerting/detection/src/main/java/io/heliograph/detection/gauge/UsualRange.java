package io.heliograph.detection.gauge;

/**
 * The range of usual values at a time.
 *
 * @param low as far as values can be that low
 * @param expected the most likely value
 */
public record UsualRange(double low, double expected, double high) {

  /** How far off a value is: more than 1 is unusual. NaN if it is no number. */
  public double score(double value) {
    return value == expected ? 0 : Math.abs(value - expected) / (high - expected);
  }
}
