package io.heliograph.analysis.state;

import static io.heliograph.analysis.state.RequestHistory.MINUTE;

import io.heliograph.api.v1.SubjectState.State;
import io.heliograph.base.time.UnixNanos;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;

/**
 * Decides whether the time since the last completed work is a silence, which is a symptom, or only
 * makes the subject idle.
 *
 * <p>No fixed timeout can do that: two minutes without a request are an outage of a busy service,
 * and mean nothing for an hourly job. So the pause is compared with the work before it. Work with a
 * {@link Schedule} has stopped when a run is overdue. Other work has stopped when 20 requests are
 * missing at the earlier rate, and the pause is over twice as long as both its usual pauses and its
 * median duration. A stop is a silence once it has lasted 2 min, unless the calendar has a closure,
 * or the same pause occurred a week ago or on two days since.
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
   * A tenant's time zone, and the times at which its calendar expects no work.
   *
   * @param retiredAfter the pause after which work without a schedule is no longer expected
   */
  record Calendar(ZoneId zone, LongPredicate isClosed, long retiredAfter) {

    Calendar(ZoneId zone, LongPredicate isClosed) {
      this(zone, isClosed, Timeline.DAY);
    }
  }

  private static final long HOUR = 60 * MINUTE;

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
  private final long interval;

  /** The latest steps, enough of them to give a rate. */
  private final Requests before;

  Pause(List<Requests> steps, long end, WorkKind kind, Calendar calendar) {
    this.steps = steps;
    this.end = end;
    this.kind = kind;
    this.calendar = calendar;
    int first =
        Math.max(
            0,
            Math.min(steps.size() - STEADY_STEPS_MIN, RequestHistory.latest(steps, Requests.FEW)));
    this.before =
        Requests.sum(
            steps.get(first).start(), steps.getLast().end(), steps.subList(first, steps.size()));
    // Requests and messages can be regular by chance, or because a scheduler sends them.
    boolean mayBeSent =
        kind != WorkKind.STREAMS
            && before.samples() >= Requests.FEW
            && before.perSecond() * IDLE_MIN < 1.2e9;
    this.interval = kind == WorkKind.RUNS || mayBeSent ? Schedule.interval(steps) : 0;
    this.usual = usualPause();
  }

  /** The second-longest of the latest pauses, because the longest may have been an outage. */
  private long usualPause() {
    long since = Math.min(before.start(), before.end() - 4 * HOUR);
    long[] gaps =
        IntStream.range(1, steps.size())
            .filter(i -> steps.get(i).end() > since)
            .mapToLong(i -> steps.get(i).start() - steps.get(i - 1).end())
            .sorted()
            .toArray();
    // The history holds only two runs of a weekly job. A failure matters until the next one.
    if (gaps.length == 1 && kind == WorkKind.RUNS && before.errors().ratio() > Measure.MOST) {
      return gaps[0];
    }
    // Wide steps hide the pauses within them.
    long mean = Math.round(1e9 / before.perSecond());
    return gaps.length < 2 ? 0 : Math.max(mean, gaps[gaps.length - 2]);
  }

  /** In whole steps. */
  long nanos() {
    return end - before.end();
  }

  /** The interval of scheduled work; otherwise 0. */
  long interval() {
    return interval;
  }

  String text() {
    return "no %s in the last %s".formatted(kind.noun(0), Texts.period(nanos()));
  }

  /** Whether the latest work is too old to say anything about the present. */
  boolean isIdle() {
    return hasStopped(nanos()) || nanos() > Math.max(IDLE_MIN, 2 * usual);
  }

  /** Whether neither chance, recent pauses nor work in progress explain such a pause. */
  private boolean hasStopped(long nanos) {
    return interval >= MINUTE / 2
        ? nanos >= interval + grace()
        : steps.size() >= STEADY_STEPS_MIN
            && before.count() >= Requests.FEW
            && nanos > 2 * Math.max(usual, before.median())
            && before.perSecond() * (double) nanos / 1e9 >= Requests.FEW;
  }

  /** The time by which a run may be late. */
  private long grace() {
    return Math.clamp(interval / 5, SILENCE_MIN, HOUR) + before.durations().quantile(0.9);
  }

  boolean isClosed() {
    return calendar.isClosed.test(end);
  }

  Optional<Symptom> symptom() {
    // A silence must be evident by this time, or each night of a quiet service would become one.
    long evident = interval > 0 ? Timeline.DAY + 2 * interval : Math.max(HOUR, 3 * usual);
    if (!kind.isEvidence()
        || !hasStopped(Math.min(nanos(), evident))
        || nanos() < SILENCE_MIN
        || nanos() > Math.max(evident, calendar.retiredAfter)
        || isClosed()
        || recurs()) {
      return Optional.empty();
    }
    boolean isOverdue = interval >= MINUTE / 2;
    long due =
        isOverdue ? before.end() + interval : stop(steps.size() - 1, steps.get(steps.size() - 2));
    while (due < end && calendar.isClosed.test(due)) {
      due += isOverdue ? interval : MINUTE;
    }
    String reason =
        isOverdue
            ? "overdue: %s, usually one every %s".formatted(text(), Texts.period(interval))
            : text();
    return Optional.of(new Symptom(State.STATE_SILENT, reason, due, Symptom.ONGOING, ""))
        .filter(one -> end - one.start() >= (isOverdue ? grace() : SILENCE_MIN));
  }

  /** Estimates when the work in a step ended, from the rate that it would have had otherwise. */
  private long stop(int index, Requests rate) {
    Requests step = steps.get(index);
    return step.start()
        + Math.round(Math.min(1, step.perSecond() / rate.perSecond()) * (double) step.nanos());
  }

  /** Whether the same pause occurred a week ago, or on two of the days since. */
  private boolean recurs() {
    return pausedAlso(7) || IntStream.range(1, 7).filter(this::pausedAlso).count() >= 2;
  }

  private boolean pausedAlso(int daysAgo) {
    long then =
        UnixNanos.of(
            Instant.EPOCH.plusNanos(end).atZone(calendar.zone).minusDays(daysAgo).toInstant());
    long stop = stop(steps.size() - 1, steps.get(steps.size() - 2)) - (end - then);
    long tolerance = 10 * MINUTE + steps.getLast().nanos();
    for (int i = 0; i < steps.size() - 1; i++) {
      Requests step = steps.get(i);
      Requests next = steps.get(i + 1);
      if (next.end() > then && next.start() - step.end() > interval) {
        // The rate may have been today's or that of the step before. Few spans show no time at all.
        long one = step.samples() < Requests.FEW ? step.start() : stop(i, before);
        long other =
            step.samples() < Requests.FEW ? step.end() : stop(i, steps.get(Math.max(0, i - 1)));
        return stop >= Math.min(one, other) - tolerance && stop <= Math.max(one, other) + tolerance;
      }
    }
    return false;
  }
}
