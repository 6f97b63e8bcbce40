package io.heliograph.detection.model;

/**
 * The observed and the baseline values in a step of a chart. Values are in the units of their
 * {@code DetectionSignal}; unknown ones are NaN.
 */
public record ExpectedStep(long unixSeconds, Value traffic, Value errors, Value duration) {

  /**
   * @param low the lower bound of the range that contains 95% of the values; {@code high} is the
   *     upper bound
   * @param score the peak anomaly score; 1 is enough for an alert on its own
   */
  public record Value(double seen, double low, double high, double score) {}
}
