package io.heliograph.analysis.state;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Streams;
import io.heliograph.analysis.schedule.ActivityDocuments;
import io.heliograph.analysis.schedule.StatedSchedules;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.api.v1.SubjectState.State;
import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.cache.DataVersions;
import io.heliograph.query.call.Call;
import io.heliograph.query.detection.Detection;
import io.heliograph.query.detection.IncidentStates;
import io.heliograph.query.document.DocumentChanges;
import io.heliograph.query.shard.Shards;
import io.heliograph.query.spans.Traces;
import io.heliograph.tracestore.catalogue.ServiceBatch;
import io.heliograph.tracestore.red.Steps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The states that follow from work, the calendar and corrections, without incidents. Thread-safe.
 */
public final class WorkStates {

  /**
   * @param states for each service and environment, at most one each of its requests, its messages,
   *     its workloads and every job. That of a job has its operation, and that of messages the kind
   *     consumer
   * @param isComplete if false, other services may be abnormal too
   * @param activeCount the services and environments that are not idle, abnormal or not
   * @param hasAllWorkloads if false, other Kubernetes workloads may have faults too
   */
  public record Abnormal(
      List<SubjectState> states, boolean isComplete, int activeCount, boolean hasAllWorkloads) {
    public Abnormal(List<SubjectState> states, boolean isComplete, int activeCount) {
      this(states, isComplete, activeCount, true);
    }
  }

  /** The services that are decoded from the history at a time. Their steps fit into a CPU cache. */
  private static final int BATCH_SIZE = 10;

  /** Up to this many services are judged by each query, so a small system shows its newest data. */
  private static final int ON_DEMAND_SERVICES_MAX = 50;

  /** How often a server should call {@link #abnormal} or {@link #refresh}. */
  public static final int UPDATES_PER_MINUTE = 3;

  /** A query for states, and the {@link CurrentStates} that it can use. */
  record Query(Reading reading, Optional<Map<Subject, OwnState>> current) {}

  private final Shards shards;
  private final Traces traces;
  private final Corrections corrections;
  private final ActivityDocuments activities;
  private final StatedSchedules schedules;
  private final Detection detection;
  private final WorkHistories histories;

  /**
   * @param histories shared by the queries and the checks of a server
   */
  public WorkStates(
      Shards shards,
      DocumentStore documents,
      DocumentChanges changes,
      Detection detection,
      WorkHistories histories) {
    this.shards = shards;
    this.traces = new Traces(shards);
    this.corrections = new Corrections(documents, changes);
    this.activities = new ActivityDocuments(documents, changes);
    this.schedules = new StatedSchedules(documents);
    this.detection = detection;
    this.histories = histories;
  }

  /**
   * Lists the silent, failing and slow services, and those with a faulty workload.
   *
   * @param unixNanos a time up to which the spans are indexed
   */
  public Abnormal abnormal(Call call, long unixNanos) {
    // The spans can use up the budget.
    Abnormal workloads = abnormalWorkloads(call, unixNanos);
    Reading reading = readInBackground(call, unixNanos);
    List<SubjectState> states = new ArrayList<>();
    Collection<OwnState> all = update(reading).values();
    int active =
        (int)
            all.stream().filter(one -> one.with(List.of()).getState() != State.STATE_IDLE).count();
    all.forEach(one -> states.addAll(one.faults()));
    // A gap before the last hours stays in the history for days, and no later read can fill it.
    boolean hasHistory = reading.outcome().isCompleteExceptForGaps();
    boolean isComplete = reading.isComplete() && hasHistory;
    states.addAll(workloads.states);
    return new Abnormal(states, isComplete, active, workloads.hasAllWorkloads);
  }

  /** The part of {@link #abnormal} that needs no spans. It is never complete. */
  public Abnormal abnormalWorkloads(Call call, long unixNanos) {
    WorkloadFaults.Found found = histories.workloads.read(shards, call, unixNanos);
    return new Abnormal(
        List.copyOf(WorkloadStates.of(found.faults().stream())),
        false,
        0,
        found.warnings().isEmpty());
  }

  /** Updates a tenant's history, and its {@link CurrentStates} if it has many services. */
  public void refresh(Call call, long unixNanos) {
    histories.workloads.refresh(shards, call, unixNanos);
    Reading reading = readInBackground(call, unixNanos);
    if (isLarge(reading) || Math.abs(unixNanos - reading.history.end()) >= WorkSteps.MINUTE) {
      var _ = update(reading);
    }
  }

  private static boolean isLarge(Reading reading) {
    return reading.stored.names().all().size() > ON_DEMAND_SERVICES_MAX;
  }

  /** Judges all services, and publishes their states. */
  private Map<Subject, OwnState> update(Reading reading) {
    if (!isLarge(reading)) {
      return states(reading, ServiceBatch.ALL);
    }
    Call call = reading.stored.call();
    DataVersions versions =
        reading.history.versions().update(shards, call, Signal.TRACES).versions();
    Map<Subject, OwnState> states = states(reading, ServiceBatch.ALL);
    if (reading.outcome().isComplete()
        && call.shards().isCacheable()
        && call.budget().thinned().isEmpty()) {
      histories.publish(
          call.tenant(),
          new CurrentStates(reading.timeline.time, versions, reading.settings(), states));
    }
    return states;
  }

  /**
   * Moves a query to the time of the current states, if it can use them. A scope cannot, because
   * hidden namesakes and incidents affect them.
   */
  Query query(Reading reading, List<Incident> incidents, Duration maxAge) {
    Call call = reading.stored.call();
    long now = UnixNanos.of(detection.now());
    return histories
        .current(call.tenant())
        .filter(one -> call.scope().isAll() && one.areRecent(reading.timeline.time, now, maxAge))
        .filter(one -> one.settings().equals(reading.settings()))
        .filter(one -> !one.versions().update(shards, call, Signal.TRACES).changes().hasRemovals())
        .map(one ->
            new Query(
                read(call, reading.environment, incidents, one.time()), Optional.of(one.states())))
        .orElseGet(() -> new Query(reading, Optional.empty()));
  }

  /** Judges some services, with their namesakes. */
  Map<Subject, OwnState> states(Reading reading, ServiceBatch selected) {
    return ImmutableMap.copyOf(
        services(reading, selected, batch -> List.copyOf(reading.states(batch).entrySet())));
  }

  Reading readInBackground(Call call, long unixNanos) {
    // Corrections select services by name, and only the scope of an API call knows the names.
    ServiceNames names = traces.serviceNames(call);
    TenantScope scope =
        new TenantScope(call.tenant(), call.scope().services().knowing(() -> names));
    Call named = new Call(scope, call.budget(), true, call.shards());
    return read(
        named,
        Optional.empty(),
        incidents(named, unixNanos),
        Math.max(Timeline.TIME_MIN, unixNanos));
  }

  /**
   * Adds the tenants with a stated schedule or with metrics: jobs and workloads need no span to
   * have a state.
   */
  public List<String> tenantsToCheck(Iterable<String> withSpans) {
    return Streams.concat(
            Streams.stream(withSpans),
            schedules.tenants(),
            shards.local().metrics().tenants().stream())
        .distinct()
        .toList();
  }

  ActivityDocuments activities() {
    return activities;
  }

  WorkloadFaults.Found workloads(Call call, long time) {
    return histories.workloads.get(shards, call, time);
  }

  Corrections corrections() {
    return corrections;
  }

  /**
   * The incidents that can affect the states at a time. Most of a tenant's thousands are alerts
   * that resolved earlier, and those count only with a label.
   */
  List<Incident> incidents(Call call, long time) {
    Predicate<Incident> matters =
        one ->
            one.getFindingsCount() + one.getServicesCount() > 0
                || one.hasLabel()
                || IncidentStates.wasOpenAfter(one, time - WorkSteps.RECENT);
    return detection.incidents(call.scope(), matters).stream()
        .map(GetIncidentResponse::getIncident)
        .toList();
  }

  Reading read(Call call, Optional<String> environment, List<Incident> incidents, long time) {
    // A namesake that appeared while the history was read is summed under the other's name. The
    // names are taken afterwards, so they have that namesake, and invalidate the history.
    WorkHistory history = histories.of(call.tenant());
    StoredWork stored = new StoredWork(shards, traces, call, traces.serviceNames(call));
    ServiceNames visible = call.scope().services().visibleNames();
    Timeline timeline = new Timeline(time);
    KnownWork known = new KnownWork(stored, timeline, activities.read(call.tenant()), schedules);
    return new Reading(
        stored,
        history,
        environment,
        timeline,
        new Pause.Calendar(detection.timeZone(call.tenant()), detection.closures(call.tenant())),
        corrections
            .of(
                call.tenant(),
                visible,
                Stream.concat(
                    incidents.stream(), detection.labelledBeforeMerge(call.scope()).stream()),
                time)
            .withJobs(known.stated()),
        known,
        new Recoveries(incidents, visible, time));
  }

  /**
   * Reads services in {@linkplain ServiceBatches batches}, and returns the results of all.
   *
   * <p>Any query for the present uses the tenant's history, and reads the missing slices of only
   * its own services. So only a query for all services can update the history.
   *
   * @param judge gets all environments and namesakes of a service together
   */
  <T> List<T> services(
      Reading reading, ServiceBatch selected, Function<Map<Subject, ServiceWork>, List<T>> judge) {
    Call call = reading.stored.call();
    WorkHistory history = reading.history;
    var own = WorkHistory.Naming.of(reading.stored.names(), reading.corrections.operations());
    var naming = call.scope().isAll() ? own : history.naming().extending(own);
    long now = UnixNanos.of(detection.now());
    // The clock can also go back.
    boolean isLatest = reading.timeline.end >= history.end() || history.end() > now;
    boolean updates = call.scope().isAll() && selected.isRest() && isLatest;
    if (mayUseHistory(reading, naming, now) && (updates || history.naming().equals(naming))) {
      long reservedBytes = call.budget().reservedBytes();
      try {
        return fromHistory(reading, selected, naming, updates, judge);
      } catch (CapacityExceededException e) {
        // The missing slices of all services do not fit, but batches of services may.
        call.budget().forgetExceeded();
      } finally {
        call.budget().releaseAbove(reservedBytes);
      }
    }
    return fromRollups(reading, selected, judge);
  }

  private <T> List<T> fromHistory(
      Reading reading,
      ServiceBatch selected,
      WorkHistory.Naming naming,
      boolean updates,
      Function<Map<Subject, ServiceWork>, List<T>> judge) {
    StoredWork stored = reading.stored;
    Call call = stored.call();
    Timeline timeline = reading.timeline;
    DataVersions.Update update = reading.history.versions().update(shards, call, Signal.TRACES);
    var valid = reading.history.unchanged(update.changes().times(), naming);
    SliceReads slices = new SliceReads(stored, selected, naming.corrected(), valid);
    CachedWork cached = new CachedWork(stored, timeline, slices);
    try {
      List<Steps> periods =
          reading.periods(cached.hasDay() || stored.canReadDay(timeline, selected));
      cached.load(periods);
      return ServiceBatches.read(
          stored,
          selected,
          BATCH_SIZE,
          batch ->
              judge.apply(
                  new ServiceReads(reading, cached, Optional.of(slices), batch).read(periods)));
    } finally {
      // A query that fails still leaves its slices, so that the next one gets further.
      if (updates && call.shards().isCacheable()) {
        histories.put(
            call.tenant(),
            new WorkHistory(update.versions(), naming, timeline.end, cached.reusable(), 0));
      }
    }
  }

  /** A tenant without services keeps no history, and an unknown namesake could be a hidden one. */
  private static boolean mayUseHistory(Reading reading, WorkHistory.Naming naming, long now) {
    Call call = reading.stored.call();
    return call.mayUseCache()
        && reading.timeline.end > now - WorkSteps.RECENT
        && !reading.stored.names().isEmpty()
        && (naming.isComplete() || !call.scope().services().selectsNamespaces());
  }

  private static <T> List<T> fromRollups(
      Reading reading, ServiceBatch selected, Function<Map<Subject, ServiceWork>, List<T>> judge) {
    StoredWork stored = reading.stored;
    List<Steps> periods = reading.periods(stored.canReadDay(reading.timeline, selected));
    return ServiceBatches.read(
        stored,
        selected,
        Integer.MAX_VALUE,
        batch ->
            judge.apply(
                new ServiceReads(reading, stored.in(reading.timeline), Optional.empty(), batch)
                    .read(periods)));
  }
}
