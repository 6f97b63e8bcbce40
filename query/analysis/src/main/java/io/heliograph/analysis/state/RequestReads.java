package io.heliograph.analysis.state;

import static java.util.Objects.requireNonNull;

import io.heliograph.api.v1.FailingCaller;
import io.heliograph.api.v1.StateCorrection.Treatment;
import io.heliograph.api.v1.SubjectState.State;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.query.trace.red.RedMessages;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.catalogue.Dependency;
import io.heliograph.tracestore.catalogue.Listing;
import io.heliograph.tracestore.catalogue.OperationSeries.Step;
import io.heliograph.tracestore.catalogue.OperationSeriesRequest;
import io.heliograph.tracestore.catalogue.RedCatalogue;
import io.heliograph.tracestore.catalogue.ServiceBatch;
import io.heliograph.tracestore.catalogue.ServiceCall;
import io.heliograph.tracestore.catalogue.SpanChoice;
import io.heliograph.tracestore.catalogue.WorkSelection;
import io.heliograph.tracestore.catalogue.WorkSeries;
import io.heliograph.tracestore.read.ReadOutcome;
import io.heliograph.tracestore.red.GraphNode;
import io.heliograph.tracestore.red.SpanRole;
import io.heliograph.tracestore.red.Steps;
import io.heliograph.wire.trace.SpanWork;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reads the work before one time from the rollups. Confined to the call's thread. */
final class RequestReads {

  private static final int SUBJECTS_MAX = 500;
  private static final int HOUR_PAGES_MAX = 64;
  private static final Set<SpanWork> NO_WORK =
      Set.of(SpanWork.NONE, SpanWork.PROBE, SpanWork.EMPTY_POLL);

  private final RedCatalogue catalogue;
  private final SearchBudget budget;
  private final Optional<String> environment;
  private final Timeline timeline;
  private final Pause.Calendar calendar;
  private final Map<Subject, ServiceWork> subjects = new HashMap<>();
  private final Map<TimeRange, List<ServiceCall>> graphs = new HashMap<>();
  private final List<ReadOutcome> outcomes = new ArrayList<>();
  private ServiceBatch batch = ServiceBatch.ALL;
  private boolean isComplete = true;

  RequestReads(
      RedCatalogue catalogue,
      SearchBudget budget,
      Optional<String> environment,
      long time,
      Pause.Calendar calendar) {
    this.catalogue = catalogue;
    this.budget = budget;
    this.environment = environment;
    this.timeline = new Timeline(time);
    this.calendar = calendar;
  }

  /**
   * Reads services in {@linkplain ServiceBatches batches}, and returns the results of all.
   *
   * @param judge gets all environments and namesakes of a service together
   */
  <T> List<T> services(
      Optional<String> service,
      Corrections.Of corrections,
      Function<Map<Subject, ServiceWork>, List<T>> judge) {
    List<Steps> periods = periods(service);
    return ServiceBatches.read(
        service.isPresent() ? ServiceNames.NONE : catalogue.names(),
        budget,
        next -> {
          batch = next;
          subjects.clear();
          return judge.apply(readBatch(service, corrections, periods));
        });
  }

  /**
   * Reads a day of each service. The week before is read only for those that have rare work, or a
   * pause that may recur.
   */
  private Map<Subject, ServiceWork> readBatch(
      Optional<String> service, Corrections.Of corrections, List<Steps> periods) {
    Map<String, Set<SpanWork>> skipped = new HashMap<>();
    for (Steps steps : periods) {
      read(service, corrections, skipped, steps).forEach(one -> add(one, corrections));
      subjects.forEach((subject, work) -> {
        if (!skipped.containsKey(subject.node().name()) && work.hasWork()) {
          skipped.put(subject.node().name(), NO_WORK);
        }
      });
    }
    if (periods.contains(timeline.day)) {
      readWeek(service, corrections, skipped);
    }
    subjects.keySet().stream().filter(this::isRenamed).toList().forEach(subjects::remove);
    return listed();
  }

  /**
   * A deploy that adds a namespace moves the spans of {@code /api} to {@code shop/api}, so the
   * former is not silent. The same holds for an environment.
   */
  private boolean isRenamed(Subject old) {
    ServiceWork work = requireNonNull(subjects.get(old));
    return work.histories().stream().anyMatch(RequestReads::isSilent)
        && subjects.entrySet().stream()
            .anyMatch(one ->
                old.isQualifiedBy(one.getKey())
                    && !one.getValue().histories().isEmpty()
                    && one.getValue().succeeds(work));
  }

  private static boolean isSilent(RequestHistory history) {
    return history.symptom().filter(one -> one.state() == State.STATE_SILENT).isPresent();
  }

  private void readWeek(
      Optional<String> service, Corrections.Of corrections, Map<String, Set<SpanWork>> skipped) {
    Set<String> wanted = rareJobs(service, corrections);
    subjects.forEach((subject, work) -> {
      if (needsWeek(work.histories())) {
        wanted.add(subject.node().name());
      }
    });
    if (!wanted.isEmpty()) {
      Set<String> plain = wanted.stream().map(this::plainName).collect(Collectors.toSet());
      subjects.keySet().stream()
          .map(subject -> plainName(subject.node().name()))
          .filter(name -> !plain.contains(name))
          .forEach(name -> skipped.put(name, EnumSet.allOf(SpanWork.class)));
      read(service, corrections, skipped, timeline.week).stream()
          .filter(one -> wanted.contains(one.service()))
          .forEach(one -> add(one, corrections));
    }
  }

  /** The name by which shards select a service together with its namesakes. */
  private String plainName(String name) {
    return catalogue.names().idOf(name).name();
  }

  /**
   * Omits the day if its last hour has no rollups, as after an upgrade: a scan would take too long.
   */
  private List<Steps> periods(Optional<String> service) {
    long end = timeline.day.range().endUnixNanos();
    Steps hour = new Steps(new TimeRange(end - Timeline.HOUR, end), 0);
    int before = budget.statistics().pagesDecoded();
    var _ =
        catalogue.serviceWork(
            environment,
            service,
            ServiceBatch.ALL,
            new WorkSelection(Set.of(), Map.of("", EnumSet.allOf(SpanWork.class))),
            hour);
    if (budget.statistics().pagesDecoded() - before <= HOUR_PAGES_MAX) {
      return List.of(timeline.recent, timeline.earlier, timeline.day);
    }
    String warning = "rollups are being rebuilt, so states lack older faults and rare jobs";
    outcomes.add(new ReadOutcome(List.of(warning), budget.statistics(), Optional.empty()));
    return List.of(timeline.recent, timeline.earlier);
  }

  private static boolean needsWeek(List<RequestHistory> histories) {
    return histories.stream()
            .allMatch(one -> one.kind().isEvidence() && one.samples() < Requests.FEW)
        || histories.stream()
            .anyMatch(one ->
                (one.kind() == WorkKind.RUNS && one.samples() < Requests.FEW) || isSilent(one));
  }

  /**
   * The services with runs in the last days that the day does not have. Whole days are single
   * slices.
   */
  private Set<String> rareJobs(Optional<String> service, Corrections.Of corrections) {
    long end = timeline.week.range().endUnixNanos();
    Steps days = new Steps(new TimeRange((end / Timeline.DAY - 3) * Timeline.DAY, end), 0);
    Set<String> services = new HashSet<>();
    for (WorkSeries one :
        read(
            service,
            corrections,
            Map.of("", EnumSet.complementOf(EnumSet.of(SpanWork.RUN))),
            days)) {
      ServiceWork work = subjects.get(Subject.service(one.service()).in(one.environment()));
      if (one.work() == SpanWork.RUN && (work == null || !work.has(operation(one, corrections)))) {
        services.add(one.service());
      }
    }
    return services;
  }

  private List<WorkSeries> read(
      Optional<String> service,
      Corrections.Of corrections,
      Map<String, Set<SpanWork>> skipped,
      Steps steps) {
    WorkSelection selection = new WorkSelection(corrections.operations(), Map.copyOf(skipped));
    return entries(catalogue.serviceWork(environment, service, batch, selection, steps), steps);
  }

  private void add(WorkSeries series, Corrections.Of corrections) {
    add(
        Subject.service(series.service()).in(series.environment()),
        operation(series, corrections),
        series.steps(),
        false);
  }

  private static ServiceWork.Operation operation(WorkSeries series, Corrections.Of corrections) {
    Treatment treatment = corrections.treatment(series.service(), series.name());
    SpanWork work = series.work();
    if (treatment == Treatment.TREATMENT_IGNORED) {
      return new ServiceWork.Operation(SpanWork.PROBE, series.name(), true);
    }
    if (treatment == Treatment.TREATMENT_WORK && work != SpanWork.EMPTY_POLL) {
      SpanWork ofKind = SpanWork.of(series.kind(), true);
      return new ServiceWork.Operation(
          ofKind == SpanWork.NONE ? SpanWork.RUN : ofKind, series.name(), true);
    }
    String steps = SpanRole.isInternal(series.kind()) ? ServiceWork.INTERNAL : "";
    return new ServiceWork.Operation(work, work == SpanWork.NONE ? steps : series.name(), false);
  }

  private void add(
      Subject subject, ServiceWork.Operation operation, List<Step> steps, boolean failLast) {
    // Only a service's history is long enough to show that a pause recurs each night.
    Pause.Calendar own =
        subject.operation().isEmpty()
            ? calendar
            : new Pause.Calendar(calendar.zone(), calendar.isClosed(), Timeline.HOUR);
    subjects
        .computeIfAbsent(subject, _ -> new ServiceWork(timeline, own))
        .add(operation, timeline.completed(steps, failLast));
  }

  /** The subjects that had spans in the last hours, or have work that is due. */
  private Map<Subject, ServiceWork> listed() {
    subjects
        .values()
        .removeIf(work ->
            !work.hasSpansSince(timeline.end - 4 * Timeline.HOUR)
                && work.histories().stream()
                    .allMatch(one ->
                        !one.kind().isEvidence() || (one.isIdle() && one.symptom().isEmpty())));
    return subjects;
  }

  /** For all services, only the operations with recent spans, and no more than their last hours. */
  Map<Subject, ServiceWork> operations(Optional<String> service) {
    boolean listsAll = service.isPresent();
    for (Steps steps :
        service.isPresent() ? periods(service) : List.of(timeline.recent, timeline.earlier)) {
      OperationSeriesRequest request =
          new OperationSeriesRequest(SpanChoice.of(environment, service), steps, SUBJECTS_MAX);
      for (WorkSeries one : entries(catalogue.operationWork(request), steps)) {
        Subject subject = Subject.operation(one.service(), one.name(), one.kind());
        if (listsAll || steps.equals(timeline.recent) || subjects.containsKey(subject)) {
          // A probe's own state shows whether it fails.
          SpanWork work = one.work() == SpanWork.PROBE ? SpanWork.REQUEST : one.work();
          add(subject, new ServiceWork.Operation(work, one.name(), false), one.steps(), false);
        }
      }
      // An operation that a read omits may have had too little work rather than none.
      listsAll &= subjects.size() < SUBJECTS_MAX;
    }
    return listed();
  }

  Map<Subject, ServiceWork> dependencies() {
    List<Dependency> all =
        Dependency.of(graph(timeline.aroundRecent()), budget::reserve).stream()
            .limit(SUBJECTS_MAX)
            .toList();
    for (Steps steps : List.of(timeline.recent, timeline.earlier)) {
      List<List<Step>> series = entries(catalogue.dependencySeries(all, steps), steps);
      for (int i = 0; i < all.size(); i++) {
        Subject subject = Subject.of(all.get(i).node());
        boolean hasRecentCalls = steps.equals(timeline.recent) && !series.get(i).isEmpty();
        if (hasRecentCalls || subjects.containsKey(subject)) {
          // Calls have no keys for late errors. A long call that has failed is usually a timeout.
          add(subject, new ServiceWork.Operation(SpanWork.NONE, "", false), series.get(i), true);
        }
      }
    }
    return listed();
  }

  /** The callers whose calls to a node fail in the window of its history. */
  List<FailingCaller> failingCallers(GraphNode node, RequestHistory history) {
    Requests window = history.current();
    long start = Math.max(window.start(), timeline.recent.range().startUnixNanos());
    List<FailingCaller> callers = new ArrayList<>();
    for (ServiceCall edge : graph(new TimeRange(start, window.end()))) {
      Share errors = Requests.errorsOf(edge.red());
      if (edge.to().equals(node) && history.isFailing(errors)) {
        callers.add(
            FailingCaller.newBuilder()
                .setNode(RedMessages.node(edge.from()))
                .setErrorRatio(errors.ratio())
                .build());
      }
    }
    return callers;
  }

  private List<ServiceCall> graph(TimeRange range) {
    return graphs.computeIfAbsent(
        range, _ -> entries(catalogue.serviceGraph(environment, range), timeline.recent));
  }

  private <T> List<T> entries(Listing<T> listing, Steps steps) {
    outcomes.add(listing.outcome());
    isComplete &=
        listing.outcome().isComplete()
            || steps.range().startUnixNanos() < timeline.earlier.range().startUnixNanos();
    return listing.entries();
  }

  /** Whether the last hours were read completely, so that missing work is a pause. */
  boolean isComplete() {
    return isComplete;
  }

  /** The warnings and statistics of all reads so far. */
  ReadOutcome outcome() {
    return ReadOutcome.merge(outcomes.stream(), budget);
  }
}
