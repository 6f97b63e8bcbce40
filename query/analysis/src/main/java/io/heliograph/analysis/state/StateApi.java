package io.heliograph.analysis.state;

import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.heliograph.analysis.schedule.ActivityDocuments;
import io.heliograph.analysis.schedule.StatedSchedules;
import io.heliograph.analysis.slo.SloRecovery;
import io.heliograph.api.v1.CorrectStateRequest;
import io.heliograph.api.v1.CorrectStateResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.Job;
import io.heliograph.api.v1.ListJobsRequest;
import io.heliograph.api.v1.ListJobsResponse;
import io.heliograph.api.v1.ListStatesRequest;
import io.heliograph.api.v1.ListStatesResponse;
import io.heliograph.api.v1.StateServiceGrpc;
import io.heliograph.api.v1.StoreStatus;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.query.admin.ShardStatuses;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.CallRunner;
import io.heliograph.query.call.CallScope;
import io.heliograph.query.call.Rpcs;
import io.heliograph.query.detection.Detection;
import io.heliograph.query.detection.IncidentStates;
import io.heliograph.query.document.DocumentCheck;
import io.heliograph.query.feature.QueryContext;
import io.heliograph.query.feature.QueryFeature;
import io.heliograph.query.team.Teams;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Implements {@code StateService}. Thread-safe. */
public final class StateApi implements BindableService {

  private final WorkStates work;
  private final Detection detection;
  private final SloRecovery slos;
  private final Teams teams;
  private final ShardStatuses status;
  private final CallRunner calls;

  private StateApi(QueryContext context, WorkHistories histories) {
    this.work =
        new WorkStates(
            context.shards(),
            context.documents(),
            context.documentChanges(),
            context.detection(),
            histories);
    this.detection = context.detection();
    this.slos = SloRecovery.of(context);
    this.teams = new Teams(context.documents());
    this.status = context.status();
    this.calls = context.calls();
  }

  /**
   * @param histories called for each service that is created
   */
  public static QueryFeature feature(Supplier<WorkHistories> histories) {
    return new QueryFeature(
        context -> new StateApi(context, histories.get()), List::of, StateApi::check);
  }

  private static DocumentCheck check(QueryContext context) {
    StatedSchedules schedules = new StatedSchedules(context.documents());
    return (tenant, key, json) -> {
      ActivityDocuments.check(key, json);
      schedules.check(tenant, key, json);
    };
  }

  @Override
  public ServerServiceDefinition bindService() {
    return new Rpcs(calls, StateServiceGrpc.getServiceDescriptor())
        .unary(StateServiceGrpc.getListStatesMethod(), this::list)
        .unary(StateServiceGrpc.getListJobsMethod(), this::jobs)
        .awaited(StateServiceGrpc.getCorrectStateMethod(), this::correct)
        .buildReading(DocumentStore.NAME);
  }

  private CorrectStateResponse correct(String tenant, CorrectStateRequest request)
      throws InterruptedException {
    work.corrections()
        .put(
            tenant,
            request.getCorrection().toBuilder()
                .setTimeUnixNano(UnixNanos.of(detection.now()))
                .build());
    return CorrectStateResponse.getDefaultInstance();
  }

  private ListStatesResponse list(Call call, ListStatesRequest request) {
    long now = UnixNanos.of(detection.now());
    long requested = request.getEndUnixNano();
    long time = requested > 0 ? Math.min(requested, now) : now;
    Optional<String> environment = nonEmpty(request.getEnvironment());
    List<Incident> incidents = work.incidents(call, time);
    WorkStates.Query query =
        work.query(
            work.read(call, environment, incidents, indexedUntil(call, time, now)),
            incidents,
            CallScope.maxAge());
    Reading reading = query.reading();
    StateList list =
        new StateList(
            work, query, request, environments -> symptoms(reading, incidents, environments, time));
    return ListStatesResponse.newBuilder()
        .addAllStates(
            list.areServices()
                ? WorkloadStates.addTo(
                    list.states(), work.workloads(call, time), call, request, incidents)
                : list.states())
        .setStatistics(ApiConversions.statistics(reading.outcome()))
        .build();
  }

  private ListJobsResponse jobs(Call call, ListJobsRequest request) {
    long now = UnixNanos.of(detection.now());
    long time = request.getEndUnixNano() > 0 ? Math.min(request.getEndUnixNano(), now) : now;
    Reading reading =
        work.read(
            call,
            nonEmpty(request.getEnvironment()),
            work.incidents(call, time),
            indexedUntil(call, time, now));
    List<Job> jobs = JobList.read(work, reading, request.getService());
    reading.known.problems().forEach(call.shards()::warn);
    return ListJobsResponse.newBuilder()
        .addAllJobs(jobs)
        .setStatistics(ApiConversions.statistics(reading.outcome()))
        .build();
  }

  /** Requests that wait for indexing must not look like silence. */
  private long indexedUntil(Call call, long time, long now) {
    long lag =
        status.of(call).getStoresList().stream()
            .filter(store -> store.getSignal().equals("traces"))
            .mapToLong(StoreStatus::getLagNanos)
            .max()
            .orElse(0);
    long indexed = Math.min(time, now - lag);
    long minutes = (time - indexed) / WorkSteps.MINUTE;
    if (minutes > 0) {
      call.shards()
          .warn(
              "indexing of traces lags, so the figures are %d min old; incidents and alerts are current"
                  .formatted(minutes));
    }
    return Math.max(Timeline.TIME_MIN, indexed);
  }

  private IncidentSymptoms symptoms(
      Reading reading, List<Incident> incidents, Environments environments, long time) {
    Call call = reading.stored.call();
    Optional<String> environment = reading.environment;
    ServiceNames names = call.scope().services().visibleNames();
    IncidentSymptoms symptoms =
        new IncidentSymptoms(
            time,
            names,
            environments,
            detection::described,
            rule -> slos.isRecovering(call, rule, time),
            (rule, service) -> teams.mayAffect(call.tenant(), rule, service, names));
    incidents.stream()
        .filter(one ->
            environment.isEmpty()
                || IncidentStates.environment(one).or(() -> environment).equals(environment))
        .sorted(Comparator.comparingLong(Incident::getStartUnixNano).thenComparing(Incident::getId))
        .forEach(symptoms::add);
    return symptoms;
  }

  private static Optional<String> nonEmpty(String text) {
    return Optional.of(text).filter(value -> !value.isEmpty());
  }
}
