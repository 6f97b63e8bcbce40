package io.heliograph.gateway.bridge;

import io.heliograph.syntax.GoDuration;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.OptionalLong;

/** Parses and formats Go durations, such as {@code 1h30m0s} or {@code 1.5ms}. */
public final class GoDurations {

  private static final long SECOND = 1_000_000_000;
  private static final long MINUTE = 60 * SECOND;
  private static final long HOUR = 60 * MINUTE;

  private GoDurations() {}

  /** Parses a duration to nanoseconds, saturating on overflow; empty if it is invalid. */
  public static Optional<Long> nanos(String text) {
    OptionalLong nanos = GoDuration.clamped(text);
    return nanos.isPresent() ? Optional.of(nanos.getAsLong()) : Optional.empty();
  }

  /** Formats nanoseconds as Go does: one unit below a second, else hours, minutes and seconds. */
  public static String text(long nanos) {
    if (nanos < 0) {
      return "-" + text(Math.max(-nanos, 0));
    }
    if (nanos < SECOND) {
      return nanos == 0
          ? "0s"
          : nanos < 1_000
              ? nanos + "ns"
              : nanos < 1_000_000 ? decimal(nanos, 3) + "\u00b5s" : decimal(nanos, 6) + "ms";
    }
    return (nanos >= HOUR ? nanos / HOUR + "h" : "")
        + (nanos >= MINUTE ? nanos % HOUR / MINUTE + "m" : "")
        + decimal(nanos % MINUTE, 9)
        + "s";
  }

  private static String decimal(long number, int digits) {
    return BigDecimal.valueOf(number, digits).stripTrailingZeros().toPlainString();
  }
}
