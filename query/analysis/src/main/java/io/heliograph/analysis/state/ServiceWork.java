package io.heliograph.analysis.state;

import static io.heliograph.analysis.state.WorkSteps.MINUTE;

import com.google.common.base.Suppliers;
import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;
import io.heliograph.analysis.schedule.Activity;
import io.heliograph.analysis.schedule.ActivityDocuments;
import io.heliograph.analysis.schedule.Period;
import io.heliograph.analysis.schedule.RunStarts;
import io.heliograph.analysis.schedule.Timetable;
import io.heliograph.tracestore.catalogue.WorkSelection;
import io.heliograph.wire.trace.SpanWork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Sorts the spans of a subject into the kinds of work that are judged separately.
 *
 * <p>In one sum, 6,000 requests a minute would hide an hourly job that fails, and probes would hide
 * that the requests have stopped. Conventions classify most spans ({@link SpanWork}), and an
 * operation's behaviour the rest. Behaviour can mislead, so the errors of such an operation still
 * count.
 *
 * <p>For example, a service has {@code POST /pay} at 80 ms, {@code GET /status} at 2 ms exactly
 * every 10 s, {@code GET /events} at 5 min, and an hourly {@code export} job of 30 s. They get four
 * histories. Payments are requests. The status calls behave like a probe, so only their errors
 * count. The events are streams, whose duration is not judged. The export has its own runs.
 *
 * <p>Confined to the call's thread.
 */
final class ServiceWork {

  /** Fewer spans, such as one visit to a status page, say nothing about a service. */
  static final int SAMPLES_MIN = 3;

  static final long STREAM_MIN = SpanWork.STREAM_MIN_NANOS;
  private static final int RETRIES_MAX = 5;
  private static final long HOUSEKEEPING_MAX = Duration.ofSeconds(1).toNanos();
  private static final long CHORE_MAX = Duration.ofMillis(100).toNanos();
  private static final long PROBE_MAX = Duration.ofMillis(5).toNanos();
  private static final Pattern PROBE_NAME = Pattern.compile("(GET|HEAD)( [^{:*]*)?");

  /** The name under which the internal spans are kept that are steps of other work. */
  static final String INTERNAL = "internal";

  /**
   * @param name empty for several operations
   * @param isCorrected whether a user has decided its work, so that nothing is guessed
   */
  record Operation(SpanWork work, String name, boolean isCorrected, SpanUse use) {

    Operation(SpanWork work, String name, boolean isCorrected) {
      this(work, name, isCorrected, SpanUse.COUNTED);
    }

    Operation with(SpanUse other) {
      return new Operation(work, name, isCorrected, isCorrected ? use : other);
    }
  }

  private record Part(WorkKind kind, String name) {}

  private final Timeline timeline;
  private final Pause.Calendar calendar;
  private final SortedMap<Operation, List<Requests>> operations =
      new TreeMap<>(
          Comparator.comparing(Operation::work)
              .thenComparing(Operation::name)
              .thenComparing(Operation::use));
  private final Map<Operation, Double> samples = new HashMap<>();
  private final Multiset<SpanWork> nameCounts = EnumMultiset.create(SpanWork.class);
  private final SortedSet<String> ignored = new TreeSet<>();
  private @Nullable List<RequestHistory> histories;

  private final SortedMap<String, RequestHistory> jobs = new TreeMap<>();
  private final Map<String, RunStarts> runStarts = new HashMap<>();
  private final Set<WorkKind> retired = EnumSet.noneOf(WorkKind.class);
  private final KnownWork.Of known;
  private BiFunction<String, Activity, Activity> refinement = (_, activity) -> activity;

  ServiceWork(Timeline timeline, Pause.Calendar calendar) {
    this(timeline, calendar, KnownWork.Of.NONE);
  }

  ServiceWork(Timeline timeline, Pause.Calendar calendar, KnownWork.Of known) {
    this.known = known;
    this.calendar = calendar;
    this.timeline = timeline;
  }

  /** Adds results of {@link Timeline#completed}. */
  void add(Operation operation, List<Requests> pieces) {
    if (!pieces.isEmpty()) {
      if (!operation.isCorrected
          && Arrays.stream(SpanUse.values()).map(operation::with).noneMatch(samples::containsKey)) {
        nameCounts.add(operation.work);
      }
      operations.computeIfAbsent(operation, _ -> new ArrayList<>()).addAll(pieces);
      samples.merge(operation, pieces.stream().mapToDouble(Requests::samples).sum(), Double::sum);
      histories = null;
    }
  }

  void addStarts(String job, RunStarts starts) {
    runStarts.merge(job, starts, RunStarts::plus);
    histories = null;
  }

  KnownWork.Of known() {
    return known;
  }

  /**
   * Sets a function that corrects the activity of the steps, given the name of its kind of work.
   */
  void refine(BiFunction<String, Activity, Activity> narrower) {
    refinement = narrower;
    histories = null;
  }

  /** Expects no more of a kind of traffic, so that its pause is no silence. */
  void retire(WorkKind kind) {
    retired.add(kind);
    histories = null;
  }

  List<Requests> pieces(Operation operation) {
    return operations.getOrDefault(operation, List.of());
  }

  boolean hasAny(SpanWork work) {
    return samples(one -> one.work == work) > 0;
  }

  /** Whether some messages are so rare that they can be the runs of a daily job. */
  boolean hasRareMessages() {
    return samples.entrySet().stream()
        .anyMatch(one -> one.getKey().work == SpanWork.MESSAGE && one.getValue() < Requests.FEW);
  }

  /** The histories of its jobs, by span name. */
  SortedMap<String, RequestHistory> jobs() {
    var _ = histories();
    return jobs;
  }

  boolean has(Operation operation) {
    return operations.containsKey(operation) || isMerged(operation);
  }

  /** Whether it has work besides probes, empty polls and the steps of other work. */
  boolean hasWork() {
    return samples(ServiceWork::isWork) >= SAMPLES_MIN;
  }

  private static boolean isWork(Operation one) {
    return one.work != SpanWork.NONE
        && one.use != SpanUse.MATCHED
        && one.work != SpanWork.PROBE
        && one.work != SpanWork.EMPTY_POLL;
  }

  /** Whether it had no spans in the last hours, and has no work that is due. */
  boolean isGone() {
    return !hasSpansSince(timeline.end - 4 * Timeline.HOUR)
        && histories().stream()
            .allMatch(one ->
                !one.kind().isEvidence()
                    || (one.isIdle() && one.symptom().isEmpty() && one.pause().due().isEmpty()));
  }

  private boolean hasSpansSince(long time) {
    return operations.values().stream().flatMap(List::stream).anyMatch(one -> one.end() > time);
  }

  /** Whether its spans began later than another's, and at most an hour before those ended. */
  boolean succeeds(ServiceWork old) {
    long first = starts().getMin();
    LongSummaryStatistics earlier = old.starts();
    return first > earlier.getMin() && first >= earlier.getMax() - Timeline.HOUR;
  }

  /** Adds a predecessor's history of the operations that both have. */
  void inherit(ServiceWork old) {
    // The predecessor's starts were read only if the schedule applies to it too.
    runStarts.keySet().retainAll(old.runStarts.keySet());
    old.runStarts.forEach(this::addStarts);
    histories = null;
    old.operations.forEach((operation, pieces) -> {
      if (has(operation)) {
        add(operation, pieces);
      }
    });
  }

  private LongSummaryStatistics starts() {
    return operations.values().stream()
        .flatMap(List::stream)
        .mapToLong(Requests::start)
        .summaryStatistics();
  }

  private double samples(Predicate<Operation> isWanted) {
    return samples.entrySet().stream()
        .filter(one -> isWanted.test(one.getKey()))
        .mapToDouble(Map.Entry::getValue)
        .sum();
  }

  /** After {@link #histories}, the operations that do not count, or only with their errors. */
  SortedSet<String> ignored() {
    return ignored;
  }

  /** One history for each job, and for each other kind of work. Empty if it has no spans. */
  List<RequestHistory> histories() {
    if (histories == null) {
      histories = judge();
    }
    return histories;
  }

  private List<RequestHistory> judge() {
    Map<Part, List<Requests>> parts =
        new TreeMap<>(Comparator.comparing(Part::kind).thenComparing(Part::name));
    ignored.clear();
    operations.forEach((operation, pieces) ->
        partOf(operation, pieces)
            .ifPresent(part -> {
              parts.computeIfAbsent(part, _ -> new ArrayList<>()).addAll(pieces);
              if (!part.kind.isEvidence()
                  && !operation.name.isEmpty()
                  && operation.use == SpanUse.COUNTED
                  && operation.work != SpanWork.EMPTY_POLL) {
                ignored.add(operation.name);
              }
            }));
    if (parts.size() > 1) {
      parts.remove(new Part(WorkKind.IGNORED, ""));
    }
    List<RequestHistory> all = new ArrayList<>();
    jobs.clear();
    parts.forEach((part, pieces) -> {
      all.add(
          new RequestHistory(
              part.kind,
              parts.size() > 1 ? part.name : "",
              timeline.steps(pieces),
              timeline.end,
              calendarOf(part)));
      if (part.kind == WorkKind.RUNS && !part.name.isEmpty()) {
        jobs.put(part.name, all.getLast());
      }
    });
    Supplier<List<Period>> firstRuns = Suppliers.memoize(this::firstRuns);
    List<RequestHistory> renamed =
        jobs.values().stream().filter(one -> wasRenamed(one, firstRuns)).toList();
    jobs.values().removeAll(renamed);
    all.removeAll(renamed);
    return all;
  }

  private Pause.Calendar calendarOf(Part part) {
    boolean isJob = part.kind == WorkKind.RUNS;
    String work = hasWork() ? part.kind.name() : ActivityReads.STEPS;
    Activity recorded = isJob ? known.runs(part.name) : known.traffic(work);
    long end = timeline.end;
    var narrower = refinement;
    return (retired.contains(part.kind) ? calendar.retiringAfter(-1) : calendar)
        .knowing(
            ofSteps ->
                recorded
                    .filter(one -> (isJob ? one.end() : one.start()) <= end)
                    .with(narrower.apply(work, ofSteps)),
            Optional.ofNullable(isJob ? known.stated().get(part.name) : null),
            runStarts.getOrDefault(part.name, RunStarts.UNREAD),
            known.acceptedAt());
  }

  /** Whether another job had its first run when this one's guessed schedule missed its first. */
  private boolean wasRenamed(RequestHistory job, Supplier<List<Period>> firstRuns) {
    Pause pause = job.pause();
    if (pause.stated().isPresent() || pause.timetable().isEmpty() || pause.symptom().isEmpty()) {
      return false;
    }
    long due = pause.symptom().orElseThrow().start();
    long tolerance = Timetable.grace(pause.interval());
    return firstRuns.get().stream()
        .anyMatch(first ->
            first.start() >= timeline.end - pause.nanos()
                && first.start() < due + tolerance
                && first.end()
                    > due - tolerance - Timeline.widthAt(due - pause.interval(), timeline.end));
  }

  private List<Period> firstRuns() {
    return operations.entrySet().stream()
        .filter(one -> one.getKey().work == SpanWork.RUN || jobs.containsKey(one.getKey().name))
        .flatMap(one ->
            known
                .runs(one.getKey().name)
                .with(StepPeriods.activity(timeline.steps(one.getValue()), timeline.end))
                .periods()
                .stream()
                .limit(1))
        .toList();
  }

  /** Celery and Sidekiq send a job's runs as messages, and the timers of functions as requests. */
  static boolean mayBeJob(SpanWork work) {
    return work == SpanWork.MESSAGE || work == SpanWork.REQUEST;
  }

  static boolean mayBeProbe(Operation operation, long usualNanos) {
    return !operation.isCorrected
        && usualNanos < PROBE_MAX
        && PROBE_NAME.matcher(operation.name).matches();
  }

  /** Traffic fails the first test at its first pieces, so it costs nothing. */
  private boolean isScheduled(Operation operation, List<Requests> pieces) {
    return pieces.stream()
            .allMatch(one -> one.samples() <= RETRIES_MAX + (double) one.nanos() / Activity.SLOT)
        && (operation.work == SpanWork.NONE || !isMerged(operation))
        && (known.byName().get(operation.name).stream()
                .anyMatch(ActivityDocuments.Entry::isScheduled)
            || Timetable.isScheduled(StepPeriods.activity(timeline.steps(pieces), timeline.end)))
        && !mayBeProbe(operation, usualNanos(pieces));
  }

  private Optional<Part> partOf(Operation operation, List<Requests> pieces) {
    if (operation.work == SpanWork.RUN && known.stated().containsKey(operation.name)) {
      return Optional.of(new Part(WorkKind.RUNS, operation.name));
    }
    if (operation.use == SpanUse.MATCHED && !hasWork()) {
      return pooled(WorkKind.REQUESTS);
    }
    if (operation.use == SpanUse.MATCHED || (isWork(operation) && isDuplicate(operation))) {
      return Optional.of(new Part(WorkKind.AUXILIARY, operation.name));
    }
    if (isUntracedRequest(operation) && !isScheduled(operation, pieces)) {
      return pooled(WorkKind.REQUESTS);
    }
    if (mayBeJob(operation.work) && isScheduled(operation, pieces)) {
      return SpanWork.isHousekeeping(operation.name)
          ? ofRuns(operation, pieces)
          : Optional.of(new Part(WorkKind.RUNS, operation.name));
    }
    return switch (operation.work) {
      case PROBE, EMPTY_POLL -> pooled(WorkKind.IGNORED);
      case MESSAGE -> pooled(WorkKind.MESSAGES);
      case RECEIVE, POLL ->
          operations.keySet().stream().anyMatch(one -> one.work == SpanWork.MESSAGE)
              ? Optional.of(new Part(WorkKind.AUXILIARY, operation.name))
              : pooled(operation.work == SpanWork.POLL ? WorkKind.POLLS : WorkKind.MESSAGES);
      case REQUEST ->
          isMerged(operation) ? pooled(WorkKind.REQUESTS) : ofRequests(operation, pieces);
      case RUN ->
          isMerged(operation) || samples.getOrDefault(operation, 0.0) < SAMPLES_MIN
              ? pooled(WorkKind.RUNS)
              : ofRuns(operation, pieces);
      case NONE ->
          standsIn(operation)
              ? pooled(isScheduled(operation, pieces) ? WorkKind.RUNS : WorkKind.REQUESTS)
              : Optional.empty();
    };
  }

  /**
   * Whether other spans count an operation's latest work. Frozen rollups and stored records can
   * count nested spans too. These must share the part of the later ones, or they would look like
   * work that has stopped.
   */
  private boolean isDuplicate(Operation operation) {
    Operation nested = operation.with(SpanUse.NESTED);
    if (operation.isCorrected || !operations.containsKey(nested)) {
      return false;
    }
    long last = pieces(nested).stream().mapToLong(Requests::start).max().orElseThrow() - MINUTE;
    Predicate<Operation> isCurrent =
        one -> pieces(one).stream().anyMatch(step -> step.end() > last);
    return (operation.equals(nested) || !isCurrent.test(operation))
        && operations.keySet().stream()
            .filter(one -> one.work == operation.work && one.use == SpanUse.COUNTED)
            .anyMatch(isCurrent);
  }

  /** An internal request is a root span if its caller sends no trace context. */
  private boolean isUntracedRequest(Operation operation) {
    return operation.work == SpanWork.RUN
        && !operation.name.isEmpty()
        && operations.containsKey(new Operation(SpanWork.REQUEST, operation.name, false));
  }

  private static Optional<Part> pooled(WorkKind kind) {
    return Optional.of(new Part(kind, ""));
  }

  /**
   * Whether its kind of work has too many names. A read of 10 s may find fewer names than a read of
   * a day, and merge none, so the names of all reads count.
   */
  private boolean isMerged(Operation operation) {
    return !operation.isCorrected
        && (operations.containsKey(new Operation(operation.work, "", false))
            || nameCounts.count(operation.work) > WorkSelection.namesMax(operation.work));
  }

  /** Without other work, a service's internal spans count, or else its calls. */
  private boolean standsIn(Operation steps) {
    double work = samples(ServiceWork::isWork);
    return (work == 0 || (work < SAMPLES_MIN && samples(steps::equals) >= Requests.ENOUGH))
        && (steps.name.equals(INTERNAL)
            || !operations.containsKey(new Operation(SpanWork.NONE, INTERNAL, false)));
  }

  private Optional<Part> ofRequests(Operation operation, List<Requests> pieces) {
    boolean hasProbeName = PROBE_NAME.matcher(operation.name).matches();
    // Most operations have no span that is fast or slow enough, which saves finding their median.
    long fastest = hasProbeName ? PROBE_MAX : 0;
    if (operation.isCorrected
        || pieces.stream().allMatch(one -> one.durations().isWithin(fastest, STREAM_MIN))) {
      return pooled(WorkKind.REQUESTS);
    }
    long usual = usualNanos(pieces);
    if (usual >= STREAM_MIN) {
      return pooled(WorkKind.STREAMS);
    }
    return mayBeProbe(operation, usual)
            && Schedule.interval(timeline.steps(pieces)) >= MINUTE / 30
            && samples(one -> isWork(one) && !one.equals(operation)) >= Requests.FEW
        ? Optional.of(new Part(WorkKind.AUXILIARY, operation.name))
        : pooled(WorkKind.REQUESTS);
  }

  private Optional<Part> ofRuns(Operation operation, List<Requests> pieces) {
    long usual = operation.isCorrected ? Long.MAX_VALUE : usualNanos(pieces);
    if (usual < HOUSEKEEPING_MAX
        && SpanWork.isHousekeeping(operation.name)
        && samples(one -> isWork(one) && !SpanWork.isHousekeeping(one.name)) >= SAMPLES_MIN) {
      return pooled(WorkKind.IGNORED);
    }
    boolean isChore =
        usual < CHORE_MAX
            && samples(operation::equals) < samples(one -> isWork(one) && one.work != SpanWork.RUN);
    return Optional.of(new Part(isChore ? WorkKind.AUXILIARY : WorkKind.RUNS, operation.name));
  }

  /**
   * The median of the earliest steps, which a later fault does not change. Failures can be fast or
   * slow.
   */
  private long usualNanos(List<Requests> pieces) {
    List<Requests> first =
        timeline.steps(pieces).stream()
            .filter(one -> one.errors().ratio() < Measure.MOST)
            .limit(Requests.FEW / 2)
            .toList();
    return first.isEmpty() ? HOUSEKEEPING_MAX - 1 : Requests.sum(0, 0, first).median();
  }
}
