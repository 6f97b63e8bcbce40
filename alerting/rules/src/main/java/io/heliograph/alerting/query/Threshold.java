package io.heliograph.alerting.query;

import io.heliograph.syntax.GoNumbers;

/** A bound that values are compared with: those beyond it are alerts. */
public record Threshold(Side side, double value) implements Condition {

  /** Where the alerts are. */
  public enum Side {
    ABOVE(">"),
    BELOW("<");

    private final String operator;

    Side(String operator) {
      this.operator = operator;
    }
  }

  /** Whether a value is an alert; NaN never is. */
  public boolean isPassed(double number) {
    return switch (side) {
      case ABOVE -> number > value;
      case BELOW -> number < value;
    };
  }

  /** As all languages write it behind an expression. */
  @Override
  public String toString() {
    return side.operator + " " + GoNumbers.plain(value);
  }
}
