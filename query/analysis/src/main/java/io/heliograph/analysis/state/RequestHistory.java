package io.heliograph.analysis.state;

import io.heliograph.base.file.HumanUnits;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds the symptoms in one kind of a subject's work, and chooses the figures that show them.
 *
 * <p>{@link Pause} looks for a silence, and {@link Faults} for a change of each {@link Measure}. A
 * silence takes precedence over an open fault, and an open fault over one that has ended.
 *
 * <p>The figures must be recent, and must also justify the state. They come from the latest steps
 * that have 20 spans, or 3 runs, and reach further into an open fault until they prove it.
 *
 * <p>Example: a service has 50 requests per minute, of which one fails. For the last 5 min, five
 * have failed in each minute. The last minute alone could be chance, but the last three could not.
 * The service has been failing for 5 min, with the reason "10 % errors in the last 3 min, usually 2
 * %".
 *
 * <p>Times are Unix nanoseconds. Immutable.
 */
final class RequestHistory {

  private static final long DAY = Duration.ofDays(1).toNanos();

  private final WorkKind kind;
  private final String name;
  private final List<Requests> steps;
  private final long end;
  private final Pause.Calendar calendar;
  private final Pause pause;
  private final LastRuns lastRuns;

  /** By measure, the most urgent first. */
  private final List<Faults> faults;

  private final Optional<Faults> ongoing;

  /** A fault that is open by its own work, but has ended with its incident. */
  private final Optional<Symptom> recovery;

  private final Requests current;

  /** The ended incidents from the one in which an open fault began. */
  private final List<TimeRange> incidents;

  /**
   * @param name starts each reason, if it is not empty
   * @param steps those with work, in order; at least one
   */
  RequestHistory(
      WorkKind kind, String name, List<Requests> steps, long end, Pause.Calendar calendar) {
    this(kind, name, steps, end, calendar, List.of());
  }

  private RequestHistory(
      WorkKind kind,
      String name,
      List<Requests> steps,
      long end,
      Pause.Calendar calendar,
      List<TimeRange> incidents) {
    this.kind = kind;
    this.incidents = incidents;
    this.name = name;
    this.steps = List.copyOf(steps);
    this.end = end;
    this.calendar = calendar;
    this.pause = new Pause(this.steps, end, kind, calendar);
    this.lastRuns = LastRuns.of(kind, this.steps, pause);
    // Of little work, one half is the baseline.
    int window = WorkSteps.latest(steps, Math.min(kind.windowSamples(), Math.floor(samples() / 2)));
    this.faults = Faults.byMeasure(kind, this.steps, window);
    List<Faults> over =
        faults.stream().filter(one -> !incidents.isEmpty() && one.endedWith(incidents)).toList();
    this.ongoing =
        faults.stream()
            .filter(one -> one.isOpen() && !isDaily(one) && !over.contains(one))
            .filter(one -> one.measure() != Measure.ERRORS || !lastRuns.hasSucceeded())
            .findFirst();
    this.recovery =
        over.stream()
            .findFirst()
            .map(one ->
                new Symptom(
                    one.measure().state,
                    "",
                    incidents.getLast().startUnixNanos(),
                    incidents.getLast().endUnixNanos(),
                    ""));
    int first = hasBaseline() ? window : WorkSteps.latest(steps, kind.windowSamples());
    int healthy = recovery.map(one -> WorkSteps.firstFrom(steps, one.end())).orElse(0);
    this.current =
        since(
            ongoing
                .map(one -> one.firstOfProof(first))
                .orElse(Math.clamp(healthy, first, steps.size() - 1)));
  }

  boolean hasFaultThatBegan(long from, long until) {
    return faults.stream().anyMatch(one -> one.began(from, until));
  }

  /** The history in which the faults of ended incidents are over; see {@link Recoveries}. */
  RequestHistory recovered(List<TimeRange> incidents) {
    return new RequestHistory(kind, name, steps, end, calendar, incidents);
  }

  private Requests since(int first) {
    return Requests.sum(steps.get(first).start(), end, steps.subList(first, steps.size()));
  }

  /** A slowdown that also occurred a day ago is normal, as at a market's opening. */
  private boolean isDaily(Faults found) {
    return found.wasAsSlowAt(end - DAY);
  }

  /**
   * The history in which a symptom that had begun by a time is the baseline.
   *
   * @param time when someone accepted the state
   */
  RequestHistory accepted(long time) {
    int first = ongoing.map(Faults::onset).orElse(steps.size());
    if (first >= steps.size() - 1 || steps.get(first).start() - steps.get(first).nanos() > time) {
      return this;
    }
    // The first step can be partly healthy.
    return new RequestHistory(kind, name, steps.subList(first + 1, steps.size()), end, calendar)
        .accepted(time);
  }

  /** The ongoing symptom, or else the latest one that has ended. */
  Optional<Symptom> symptom() {
    // A job's last runs still count over a weekend.
    boolean counts =
        ongoing.isPresent()
            && (!isIdle() || (pause.interval() > WorkSteps.RECENT && pause.due().isPresent()));
    return pause
        .symptom()
        .or(() -> counts ? ongoing.map(this::ongoingSymptom) : Optional.empty())
        .or(() -> hasFailedRun() ? lastRuns.symptom(end) : Optional.empty())
        .map(one -> one.withReason(named(one.reason())))
        .or(() -> recovery.filter(one -> one.end() > end - WorkSteps.RECENT))
        .or(this::ended);
  }

  private boolean hasFailedRun() {
    return lastRuns.hasFailed()
        && recovery.isEmpty()
        && steps.getLast().start() > calendar.acceptedAt();
  }

  /** How many times per day healthy work would show the ongoing symptom; see {@link Chance}. */
  double chancePerDay() {
    if (pause.symptom().isPresent()) {
      return pause.chancePerDay();
    }
    return lastRuns.symptom(end).isPresent() ? 0 : ongoing.map(Faults::chancePerDay).orElse(0.0);
  }

  private Symptom ongoingSymptom(Faults found) {
    Measure measure = found.measure();
    String reason =
        "%s in the last %s%s"
            .formatted(
                measure.describe(current),
                HumanUnits.period(current.nanos()),
                found.baseline().isEnough()
                    ? ", usually " + measure.value(found.baseline().work())
                    : "");
    long start =
        incidents.isEmpty() ? found.start() : found.startAfter(incidents.getLast().endUnixNanos());
    return new Symptom(measure.state, reason, start, Symptom.ONGOING, "");
  }

  private Optional<Symptom> ended() {
    return faults.stream()
        .flatMap(found -> found.endedAfter(end - WorkSteps.RECENT))
        .max(Comparator.comparingLong(Symptom::end));
  }

  /** Describes the latest work if it is bad, but too little to prove a fault. */
  Optional<String> doubt() {
    if (recovery.filter(one -> steps.getLast().start() < one.end()).isPresent()) {
      // The last step may have work from after the end.
      return Optional.of(
          named(
              end - recovery.get().end() <= steps.getLast().nanos()
                  ? "the incident has only just ended"
                  : "no " + kind.noun(0) + " since the incident ended"));
    }
    if (hasFailedRun() && (pause.isIdle() || pause.interval() > 0 || steps.size() == 1)) {
      return Optional.of(named(lastRuns.text()));
    }
    for (Faults found : faults) {
      long count = found.isOpen() || found.measure() == Measure.TAIL ? 0 : found.doubtfulSamples();
      boolean isErrors = found.measure() == Measure.ERRORS;
      // One bad span matters only if the next one is far off.
      if (count
          >= (pause.interval() >= WorkSteps.RECENT
              ? 1
              : isErrors || kind == WorkKind.RUNS ? 2 : 5)) {
        String last = count == 1 ? kind.noun(1) : count + " " + kind.noun(count);
        return Optional.of(
            named("the last " + last + (isErrors ? " failed" : " took unusually long")));
      }
    }
    return Optional.empty();
  }

  /** The job's name if this work is a job and its subject has other work too; otherwise empty. */
  String job() {
    return kind == WorkKind.RUNS && !name.equals(ServiceWork.INTERNAL) ? name : "";
  }

  private String named(String text) {
    return name.isEmpty() ? text : text + " (" + name + ")";
  }

  WorkKind kind() {
    return kind;
  }

  Pause pause() {
    return pause;
  }

  boolean isIdle() {
    return kind == WorkKind.IGNORED || (pause.isIdle() && !hasFailedRun());
  }

  /** The latest work, on which the state rests. */
  Requests current() {
    return current;
  }

  boolean hasBaseline() {
    return faults.getFirst().baseline().isEnough();
  }

  /** The earlier work without its errors' faults and, for the durations, its slow periods. */
  Requests baseline() {
    Requests healthy = faults.getFirst().baseline().work();
    Faults latency =
        ongoing
            .filter(one -> one.measure() != Measure.ERRORS)
            .orElse(faults.get(Math.min(1, faults.size() - 1)));
    return new Requests(0, healthy.end(), healthy.errors(), latency.baseline().work().durations());
  }

  double samples() {
    return steps.stream().mapToDouble(Requests::samples).sum();
  }

  String pauseText() {
    return kind == WorkKind.IGNORED ? "only probes, empty polls or housekeeping" : pause.text();
  }

  LatestWork latestWork() {
    long from = Math.min(steps.getLast().end(), end - 2 * WorkSteps.RECENT);
    List<TimeRange> times =
        steps.stream()
            .filter(step -> step.end() >= from)
            .map(step -> new TimeRange(step.start(), step.end()))
            .toList();
    return new LatestWork(
        kind, current.start(), pause.nanos(), pauseText(), times, faults.getFirst().baseline());
  }
}
