package io.heliograph.analysis.schedule;

import static io.heliograph.analysis.schedule.Activity.DAY;
import static io.heliograph.analysis.schedule.Activity.HOUR;
import static io.heliograph.analysis.schedule.Activity.MINUTE;

import io.heliograph.api.v1.SubjectState.Expectation;
import java.time.ZoneOffset;
import java.util.Optional;

/** The times at which the runs of a job are due. Times are Unix nanoseconds. Immutable. */
public sealed interface Timetable permits StatedTimetable, FixedInterval, TimesOfDay {

  /**
   * A run that has not been seen.
   *
   * @param deadline from this time it is overdue
   */
  record Due(long time, long deadline, Expectation expectation) {}

  /** The first run that is missing or still to come. */
  Optional<Due> next(long now);

  /** The typical time between two runs. */
  long interval();

  /** Such as "every 60 min" or "at 05:00 UTC on Mon, Thu". */
  String describe();

  /**
   * Guesses the timetable of a job.
   *
   * @param interval that of its latest runs, or 0 if they are not evenly spaced
   * @param duration that of a long run
   */
  static Optional<Timetable> guess(WeeklyPattern pattern, long interval, long duration) {
    // Wide steps blur an interval, so that an hourly job can seem to run every 61 min.
    long round = RoundIntervals.current(pattern.activity());
    long found = interval == 0 || Math.abs(interval - round) < round / 20 ? round : interval;
    // Months differ in length, so a longer interval would expect runs on the wrong day.
    Optional<Timetable> fixed =
        found > 0 && found < 6 * DAY
            ? Optional.of(new FixedInterval(pattern, found, duration))
            : Optional.empty();
    return fixed
        .filter(_ -> found < 5 * HOUR)
        .or(() -> TimesOfDay.find(pattern, duration, TimesOfDay.EVIDENCE_OF_JOB))
        .or(() -> fixed);
  }

  /** Whether spans are too regular for random requests or messages, and therefore are a job. */
  static boolean isScheduled(Activity activity) {
    return activity.periods().size() > 2
        && (RoundIntervals.occurIn(activity)
            || TimesOfDay.find(
                    new WeeklyPattern(activity, ZoneOffset.UTC, _ -> false),
                    0,
                    RoundIntervals.EVIDENCE_MIN)
                .isPresent());
  }

  /** The time by which a run may start late. */
  static long grace(long interval) {
    return Math.clamp(interval / 5, 2 * MINUTE, HOUR);
  }
}
