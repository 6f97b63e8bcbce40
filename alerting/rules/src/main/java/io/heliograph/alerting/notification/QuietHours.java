package io.heliograph.alerting.notification;

import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A weekly period, in a given time zone, in which a route sends no notifications. Immutable.
 *
 * @param days the weekdays on which the period begins
 * @param end the end time; it is on the next day unless it is later than the start time
 */
public record QuietHours(ZoneId zone, Set<DayOfWeek> days, LocalTime start, LocalTime end) {

  public QuietHours {
    days = Set.copyOf(days);
  }

  /**
   * Parses the user's input.
   *
   * @param zone the time zone, such as {@code Europe/Berlin}
   * @param days the weekdays, such as {@code monday}; empty for every day
   * @param start the start time, such as {@code 22:00}; empty for midnight, which also applies to
   *     the end
   * @throws IllegalArgumentException that names the invalid field
   */
  public static QuietHours of(String zone, List<String> days, String start, String end) {
    return new QuietHours(
        zone(zone),
        days.isEmpty()
            ? EnumSet.allOf(DayOfWeek.class)
            : days.stream().map(QuietHours::day).collect(Collectors.toSet()),
        time("start", start),
        time("end", end));
  }

  private static ZoneId zone(String name) {
    try {
      return ZoneId.of(name);
    } catch (DateTimeException e) {
      throw invalid("time_zone", name, "such as Europe/Berlin or UTC");
    }
  }

  private static DayOfWeek day(String name) {
    return Arrays.stream(DayOfWeek.values())
        .filter(day -> day.name().equalsIgnoreCase(name))
        .findFirst()
        .orElseThrow(() -> invalid("days", name, "monday to sunday"));
  }

  private static LocalTime time(String field, String text) {
    if (text.isEmpty() || (field.equals("end") && text.equals("24:00"))) {
      return LocalTime.MIDNIGHT;
    }
    if (!text.matches("([01]\\d|2[0-3]):[0-5]\\d")) {
      throw invalid(field, text, "00:00 to 23:59");
    }
    return LocalTime.parse(text);
  }

  private static IllegalArgumentException invalid(String field, String value, String expected) {
    return new IllegalArgumentException(
        "quiet_hours.%s: '%s' (expected: %s)".formatted(field, value, expected));
  }

  boolean covers(long unixMillis) {
    ZonedDateTime now = Instant.ofEpochMilli(unixMillis).atZone(zone);
    boolean hasStarted = days.contains(now.getDayOfWeek()) && !now.toLocalTime().isBefore(start);
    boolean isBeforeEnd = now.toLocalTime().isBefore(end);
    return end.isAfter(start)
        ? hasStarted && isBeforeEnd
        : hasStarted || (isBeforeEnd && days.contains(now.getDayOfWeek().minus(1)));
  }
}
