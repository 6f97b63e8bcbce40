package io.heliograph.analysis.state;

import io.heliograph.api.v1.SubjectState.State;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Finds the symptoms in a subject's requests. Times are Unix nanoseconds. Immutable. */
final class RequestHistory {

  static final long MINUTE = Duration.ofMinutes(1).toNanos();

  /** The period with steps of a minute, for which a recovery is reported. */
  static final long RECENT = 15 * MINUTE;

  private static final long WINDOW_MAX = 5 * MINUTE;

  /** A shorter pause can be the delay of a Collector's tail sampling. */
  private static final long SILENCE_MIN = 2 * MINUTE;

  /** After this, the subject counts as retired. */
  private static final long SILENCE_MAX = 60 * MINUTE;

  /** Fewer steps can be a single burst. */
  private static final int STEADY_STEPS_MIN = 3;

  private final List<Requests> steps;
  private final long end;
  private final Comparison latest;

  /**
   * @param steps those with requests, in order; at least one
   */
  RequestHistory(List<Requests> steps, long end) {
    this.steps = List.copyOf(steps);
    this.end = end;
    this.latest = hasStopped() ? last(MINUTE) : window();
  }

  Comparison latest() {
    return latest;
  }

  /** The time for which there have been no requests, in whole steps. */
  long pauseNanos() {
    return end - steps.getLast().end();
  }

  String pauseText() {
    return "no requests in the last " + pauseNanos() / MINUTE + " min";
  }

  /** Whether the requests lasted until about this time. */
  boolean wasActiveAt(long time) {
    return steps.getLast().end() > time - WINDOW_MAX;
  }

  /** This time, or the end of the pause that follows it: only requests can show a recovery. */
  long resumedAfter(long time) {
    long next =
        steps.stream()
            .filter(step -> step.end() > time + MINUTE)
            .mapToLong(Requests::start)
            .findFirst()
            .orElse(time);
    return next - time >= SILENCE_MIN ? next : time;
  }

  private Comparison last(long nanos) {
    return Comparison.of(steps, end - nanos, end);
  }

  /** The last minute, or more if it has few requests. */
  private Comparison window() {
    Comparison narrow = last(MINUTE);
    while (narrow.current().samples() < Requests.FEW
        && narrow.current().nanos() < WINDOW_MAX
        && narrow.current().start() > steps.getFirst().start()) {
      narrow = last(narrow.current().nanos() + MINUTE);
    }
    // More minutes can prove a fault that the last one shows as well, but with too few requests.
    Comparison wide = last(WINDOW_MAX);
    boolean continues = 2 * narrow.current().errorRatio() >= wide.current().errorRatio();
    return narrow.state() != State.STATE_FAILING && wide.state() == State.STATE_FAILING && continues
        ? wide
        : narrow;
  }

  /** Whether neither chance, a schedule nor requests in progress explain the current pause. */
  private boolean hasStopped() {
    if (steps.size() < STEADY_STEPS_MIN) {
      return false;
    }
    // The longest pause may have been an outage.
    long usualPause =
        IntStream.range(1, steps.size())
            .mapToObj(i -> steps.get(i).start() - steps.get(i - 1).end())
            .sorted(Comparator.reverseOrder())
            .toList()
            .get(1);
    List<Requests> last = steps.subList(steps.size() - STEADY_STEPS_MIN, steps.size());
    Requests before = Requests.sum(last.getFirst().start(), last.getLast().end(), last);
    double pause = (double) pauseNanos();
    return pause > 2 * Math.max((double) usualPause, before.p50())
        && before.samples() * pause / (double) before.nanos() >= Requests.FEW;
  }

  /** The ongoing symptom, or else the latest one that has ended. */
  Optional<Symptom> symptom() {
    if (hasStopped()) {
      return silence();
    }
    State state = latest.state();
    return state == State.STATE_NORMAL
        ? ended()
        : Optional.of(new Symptom(state, latest.reason(), onset(state), Symptom.ONGOING, ""));
  }

  private Optional<Symptom> silence() {
    Requests last = steps.getLast();
    double activeShare = Math.min(1, last.perSecond() / steps.get(steps.size() - 2).perSecond());
    long start = last.start() + Math.round(activeShare * (double) last.nanos());
    return pauseNanos() >= SILENCE_MIN && pauseNanos() <= SILENCE_MAX
        ? Optional.of(new Symptom(State.STATE_SILENT, pauseText(), start, Symptom.ONGOING, ""))
        : Optional.empty();
  }

  /** The start of the run of abnormal steps that leads into the window. */
  private long onset(State state) {
    int first = steps.size() - 1;
    while (first > 0
        && (steps.get(first - 1).start() >= latest.current().start()
            || latest.shows(state, steps.get(first - 1)))) {
      first--;
    }
    // A wide window can start before the errors.
    while (state == State.STATE_FAILING
        && first < steps.size() - 1
        && !latest.shows(state, steps.get(first))) {
      first++;
    }
    Requests step = steps.get(first);
    // A single step does not show when the fault began, and too early a start would precede its
    // cause.
    return first == steps.size() - 1
        ? step.end()
        : step.end() - latest.abnormalNanos(state, step, steps.get(first + 1));
  }

  /** A single abnormal minute is not reported once it is over. */
  private Optional<Symptom> ended() {
    List<Requests> abnormal =
        steps.stream()
            .filter(
                step -> step.start() >= end - RECENT && latest.stateOf(step) != State.STATE_NORMAL)
            .toList();
    if (abnormal.size() < 2) {
      return Optional.empty();
    }
    Requests last = abnormal.getLast();
    State state = latest.stateOf(last);
    long until =
        last.start() + latest.abnormalNanos(state, last, abnormal.get(abnormal.size() - 2));
    return Optional.of(new Symptom(state, "", abnormal.getFirst().start(), until, ""));
  }
}
