package io.heliograph.bench.result;

/**
 * One measured number. Immutable.
 *
 * @param subject the system measured, such as a server with its load
 * @param measure the quantity measured
 * @param value the value in {@code unit}; NaN if it could not be measured
 * @param unit the unit, such as MB/s
 * @param target the target value; empty if there is none
 */
public record Figure(String subject, String measure, double value, String unit, String target) {

  /** The unit of a ratio. A table shows it in the row of the figures that it compares. */
  public static final String RATIO = "x";

  public static Figure of(String subject, String measure, double value, String unit) {
    return new Figure(subject, measure, value, unit, "");
  }

  public Figure withTarget(String newTarget) {
    return new Figure(subject, measure, value, unit, newTarget);
  }
}
