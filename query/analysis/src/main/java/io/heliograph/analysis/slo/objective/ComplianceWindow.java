package io.heliograph.analysis.slo.objective;

import static io.heliograph.analysis.slo.objective.DurationFields.invalid;

import io.heliograph.api.v1.SloWindow;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The period over which an SLO must be met. Immutable. */
public sealed interface ComplianceWindow {

  /** The maximum length of a window. */
  Duration LENGTH_MAX = Duration.ofDays(366);

  /** The times after the start, up to and including the end, as in a PromQL range. */
  record Interval(long startUnixMillis, long endUnixMillis) {}

  /**
   * The window that contains a time.
   *
   * @param tenantZone the time zone of a calendar window that has none of its own
   */
  Interval at(long unixMillis, ZoneId tenantZone);

  /** The length of the longest period, apart from daylight saving time. */
  Duration longest();

  /**
   * Validates a window.
   *
   * @throws IllegalArgumentException that names the invalid field
   */
  static ComplianceWindow of(SloWindow window) {
    if (window.getCalendar()) {
      return CalendarAligned.of(window);
    }
    if (!window.getTimeZone().isEmpty() || !window.getStart().isEmpty()) {
      throw new IllegalArgumentException(
          "window: a rolling window has no time zone or start; set calendar to true");
    }
    String duration = window.getDuration().isEmpty() ? "30d" : window.getDuration();
    return new Rolling(DurationFields.window("window.duration", duration, LENGTH_MAX));
  }

  /** A window that ends at the time of the status. */
  record Rolling(Duration longest) implements ComplianceWindow {

    @Override
    public Interval at(long unixMillis, ZoneId tenantZone) {
      return new Interval(unixMillis - longest.toMillis(), unixMillis);
    }
  }

  /**
   * Consecutive periods in local time.
   *
   * @param unit days or months
   * @param anchor the start of any one period
   */
  record CalendarAligned(int count, ChronoUnit unit, LocalDateTime anchor, Optional<ZoneId> zone)
      implements ComplianceWindow {

    private static final Pattern DURATION = Pattern.compile("([1-9][0-9]{0,2})([dwMQY])");

    /** A Monday on which a year starts. */
    private static final LocalDateTime DEFAULT_ANCHOR = LocalDateTime.of(2024, 1, 1, 0, 0);

    private static CalendarAligned of(SloWindow window) {
      String text = window.getDuration().isEmpty() ? "1M" : window.getDuration();
      Matcher duration = DURATION.matcher(text);
      if (duration.matches()) {
        int count = Integer.parseInt(duration.group(1));
        CalendarAligned periods =
            switch (duration.group(2)) {
              case "d" -> of(count, ChronoUnit.DAYS, window);
              case "w" -> of(7 * count, ChronoUnit.DAYS, window);
              case "M" -> of(count, ChronoUnit.MONTHS, window);
              case "Q" -> of(3 * count, ChronoUnit.MONTHS, window);
              default -> of(12 * count, ChronoUnit.MONTHS, window);
            };
        if (periods.longest().compareTo(LENGTH_MAX) <= 0) {
          return periods;
        }
      }
      throw invalid(
          "window.duration", text, "up to a year, in d, w, M (months), Q or Y, such as 1M");
    }

    private static CalendarAligned of(int count, ChronoUnit unit, SloWindow window) {
      return new CalendarAligned(
          count, unit, parseAnchor(window.getStart()), parseZone(window.getTimeZone()));
    }

    private static LocalDateTime parseAnchor(String text) {
      String expected = "a local time at a multiple of 5 minutes, such as 2026-04-01T00:00";
      try {
        LocalDateTime anchor = text.isEmpty() ? DEFAULT_ANCHOR : LocalDateTime.parse(text);
        if (anchor.toLocalTime().toNanoOfDay() % DurationFields.RESOLUTION.toNanos() != 0
            || anchor.getYear() < 1970
            || anchor.getYear() > 2200) {
          throw invalid("window.start", text, expected);
        }
        return anchor;
      } catch (DateTimeException e) {
        throw invalid("window.start", text, expected);
      }
    }

    private static Optional<ZoneId> parseZone(String text) {
      try {
        return text.isEmpty() ? Optional.empty() : Optional.of(ZoneId.of(text));
      } catch (DateTimeException e) {
        throw invalid("window.time_zone", text, "an IANA time zone, such as America/New_York");
      }
    }

    @Override
    public Interval at(long unixMillis, ZoneId tenantZone) {
      ZoneId local = zone.orElse(tenantZone);
      LocalDateTime time = LocalDateTime.ofInstant(Instant.ofEpochMilli(unixMillis), local);
      // Month ends and daylight saving time can put this estimate off by one.
      long period = Math.floorDiv(unit.between(anchor, time), count);
      while (start(period, local) >= unixMillis) {
        period--;
      }
      while (start(period + 1, local) < unixMillis) {
        period++;
      }
      return new Interval(start(period, local), start(period + 1, local));
    }

    private long start(long period, ZoneId local) {
      return anchor.plus(period * count, unit).atZone(local).toInstant().toEpochMilli();
    }

    /** Months average 30.5 days in a leap year, and the longest quarter has 92. */
    @Override
    public Duration longest() {
      return Duration.ofDays(unit == ChronoUnit.DAYS ? count : Math.ceilDiv(61L * count, 2));
    }
  }
}
