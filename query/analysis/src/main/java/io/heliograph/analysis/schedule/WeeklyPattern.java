package io.heliograph.analysis.schedule;

import static io.heliograph.analysis.schedule.Activity.DAY;
import static io.heliograph.analysis.schedule.Activity.MINUTE;

import io.heliograph.api.v1.SubjectState.Expectation;
import io.heliograph.base.time.UnixNanos;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides from earlier weeks whether a time has work.
 *
 * <p>Recent work cannot show that: five daily runs in a row say nothing about Saturday. So the same
 * local time in the last three weeks decides by majority, which one outage or manual run does not
 * change. Closures of the calendar have no vote. Without such a week, the last days give an
 * assumption, which is shown but does not notify.
 *
 * <pre>
 * Work from 9 to 17 on weekdays, since   Time             Result
 * three weeks                            Monday 10:00     observed
 * three weeks                            Saturday 10:00   none
 * Monday                                 Thursday 10:00   assumed
 * Monday                                 Saturday 10:00   none: no weekend has had work
 * </pre>
 *
 * <p>Times are Unix nanoseconds. Immutable.
 *
 * @param activity not empty
 */
public record WeeklyPattern(Activity activity, ZoneId zone, LongPredicate isClosed) {

  static final int DAYS = 21;

  /** Traffic starts and ends a few minutes earlier on some days. */
  public static final long MARGIN = 10 * MINUTE;

  /** Whether work continues through a time, with gaps of at most {@code gapMax}. */
  public Optional<Expectation> throughout(long time, long gapMax) {
    return inBothZones(
        time,
        MARGIN + gapMax,
        then ->
            activity.covers(then - MARGIN, then + MARGIN, gapMax)
                && (gapMax > 0 || !activity.isTrickleAt(then)));
  }

  /** Whether a run starts within a tolerance of a time. */
  Optional<Expectation> near(long time, long tolerance) {
    return inBothZones(
        time, -tolerance, then -> activity.overlaps(then - tolerance, then + tolerance));
  }

  /** After a change of daylight saving time, it is unknown whether the work follows it or UTC. */
  private Optional<Expectation> inBothZones(long time, long lead, LongPredicate hadWork) {
    if (isClosed.test(time)) {
      return Optional.empty();
    }
    ZonedDateTime local = local(time);
    return vote(local, lead, hadWork)
        .filter(_ ->
            clockChange(time) == 0 || vote(local.withFixedOffsetZone(), lead, hadWork).isPresent());
  }

  /**
   * @param lead a time has been seen if the activity began at least this long before it
   */
  private Optional<Expectation> vote(ZonedDateTime time, long lead, LongPredicate hadWork) {
    Votes weeks = new Votes();
    Votes similarDays = new Votes();
    Votes otherDays = new Votes();
    for (int days = 1; days <= DAYS; days += days < 7 ? 1 : 7) {
      ZonedDateTime earlier = time.minusDays(days);
      long then = nanos(earlier);
      // The present pause must not vote for itself.
      if (then - lead >= activity.start()
          && !isClosed.test(then)
          && (days >= 7 || then + lead < activity.last().end())) {
        (days >= 7 ? weeks : isWeekend(earlier) == isWeekend(time) ? similarDays : otherDays)
            .add(hadWork.test(then));
      }
    }
    boolean isDue =
        Stream.of(weeks, similarDays, otherDays)
            .filter(one -> one.yes != one.no)
            .findFirst()
            .map(one -> one.yes > one.no)
            .orElse(true);
    if (!isDue || (weeks.yes == 0 && !worksOnDaysLike(time))) {
      return Optional.empty();
    }
    boolean isObserved =
        weeks.yes > weeks.no
            ? weeks.yes + similarDays.yes + otherDays.yes > 1
            : weeks.yes > 0 && similarDays.yes > similarDays.no;
    return Optional.of(
        isObserved ? Expectation.EXPECTATION_OBSERVED : Expectation.EXPECTATION_ASSUMED);
  }

  private static final class Votes {
    int yes;
    int no;

    void add(boolean hadWork) {
      yes += hadWork ? 1 : 0;
      no += hadWork ? 0 : 1;
    }
  }

  /** Work of less than two days cannot show a preference for weekdays or weekends. */
  private boolean worksOnDaysLike(ZonedDateTime time) {
    ZonedDateTime midnight = time.truncatedTo(ChronoUnit.DAYS);
    return activity.last().end() - activity.start() < 2 * DAY
        || IntStream.rangeClosed(0, 7)
            .mapToObj(midnight::minusDays)
            .anyMatch(day -> isWeekend(day) == isWeekend(time) && worksOn(day));
  }

  boolean worksOn(ZonedDateTime day) {
    ZonedDateTime midnight = day.truncatedTo(ChronoUnit.DAYS);
    return activity.overlaps(nanos(midnight), nanos(midnight.plusDays(1)));
  }

  private static boolean isWeekend(ZonedDateTime time) {
    return time.getDayOfWeek().compareTo(DayOfWeek.SATURDAY) >= 0;
  }

  /** The size of a change of daylight saving time in the weeks that vote on a time; usually 0. */
  long clockChange(long time) {
    int seconds =
        local(time).getOffset().getTotalSeconds()
            - local(time - (DAYS + 1) * DAY).getOffset().getTotalSeconds();
    return Duration.ofSeconds(seconds).abs().toNanos();
  }

  ZonedDateTime local(long time) {
    return Instant.EPOCH.plusNanos(time).atZone(zone);
  }

  static long nanos(ZonedDateTime time) {
    return UnixNanos.of(time.toInstant());
  }
}
