package io.heliograph.cli.text;

import static java.util.Objects.requireNonNullElse;

import io.heliograph.syntax.GoDuration;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses human-readable times and durations. */
public final class TimeParser {

  private static final Pattern DATE_AND_TIME =
      Pattern.compile(
          "(?i)(\\d{4}-\\d\\d-\\d\\d)(?:[T ](\\d\\d:\\d\\d(?::\\d\\d(?:[.,]\\d{1,9})?)?)"
              + " ?(?:Z|UTC|([+-]\\d\\d(?::?\\d\\d)?))?)?");

  private TimeParser() {}

  /**
   * Parses a time into Unix nanoseconds. Accepts {@code now}, a duration before now such as {@code
   * 15m}, or a time such as {@code 2026-10-02 09:30:00.5+01:00}, whose trailing fields are
   * optional. Without an offset, it is in UTC.
   *
   * @throws IllegalArgumentException if {@code text} has none of these formats
   */
  public static long time(String text, Instant now) {
    String trimmed = text.strip();
    Matcher absolute = DATE_AND_TIME.matcher(trimmed);
    if (absolute.matches()) {
      return unixNanos(absolute, text);
    }
    if (trimmed.equals("now")) {
      return unixNanos(now);
    }
    try {
      return unixNanos(now.minus(duration(trimmed)));
    } catch (IllegalArgumentException e) {
      throw invalidTime(text);
    }
  }

  private static long unixNanos(Matcher parts, String text) {
    String time = requireNonNullElse(parts.group(2), "00:00").replace(',', '.');
    try {
      return unixNanos(
          LocalDateTime.parse(parts.group(1) + "T" + time)
              .toInstant(ZoneOffset.of(requireNonNullElse(parts.group(3), "Z"))));
    } catch (DateTimeException e) {
      throw invalidTime(text);
    }
  }

  private static IllegalArgumentException invalidTime(String text) {
    return new IllegalArgumentException(
        "'"
            + text
            + "' (expected: a duration before now such as 15m, or a time such as"
            + " 2026-10-02T09:30:00, in UTC unless it ends with an offset such as +01:00)");
  }

  /** Converts to Unix nanoseconds, clamped to the range that the API can represent. */
  public static long unixNanos(Instant time) {
    long seconds = Math.clamp(time.getEpochSecond(), 0, Long.MAX_VALUE / 1_000_000_000 - 1);
    return seconds * 1_000_000_000 + time.getNano();
  }

  /**
   * Parses a duration such as {@code 15m}, {@code 1h30m} or {@code 0.5s}.
   *
   * @throws IllegalArgumentException if {@code text} is not a positive duration
   */
  public static Duration duration(String text) {
    long nanos = GoDuration.clamped(text).orElse(0);
    if (nanos <= 0) {
      throw new IllegalArgumentException(
          "'" + text + "' (expected: a duration such as 30s or 1h30m)");
    }
    return Duration.ofNanos(nanos);
  }
}
