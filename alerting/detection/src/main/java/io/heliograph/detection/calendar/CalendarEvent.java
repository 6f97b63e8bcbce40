package io.heliograph.detection.calendar;

import com.google.common.base.Ascii;
import io.heliograph.detection.calendar.CalendarComponent.Property;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/** An event of an iCalendar file, and the closures that an occurrence of it stands for. */
final class CalendarEvent {

  private static final Duration LENGTH_MAX = Duration.ofDays(366);

  private final CalendarComponent event;
  private final CalendarZones zones;
  private final String title;
  private final CalendarTime start;
  private final Duration length;

  CalendarEvent(CalendarComponent event, CalendarZones zones) {
    this.event = event;
    this.zones = zones;
    title = Ascii.truncate(event.text("SUMMARY"), Closure.NAME_LENGTH_MAX, "…");
    start = CalendarTime.of(event.required("DTSTART"));
    Optional<Property> end = event.first("DTEND").or(() -> event.first("DURATION"));
    length = end.map(this::length).orElse(Duration.ZERO);
    if (length.isNegative() || length.compareTo(LENGTH_MAX) > 0) {
      throw end.orElseThrow().invalid("an end within a year after the start");
    }
  }

  private Duration length(Property end) {
    if (end.name().equals("DTEND")) {
      CalendarTime time = CalendarTime.of(end);
      return time.zone().equals(start.zone())
          ? Duration.between(start.local(), time.local())
          : Duration.between(zones.local(start, end.line()), zones.local(time, end.line()));
    }
    try {
      return end.value().endsWith("W")
          ? Duration.parse(end.value().replace('W', 'D')).multipliedBy(7)
          : Duration.parse(end.value());
    } catch (DateTimeParseException | ArithmeticException e) {
      throw end.invalid("a duration such as P1D or PT3H");
    }
  }

  /** The local date of an occurrence. */
  LocalDate date(LocalDateTime occurrence) {
    return from(occurrence).toLocalDate();
  }

  /** Outlook writes a whole day as a time from midnight to midnight. */
  private boolean isWholeDays() {
    return start.isDate()
        || (start.local().toLocalTime().equals(LocalTime.MIDNIGHT)
            && length.toMinutes() % Closure.DAY_MINUTES == 0);
  }

  private LocalDateTime from(LocalDateTime occurrence) {
    return isWholeDays() ? occurrence : zones.local(start.at(occurrence), event.line());
  }

  List<Closure> closures(LocalDateTime occurrence, Consumer<String> warnings) {
    LocalDateTime from = from(occurrence);
    if (EarlyClose.isTitle(title)) {
      OptionalInt close = closingMinute(from);
      if (close.isPresent()) {
        return List.of(
            new Closure(from.toLocalDate(), close.getAsInt(), Closure.DAY_MINUTES, title));
      }
      warnings.accept(
          "line %d: '%s' has no closing time, so its whole day counts as closed"
              .formatted(event.line(), title));
      return List.of(Closure.holiday(from.toLocalDate(), title));
    }
    if (isWholeDays()) {
      return between(from, from.plusDays(Math.max(1, length.toDays())));
    }
    LocalDateTime midnight = from.toLocalDate().plusDays(1).atStartOfDay();
    return between(from, length.isZero() ? midnight : from.plus(length));
  }

  /**
   * The closing time. A timed event covers the closed hours or, if it starts in the morning, the
   * trading hours.
   */
  private OptionalInt closingMinute(LocalDateTime from) {
    if (isWholeDays()) {
      return EarlyClose.minute(title + " " + event.text("DESCRIPTION"));
    }
    long minute = minuteOf(from);
    long close = minute >= EarlyClose.EARLIEST_MINUTE ? minute : minute + length.toMinutes();
    return close < Closure.DAY_MINUTES - 1
        ? OptionalInt.of((int) close)
        : EarlyClose.minute(title + " " + event.text("DESCRIPTION"));
  }

  private List<Closure> between(LocalDateTime from, LocalDateTime until) {
    List<Closure> closures = new ArrayList<>();
    for (LocalDateTime at = from;
        at.isBefore(until);
        at = at.toLocalDate().plusDays(1).atStartOfDay()) {
      boolean endsToday =
          at.toLocalDate().equals(until.toLocalDate()) && minuteOf(until) < Closure.DAY_MINUTES - 1;
      int end = endsToday ? Math.max(minuteOf(until), minuteOf(at) + 1) : Closure.DAY_MINUTES;
      closures.add(new Closure(at.toLocalDate(), minuteOf(at), end, title));
    }
    return closures;
  }

  private static int minuteOf(LocalDateTime time) {
    return time.getHour() * 60 + time.getMinute();
  }
}
