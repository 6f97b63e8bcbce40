package io.heliograph.detection.model;

/**
 * The observed and the usual values in a step of a chart. Values are in the units of their {@code
 * Signal}; unknown ones are NaN.
 */
public record ExpectedStep(long unixSeconds, Value traffic, Value errors, Value duration) {

  /**
   * @param low with {@code high} what 95 of 100 values lie within
   * @param score how unusual it was at most: 1 is worth an alert by itself
   */
  public record Value(double seen, double low, double high, double score) {}
}
