package io.heliograph.promql.syntax;

import io.heliograph.syntax.GoDuration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Durations with units, such as {@code 1h30m}. */
public final class Durations {

  private static final Pattern FORM =
      Pattern.compile(
          "(?:([0-9]+)y)?(?:([0-9]+)w)?(?:([0-9]+)d)?(?:([0-9]+)h)?(?:([0-9]+)m)?(?:([0-9]+)s)?"
              + "(?:([0-9]+)ms)?");

  private static final String[] UNITS = {"y", "w", "d", "h", "m", "s", "ms"};
  private static final long[] UNIT_MILLIS = {
    31_536_000_000L, 604_800_000, 86_400_000, 3_600_000, 60_000, 1_000, 1
  };

  /** Years and weeks. */
  private static final int WHOLE_UNITS = 2;

  /** The longest duration whose nanoseconds fit into a long. */
  private static final long MILLIS_MAX = Long.MAX_VALUE / 1_000_000;

  private Durations() {}

  /** Parses a duration to milliseconds; empty if it is invalid or too long. */
  public static Optional<Long> millis(String text) {
    Matcher matcher = FORM.matcher(text);
    if (text.isEmpty() || !matcher.matches()) {
      return Optional.empty();
    }
    try {
      long millis = 0;
      for (int unit = 0; unit < UNITS.length; unit++) {
        String count = matcher.group(unit + 1);
        long unitTotal =
            count == null ? 0 : Math.multiplyExact(Long.parseLong(count), UNIT_MILLIS[unit]);
        millis = Math.addExact(millis, unitTotal);
      }
      return millis > MILLIS_MAX ? Optional.empty() : Optional.of(millis);
    } catch (ArithmeticException | NumberFormatException e) {
      return Optional.empty();
    }
  }

  /** Formats a duration. Years and weeks must be whole, because 90d is clearer than 12w6d. */
  public static String text(long millis) {
    for (int unit = 0; unit < WHOLE_UNITS; unit++) {
      if (millis != 0 && millis % UNIT_MILLIS[unit] == 0) {
        return millis / UNIT_MILLIS[unit] + UNITS[unit];
      }
    }
    return GoDuration.text(Math.clamp(millis, -MILLIS_MAX, MILLIS_MAX) * 1_000_000);
  }
}
