package io.heliograph.analysis.state;

import static io.heliograph.analysis.state.RequestHistory.MINUTE;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;
import io.heliograph.tracestore.catalogue.WorkSelection;
import io.heliograph.wire.trace.SpanWork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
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

  private static final long STREAM_MIN = Duration.ofSeconds(20).toNanos();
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
  record Operation(SpanWork work, String name, boolean isCorrected) {}

  private record Part(WorkKind kind, String name) {}

  private final Timeline timeline;
  private final Pause.Calendar calendar;
  private final SortedMap<Operation, List<Requests>> operations =
      new TreeMap<>(Comparator.comparing(Operation::work).thenComparing(Operation::name));
  private final Map<Operation, Double> samples = new HashMap<>();
  private final Multiset<SpanWork> nameCounts = EnumMultiset.create(SpanWork.class);
  private final SortedSet<String> ignored = new TreeSet<>();
  private @Nullable List<RequestHistory> histories;

  ServiceWork(Timeline timeline, Pause.Calendar calendar) {
    this.calendar = calendar;
    this.timeline = timeline;
  }

  /** Adds results of {@link Timeline#completed}. */
  void add(Operation operation, List<Requests> pieces) {
    if (!pieces.isEmpty()) {
      if (!operation.isCorrected && !operations.containsKey(operation)) {
        nameCounts.add(operation.work);
      }
      operations.computeIfAbsent(operation, _ -> new ArrayList<>()).addAll(pieces);
      samples.merge(operation, pieces.stream().mapToDouble(Requests::samples).sum(), Double::sum);
      histories = null;
    }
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
        && one.work != SpanWork.PROBE
        && one.work != SpanWork.EMPTY_POLL;
  }

  /** Whether it had no spans in the last hours, and has no work that is due. */
  boolean isGone() {
    return !hasSpansSince(timeline.end - 4 * Timeline.HOUR)
        && histories().stream()
            .allMatch(one -> !one.kind().isEvidence() || (one.isIdle() && one.symptom().isEmpty()));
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
                  && operation.work != SpanWork.EMPTY_POLL) {
                ignored.add(operation.name);
              }
            }));
    if (parts.size() > 1) {
      parts.remove(new Part(WorkKind.IGNORED, ""));
    }
    List<RequestHistory> all = new ArrayList<>();
    parts.forEach((part, pieces) ->
        all.add(
            new RequestHistory(
                part.kind,
                parts.size() > 1 ? part.name : "",
                timeline.steps(pieces),
                timeline.end,
                calendar)));
    return all;
  }

  private Optional<Part> partOf(Operation operation, List<Requests> pieces) {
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
          isMerged(operation) || samples(operation::equals) < SAMPLES_MIN
              ? pooled(WorkKind.RUNS)
              : ofRuns(operation, pieces);
      case NONE -> standsIn(operation) ? pooled(WorkKind.REQUESTS) : Optional.empty();
    };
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
    return usual < PROBE_MAX
            && hasProbeName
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
