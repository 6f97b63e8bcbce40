package io.heliograph.analysis.state;

import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.heliograph.analysis.slo.SloRecovery;
import io.heliograph.api.v1.CorrectStateRequest;
import io.heliograph.api.v1.CorrectStateResponse;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.ListStatesRequest;
import io.heliograph.api.v1.ListStatesResponse;
import io.heliograph.api.v1.StateServiceGrpc;
import io.heliograph.api.v1.StoreStatus;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.api.v1.SubjectState.State;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.query.admin.ShardStatuses;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.CallRunner;
import io.heliograph.query.call.Rpcs;
import io.heliograph.query.detection.Detection;
import io.heliograph.query.detection.IncidentStates;
import io.heliograph.query.feature.QueryContext;
import io.heliograph.query.feature.QueryFeature;
import io.heliograph.query.team.Teams;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Implements {@code StateService}. Thread-safe. */
public final class StateApi implements BindableService {

  private static final Comparator<SubjectState> MOST_URGENT_FIRST =
      Comparator.comparing(SubjectState::getState)
          .thenComparingDouble(
              one -> one.getState() == State.STATE_FAILING ? -one.getCurrent().getErrorRatio() : 0)
          .thenComparing(one -> one.getNode().getName())
          .thenComparing(one -> one.getNode().getType())
          .thenComparing(SubjectState::getOperation)
          .thenComparingInt(SubjectState::getKindValue);

  private final WorkStates work;
  private final Detection detection;
  private final SloRecovery slos;
  private final Teams teams;
  private final ShardStatuses status;
  private final CallRunner calls;

  private StateApi(QueryContext context) {
    this.work =
        new WorkStates(
            context.shards(), context.documents(), context.documentChanges(), context.detection());
    this.detection = context.detection();
    this.slos = new SloRecovery(context);
    this.teams = new Teams(context.documents());
    this.status = context.status();
    this.calls = context.calls();
  }

  public static QueryFeature feature() {
    return new QueryFeature(StateApi::new);
  }

  @Override
  public ServerServiceDefinition bindService() {
    return new Rpcs(calls, StateServiceGrpc.getServiceDescriptor())
        .unary(StateServiceGrpc.getListStatesMethod(), this::list)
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
    Optional<String> service = nonEmpty(request.getService());
    long indexed = indexedUntil(call, time, now);
    WorkStates.Reading reading = work.read(call, environment, indexed);
    Environments ofAll =
        new Environments(() -> work.read(call, Optional.empty(), indexed).services(service));
    List<SubjectState> states =
        read(
            reading,
            request.getSubjects(),
            service,
            subjects -> {
              Environments environments =
                  environment.isEmpty() ? new Environments(() -> reading.states(subjects)) : ofAll;
              return states(
                  reading, request, subjects, incidents(call, environment, environments, time));
            });
    return ListStatesResponse.newBuilder()
        .addAllStates(states.stream().sorted(MOST_URGENT_FIRST).toList())
        .setStatistics(ApiConversions.statistics(reading.reads().outcome()))
        .build();
  }

  /** The state of each subject over its environments, unordered. */
  private static List<SubjectState> states(
      WorkStates.Reading reading,
      ListStatesRequest request,
      Map<Subject, ServiceWork> subjects,
      IncidentSymptoms incidents) {
    RequestReads reads = reading.reads();
    Optional<String> environment = nonEmpty(request.getEnvironment());
    boolean areServices =
        request.getSubjectsValue() <= ListStatesRequest.Subjects.SUBJECTS_SERVICES_VALUE;
    Map<Subject, List<SubjectState>> byEnvironment = new HashMap<>();
    subjects.forEach((located, spans) -> {
      Subject subject = located.in("");
      StateDecision decision = reading.decide(located, spans);
      SubjectState.Builder state =
          WorkStates.describe(
              located,
              spans,
              decision.state(
                  incidents.of(
                      subject,
                      areServices ? Optional.of(located.environment()) : environment,
                      decision.history())));
      if (state.getState() == State.STATE_FAILING && subject.operation().isEmpty()) {
        state.addAllFailingCallers(reads.failingCallers(subject.node(), decision.history()));
      }
      byEnvironment
          .computeIfAbsent(subject, _ -> new ArrayList<>())
          .add(state.setSinceUnixNano(incidents.since(state)).build());
    });
    return byEnvironment.values().stream().map(Environments::overall).toList();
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
    long minutes = (time - indexed) / RequestHistory.MINUTE;
    if (minutes > 0) {
      call.shards()
          .warn(
              "indexing of traces lags, so the figures are %d min old; incidents and alerts are current"
                  .formatted(minutes));
    }
    return Math.max(Timeline.TIME_MIN, indexed);
  }

  private static List<SubjectState> read(
      WorkStates.Reading reading,
      ListStatesRequest.Subjects subjects,
      Optional<String> service,
      Function<Map<Subject, ServiceWork>, List<SubjectState>> judge) {
    RequestReads reads = reading.reads();
    return switch (subjects) {
      case SUBJECTS_UNSPECIFIED, SUBJECTS_SERVICES ->
          reads.services(service, reading.corrections(), judge);
      case SUBJECTS_OPERATIONS -> judge.apply(reads.operations(service));
      case SUBJECTS_DEPENDENCIES -> {
        if (service.isPresent()) {
          throw ApiErrors.invalid("service", "not allowed with dependencies");
        }
        yield judge.apply(reads.dependencies());
      }
      case UNRECOGNIZED ->
          throw ApiErrors.invalid(
              "subjects", "unknown (expected: services, operations or dependencies)");
    };
  }

  private IncidentSymptoms incidents(
      Call call, Optional<String> environment, Environments environments, long time) {
    ServiceNames names = call.scope().services().visibleNames();
    IncidentSymptoms symptoms =
        new IncidentSymptoms(
            time,
            names,
            environments,
            incident -> detection.described(incident).getTitle(),
            rule -> slos.isRecovering(call, rule, time),
            (rule, service) -> teams.mayAffect(call.tenant(), rule, service, names));
    detection.incidents(call.scope()).stream()
        .map(GetIncidentResponse::getIncident)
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
