package io.heliograph.alerting.query;

import java.util.Locale;

/** Values that are outside of what is usual for their series are alerts. */
public record Unusual(Side side) implements Condition {

  /** Where the alerts are. */
  public enum Side {
    ABOVE,
    BELOW,
    OUTSIDE
  }

  /** A comment, so that the expression can still be evaluated where people are shown it. */
  @Override
  public String toString() {
    String where = side == Side.OUTSIDE ? "outside of" : side.name().toLowerCase(Locale.ROOT);
    return "# " + where + " what is usual";
  }
}
