package io.heliograph.detection.calendar;

import java.time.LocalDate;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.Locale;

/**
 * A part of a local day in which no traffic is expected: the whole day on a holiday, or the rest of
 * a short day.
 *
 * @param fromMinute the start, in minutes after local midnight
 * @param untilMinute the exclusive end; at most {@link #DAY_MINUTES}
 * @param name the name of the holiday or short day, such as "Thanksgiving"; may be empty
 */
public record Closure(LocalDate date, int fromMinute, int untilMinute, String name)
    implements Comparable<Closure> {

  public static final int DAY_MINUTES = 1_440;

  /** The longest name, in characters. */
  public static final int NAME_LENGTH_MAX = 100;

  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("H:mm", Locale.ROOT);

  private static final Comparator<Closure> ORDER =
      Comparator.comparing(Closure::date)
          .thenComparingInt(Closure::fromMinute)
          .thenComparingInt(Closure::untilMinute)
          .thenComparing(Closure::name);

  public Closure {
    if (fromMinute < 0 || untilMinute <= fromMinute || untilMinute > DAY_MINUTES) {
      throw new IllegalArgumentException("the closure on " + date + " must end after it starts");
    }
    if (name.length() > NAME_LENGTH_MAX) {
      throw new IllegalArgumentException(
          "the name of %s has %d characters (expected: at most %d)"
              .formatted(date, name.length(), NAME_LENGTH_MAX));
    }
  }

  public static Closure holiday(LocalDate date, String name) {
    return new Closure(date, 0, DAY_MINUTES, name);
  }

  /**
   * Parses a date such as 2026-11-27 and times such as 13:00.
   *
   * @param from empty for the start of the day
   * @param until empty for the end of the day
   * @throws IllegalArgumentException with the invalid value and the expected format
   */
  public static Closure parse(String date, String from, String until, String name) {
    try {
      return new Closure(
          LocalDate.parse(date.strip()), minute(from, 0), minute(until, DAY_MINUTES), name.strip());
    } catch (DateTimeParseException e) {
      throw new IllegalArgumentException(
          "'%.40s' (expected: a date such as 2026-11-27, and times such as 13:00)"
              .formatted(e.getParsedString()),
          e);
    }
  }

  private static int minute(String time, int ifEmpty) {
    return time.isBlank() ? ifEmpty : LocalTime.parse(time.strip(), TIME).toSecondOfDay() / 60;
  }

  /** The start in the format of {@link #parse}. */
  public String fromText() {
    return fromMinute == 0 ? "" : LocalTime.ofSecondOfDay(fromMinute * 60L).toString();
  }

  /** The end in the format of {@link #parse}. */
  public String untilText() {
    return untilMinute == DAY_MINUTES ? "" : LocalTime.ofSecondOfDay(untilMinute * 60L).toString();
  }

  @Override
  public int compareTo(Closure other) {
    return ORDER.compare(this, other);
  }
}
