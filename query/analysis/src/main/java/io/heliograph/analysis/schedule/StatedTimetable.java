package io.heliograph.analysis.schedule;

import static io.heliograph.analysis.schedule.Activity.MINUTE;

import io.heliograph.api.v1.SubjectState.Expectation;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/**
 * Expects a run at each time of a stated schedule after {@code from}.
 *
 * <p>A state must last five minutes to notify. If a job runs every five minutes, its next run would
 * end the state sooner. So a missed run stays overdue for eight minutes, even if another follows.
 */
final class StatedTimetable implements Timetable {

  private static final long OVERDUE_MIN = 8 * MINUTE;

  /** The scheduler's clock can be ahead of the job's. */
  private static final long EARLY_MAX = MINUTE / 2;

  private final StatedSchedule schedule;
  private final Activity runs;
  private final RunStarts starts;
  private final long from;
  private final LongPredicate isClosed;
  private final long interval;
  private final long grace;

  StatedTimetable(
      StatedSchedule schedule,
      Activity runs,
      RunStarts starts,
      long from,
      long duration,
      LongPredicate isClosed) {
    this.schedule = schedule;
    this.runs = runs;
    this.starts = starts;
    this.from = from;
    this.isClosed = isClosed;
    long first = following(from);
    long second = following(first);
    this.interval = Math.min(second - first, following(second) - second);
    long stated = schedule.message().getGraceMinutes() * MINUTE;
    this.grace = stated > 0 ? stated : Timetable.grace(interval) + duration;
  }

  private long following(long time) {
    return schedule.times.after(time).map(WeeklyPattern::nanos).orElse(time);
  }

  @Override
  public Optional<Due> next(long now) {
    long last = runs.isEmpty() ? from : Math.max(from, runs.last().end() + EARLY_MAX);
    long until = Math.min(last, now - grace);
    long since = Math.max(from, now - grace - OVERDUE_MIN);
    return Stream.iterate(
            since < until ? after(since) : Optional.<Due>empty(),
            due -> due.filter(one -> one.time() <= until).isPresent(),
            due -> due.flatMap(one -> after(one.time())))
        .flatMap(Optional::stream)
        .filter(this::wasSkipped)
        .findFirst()
        .or(() -> after(afterLastRun(last)));
  }

  /** A run between 10:00 and 10:05 is that of 10:00, and not an early one of 10:05. */
  private long afterLastRun(long last) {
    return !runs.isEmpty() && firstTimeFrom(runs.last()) < runs.last().end()
        ? Math.max(from, runs.last().end() - 1)
        : last;
  }

  private boolean wasSkipped(Due due) {
    boolean isFrequent = following(due.time()) - 2 * Activity.SLOT < due.deadline();
    return (isFrequent && due.time() - Activity.SLOT >= starts.since())
        ? hasTooFewStarts(due)
        : hasNoPeriod(due);
  }

  /**
   * Frequent runs are due again within the grace period, so the next run would pass for a late one.
   * They are therefore counted. With one run per minute, starts at 10:00 and 10:02 lack that of
   * 10:01. A second start at 10:02 makes up for it. The times within one slice are judged together.
   */
  private boolean hasTooFewStarts(Due due) {
    List<Period> later = starts.slices().filter(one -> isFrom(one, due.time())).periods();
    if (later.isEmpty()) {
      return true;
    }
    long next =
        later.getFirst().end() > due.time()
            ? Math.min(due.time(), firstTimeFrom(later.getFirst()))
            : due.time();
    for (int expected = 1; next < due.deadline(); expected++) {
      next = Math.max(next + MINUTE, following(next));
      if (countBefore(later, next, due.deadline()) >= expected) {
        return false;
      }
    }
    return true;
  }

  /** Whether the runs of a slice can belong to a scheduled time or to a later one. */
  private boolean isFrom(Period slice, long time) {
    return slice.end() > time
        || (slice.end() + earlyMax() >= time && firstTimeFrom(slice) >= slice.end());
  }

  /** The runs that can belong to the scheduled times before {@code next}. */
  private long countBefore(List<Period> slices, long next, long deadline) {
    return slices.stream()
        .takeWhile(one ->
            one.end() <= next
                || (one.start() < next && firstTimeFrom(one) == next && next >= deadline))
        .filter(one -> one.start() < deadline || !isFrom(one, next))
        .mapToLong(Period::count)
        .sum();
  }

  private long firstTimeFrom(Period period) {
    return following(period.start() - 1);
  }

  private long earlyMax() {
    return Math.clamp((interval - MINUTE) / 4, 0, Activity.SLOT);
  }

  /** The period of the following run can begin a minute before that run. */
  private boolean hasNoPeriod(Due due) {
    long until = Math.max(due.time() + 2 * MINUTE, following(due.time()) - MINUTE - EARLY_MAX);
    return !runs.overlaps(due.time() - EARLY_MAX, Math.max(until, due.deadline()));
  }

  private Optional<Due> after(long time) {
    Optional<ZonedDateTime> next = schedule.times.after(time);
    while (next.isPresent() && isClosed.test(WeeklyPattern.nanos(next.get()))) {
      long closed = WeeklyPattern.nanos(next.get());
      while (isClosed.test(closed + Activity.SLOT)) {
        closed += Activity.SLOT;
      }
      next = schedule.times.after(closed);
    }
    return next.map(one ->
        new Due(
            WeeklyPattern.nanos(one),
            WeeklyPattern.nanos(one.withLaterOffsetAtOverlap()) + grace,
            Expectation.EXPECTATION_STATED));
  }

  @Override
  public long interval() {
    return interval;
  }

  @Override
  public String describe() {
    return schedule.message().getCron() + " " + schedule.times.zone();
  }
}
