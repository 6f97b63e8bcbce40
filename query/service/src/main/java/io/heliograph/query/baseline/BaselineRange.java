package io.heliograph.query.baseline;

/**
 * The baseline range of a series at one time.
 *
 * @param low the lower bound; at least 0 if the series has never been negative
 * @param expected the most likely value
 */
public record BaselineRange(double low, double expected, double high) {

  /** The anomaly score of a value: above 1 is anomalous. Returns NaN for NaN. */
  public double score(double value) {
    return value == expected ? 0 : Math.abs(value - expected) / (high - expected);
  }
}
