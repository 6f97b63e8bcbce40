package io.heliograph.detection.calendar;

import com.google.common.collect.ImmutableSortedMap;
import java.util.Map;

/**
 * A tenant's calendars over time. Each applies from a given step, so a replay scores old steps with
 * the calendar of their time.
 *
 * @param byStart the calendars, keyed by the Unix second from which each applies; before the first,
 *     days are in UTC
 */
public record CalendarHistory(ImmutableSortedMap<Long, BusinessCalendar> byStart) {

  public static final CalendarHistory NONE = new CalendarHistory(ImmutableSortedMap.of());

  /** A calendar that has always applied. */
  public static CalendarHistory of(BusinessCalendar calendar) {
    return new CalendarHistory(ImmutableSortedMap.of(0L, calendar));
  }

  public BusinessCalendar at(long unixSeconds) {
    Map.Entry<Long, BusinessCalendar> latest = byStart.floorEntry(unixSeconds);
    return latest == null ? BusinessCalendar.UTC : latest.getValue();
  }

  /** The calendar that was set last, even if it does not apply yet. */
  public BusinessCalendar latest() {
    return at(Long.MAX_VALUE);
  }
}
