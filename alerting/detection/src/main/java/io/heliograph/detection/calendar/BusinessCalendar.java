package io.heliograph.detection.calendar;

import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Multimaps;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Collection;
import java.util.List;

/** A tenant's time zone and closures. Zone rules come from the JDK. Immutable. */
public final class BusinessCalendar {

  /** The maximum number of closures in a calendar. */
  public static final int CLOSURES_MAX = 2_000;

  /** The calendar of a tenant that has set none. */
  public static final BusinessCalendar UTC = new BusinessCalendar(ZoneId.of("UTC"), List.of());

  private static final int DAY_SECONDS = 86_400;

  /** Traffic winds down before a closure and takes a while to return. */
  private static final int MARGIN_SECONDS = 300;

  /** Long enough for a job that is scheduled in UTC to be seen on two weekends. */
  private static final long CLOCK_CHANGE_SECONDS = 15L * DAY_SECONDS;

  private final ZoneId zone;
  private final List<Closure> closures;
  private final ImmutableListMultimap<Long, Closure> byEpochDay;

  /**
   * @throws IllegalArgumentException if there are too many closures
   */
  public BusinessCalendar(ZoneId zone, Collection<Closure> closures) {
    this.zone = zone;
    this.closures = ImmutableSortedSet.copyOf(closures).asList();
    if (this.closures.size() > CLOSURES_MAX) {
      throw new IllegalArgumentException(
          "the calendar has %d days (expected: at most %d)"
              .formatted(this.closures.size(), CLOSURES_MAX));
    }
    this.byEpochDay = Multimaps.index(this.closures, closure -> closure.date().toEpochDay());
  }

  /**
   * Parses the name of a time zone.
   *
   * @throws IllegalArgumentException if the zone is unknown
   */
  public static ZoneId parseZone(String name) {
    try {
      return ZoneId.of(name.strip());
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(
          "unknown time zone '%.80s' (expected: an IANA name, such as America/New_York)"
              .formatted(name),
          e);
    }
  }

  public ZoneId zone() {
    return zone;
  }

  /** The closures in time order, without duplicates. */
  public List<Closure> closures() {
    return closures;
  }

  /** How far this calendar's clock is ahead of another zone's at a time. */
  public int secondsAheadOf(ZoneId other, long unixSeconds) {
    return offsetSeconds(zone, unixSeconds) - offsetSeconds(other, unixSeconds);
  }

  private static int offsetSeconds(ZoneId zone, long unixSeconds) {
    return zone.getRules().getOffset(Instant.ofEpochSecond(unixSeconds)).getTotalSeconds();
  }

  public LocalStep step(long unixSeconds) {
    int offset = offsetSeconds(zone, unixSeconds);
    long local = unixSeconds + offset;
    long day = Math.floorDiv(local, DAY_SECONDS);
    return new LocalStep(
        unixSeconds,
        Math.floorMod(local, DAY_SECONDS),
        // 1 January 1970 was a Thursday.
        Math.floorMod(day + 3, 7) >= 5,
        byEpochDay.containsKey(day),
        isClosed(local - MARGIN_SECONDS) || isClosed(local) || isClosed(local + MARGIN_SECONDS),
        offset != offsetSeconds(zone, unixSeconds - CLOCK_CHANGE_SECONDS));
  }

  private boolean isClosed(long localSeconds) {
    int minute = Math.floorMod(localSeconds, DAY_SECONDS) / 60;
    for (Closure closure : byEpochDay.get(Math.floorDiv(localSeconds, DAY_SECONDS))) {
      if (closure.fromMinute() <= minute && minute < closure.untilMinute()) {
        return true;
      }
    }
    return false;
  }
}
