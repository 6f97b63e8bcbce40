package io.heliograph.analysis.state;

import static io.heliograph.analysis.state.Timeline.DAY;
import static io.heliograph.analysis.state.Timeline.HOUR;
import static io.heliograph.analysis.state.WorkSteps.MINUTE;

import io.heliograph.analysis.schedule.Activity;
import io.heliograph.analysis.schedule.RunStarts;
import io.heliograph.analysis.schedule.StatedSchedule;
import io.heliograph.analysis.schedule.Timetable;
import io.heliograph.analysis.schedule.Timetable.Due;
import io.heliograph.analysis.schedule.WeeklyPattern;
import io.heliograph.api.v1.SubjectState.State;
import io.heliograph.base.file.HumanUnits;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Decides whether the time since the last completed work is a silence, which is a symptom, or only
 * makes the subject idle.
 *
 * <p>No fixed timeout can do that: two minutes without a request are an outage of a busy service,
 * and mean nothing for an hourly job. So work is silent when it is overdue. A job's {@link
 * Timetable} gives its next run. Other work is due whenever its {@link WeeklyPattern} has work, and
 * is overdue once 20 requests are missing.
 *
 * <pre>
 * Earlier work              Pause   Result
 * 100 requests per minute   1 min   idle: a Collector may be holding the spans
 *                           2 min   silent
 *                           25 h    idle: the service counts as retired
 * 1 request per minute      3 min   neither: only 3 requests are missing
 * A job every hour          69 min  neither: a run may be 12 min late
 *                           80 min  silent, since the run was due 20 min ago
 * Requests from 9 to 10     10 min  idle, if it stops at 10 as on the days before
 * </pre>
 *
 * <p>Times are Unix nanoseconds. Immutable.
 */
final class Pause {

  /**
   * The facts besides its steps that decide when some work is due.
   *
   * @param retiredAfter the silence after which traffic is no longer expected
   * @param activity completes the activity of the steps with the recorded one
   * @param acceptedAt when someone last accepted the subject's state; 0 if nobody has
   */
  record Calendar(
      ZoneId zone,
      LongPredicate isClosed,
      long retiredAfter,
      UnaryOperator<Activity> activity,
      Optional<StatedSchedule> stated,
      RunStarts starts,
      long acceptedAt) {

    Calendar(ZoneId zone, LongPredicate isClosed) {
      this(zone, isClosed, DAY, UnaryOperator.identity(), Optional.empty(), RunStarts.UNREAD, 0);
    }

    Calendar retiringAfter(long nanos) {
      return new Calendar(zone, isClosed, nanos, activity, stated, starts, acceptedAt);
    }

    Calendar knowing(
        UnaryOperator<Activity> recorded,
        Optional<StatedSchedule> schedule,
        RunStarts latest,
        long accepted) {
      return new Calendar(zone, isClosed, retiredAfter, recorded, schedule, latest, accepted);
    }
  }

  /** A job with a guessed schedule is retired after seven intervals, but within a day to this. */
  static final long OVERDUE_MAX = 7 * DAY;

  /** A shorter pause can be the delay of a Collector's tail sampling. */
  private static final long SILENCE_MIN = 2 * MINUTE;

  private static final long IDLE_MIN = 5 * MINUTE;

  /** Fewer steps can be a single burst. */
  private static final int STEADY_STEPS_MIN = 3;

  private final List<Requests> steps;
  private final long end;
  private final WorkKind kind;
  private final Calendar calendar;
  private final long usual;

  /** The latest steps, enough of them to give a rate. */
  private final Requests before;

  private final Optional<Timetable> timetable;
  private final Optional<Due> due;

  Pause(List<Requests> steps, long end, WorkKind kind, Calendar calendar) {
    this.steps = steps;
    this.end = end;
    this.kind = kind;
    this.calendar = calendar;
    int first =
        Math.max(
            0, Math.min(steps.size() - STEADY_STEPS_MIN, WorkSteps.latest(steps, Requests.FEW)));
    this.before =
        Requests.sum(
            steps.get(first).start(), steps.getLast().end(), steps.subList(first, steps.size()));
    this.usual = usualPause();
    this.timetable = kind == WorkKind.RUNS ? findTimetable() : Optional.empty();
    this.due = timetable.isPresent() ? timetable.get().next(end) : dueTraffic();
  }

  /** The second-longest of the latest pauses, because the longest may have been an outage. */
  private long usualPause() {
    // Those between busy steps are nights, which the weekly pattern explains.
    long since = before.end() - 4 * HOUR;
    long from =
        steps.getLast().samples() < Requests.ENOUGH ? Math.min(before.start(), since) : since;
    long[] gaps =
        IntStream.range(1, steps.size())
            .filter(i -> steps.get(i).end() > from)
            .mapToLong(i -> steps.get(i).start() - steps.get(i - 1).end())
            .sorted()
            .toArray();
    // Wide steps hide the pauses within them.
    long mean = Math.round(1e9 / before.perSecond());
    return gaps.length < 2 ? 0 : Math.max(mean, gaps[gaps.length - 2]);
  }

  private Optional<Timetable> findTimetable() {
    long duration = before.durations().quantile(0.9);
    if (calendar.stated.isPresent()) {
      return calendar.stated.map(one ->
          one.timetable(
              activity(), calendar.starts, duration, calendar.isClosed, calendar.acceptedAt, end));
    }
    // More frequent runs are judged as traffic.
    return Timetable.guess(pattern(activity()), Schedule.interval(steps), duration)
        .filter(one -> one.interval() >= MINUTE / 2);
  }

  Activity activity() {
    return calendar.activity.apply(StepPeriods.activity(steps, end));
  }

  private WeeklyPattern pattern(Activity activity) {
    return new WeeklyPattern(activity, calendar.zone, calendar.isClosed);
  }

  /** The first time since the traffic stopped at which it was due, if it is also due now. */
  private Optional<Due> dueTraffic() {
    if (!hasStopped()) {
      return Optional.empty();
    }
    WeeklyPattern pattern = pattern(activity().asTraffic());
    return pattern
        .throughout(end, 0)
        .map(expectation -> {
          long time = stop();
          while (time < end && pattern.throughout(time, 0).isEmpty()) {
            time += Activity.SLOT - time % Activity.SLOT;
          }
          return new Due(
              time,
              time + Math.max(SILENCE_MIN, time > before.end() ? evidentAfter() : 0),
              expectation);
        });
  }

  /** Estimates when the work in the last step ended, from the rate of the step before. */
  private long stop() {
    Requests step = steps.getLast();
    double share = step.perSecond() / steps.get(steps.size() - 2).perSecond();
    return step.end()
        - Math.round((1 - Math.min(1, share)) * (double) Math.min(HOUR, step.nanos()));
  }

  /** The pause of traffic that neither chance, recent pauses nor work in progress explain. */
  private long evidentAfter() {
    return steps.size() < STEADY_STEPS_MIN || before.count() < Requests.FEW
        ? Long.MAX_VALUE
        : Math.max(
            2 * Math.max(usual, before.median()) + 1,
            Math.round(Requests.FEW * 1e9 / before.perSecond()));
  }

  /** Whether the work has stopped, even if none is due now. */
  boolean hasStopped() {
    // A stop must be evident within an hour, or each night of a quiet service would become one.
    return timetable.isPresent()
        ? nanos() >= interval() + Timetable.grace(interval()) + before.durations().quantile(0.9)
        : kind.isEvidence()
            && nanos() >= SILENCE_MIN
            && Math.min(nanos(), Math.max(HOUR, 3 * usual)) >= evidentAfter();
  }

  /** In whole steps. */
  long nanos() {
    return end - before.end();
  }

  /** The interval of scheduled work; otherwise 0. */
  long interval() {
    return timetable.map(Timetable::interval).orElse(0L);
  }

  Optional<Timetable> timetable() {
    return timetable;
  }

  Optional<StatedSchedule> stated() {
    return calendar.stated;
  }

  /** The next run or the missing traffic, unless the work is retired. */
  Optional<Due> due() {
    long retiredAfter =
        timetable.isPresent()
            ? Math.clamp(7 * interval(), DAY, OVERDUE_MAX)
            : calendar.retiredAfter;
    return due.filter(one ->
        calendar.stated.isPresent()
            || (end - one.time() <= retiredAfter && one.time() > calendar.acceptedAt));
  }

  String text() {
    return before.count() == 0
        ? "no runs yet"
        : "no %s in the last %s".formatted(kind.noun(0), HumanUnits.period(nanos()));
  }

  /** Whether the latest work is too old to say anything about the present. */
  boolean isIdle() {
    return timetable.isPresent()
        ? before.count() == 0 || hasStopped()
        : nanos() >= evidentAfter() || nanos() > Math.max(IDLE_MIN, 2 * usual);
  }

  boolean isClosed() {
    return calendar.isClosed.test(end);
  }

  /** See {@link Chance}. A job's runs are not random. */
  double chancePerDay() {
    return timetable.isPresent() ? 0 : Chance.ofSilence(steps, end);
  }

  Optional<Symptom> symptom() {
    return due()
        .filter(one -> end >= one.deadline() && chancePerDay() <= Chance.SHOWN_MAX)
        .map(one -> new Symptom(State.STATE_SILENT, reason(one), one.time(), Symptom.ONGOING, ""));
  }

  private String reason(Due missing) {
    return timetable
        .map(one ->
            calendar.stated.isPresent()
                ? "overdue: a run was due %s ago, by the schedule %s"
                    .formatted(HumanUnits.period(end - missing.time()), one.describe())
                : "overdue: %s, usually one %s".formatted(text(), one.describe()))
        .orElseGet(this::text);
  }
}
