package io.heliograph.incidents.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.heliograph.analysis.state.WorkStates;
import io.heliograph.api.v1.DetachedSymptom;
import io.heliograph.api.v1.FiredRule;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentChange;
import io.heliograph.api.v1.RootCause;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.api.v1.Suspect;
import io.heliograph.api.v1.TimelineEntry;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.detection.Cause;
import io.heliograph.detection.DetectionSignal;
import io.heliograph.detection.Finding;
import io.heliograph.detection.Operation;
import io.heliograph.detection.ServiceAlert;
import io.heliograph.documentstore.ChangeResult;
import io.heliograph.documentstore.DocumentChange;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.incidents.store.Incidents;
import io.heliograph.incidents.tracking.Trackers;
import io.heliograph.incidents.view.IncidentViews;
import io.heliograph.incidents.view.IncidentWatch;
import io.heliograph.incidents.view.Silencer;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.testkit.VirtualClock;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * Servers with their own documents and sources, of which the first leads. Confined to one thread.
 */
final class Cluster implements AutoCloseable {
  static final String TENANT = "default";
  static final TenantScope ALL = TenantScope.all(TENANT);
  static final long SECOND = 1_000_000_000;

  final VirtualClock clock = new VirtualClock(Instant.ofEpochSecond(1_800_000_000));
  final List<Server> servers = new ArrayList<>();

  /** The latest version of each incident that a leader has passed to its notifier. */
  final Map<String, Incident> notified = new LinkedHashMap<>();

  /** The leader fails at the write after this many. That write may still reach the log. */
  int writesLeft = Integer.MAX_VALUE;

  boolean isFailedWriteStored;
  boolean isRecovering;
  private long offset;

  Cluster(Path directory, int size) {
    for (int i = 0; i < size; i++) {
      servers.add(new Server(DocumentStore.open(directory.resolve("server" + i), () -> 0)));
    }
  }

  Server leader() {
    return servers.getFirst();
  }

  long now() {
    return clock.instant().getEpochSecond();
  }

  List<Incident> open(TenantScope scope) {
    return leader().views.list(scope, Long.MAX_VALUE, _ -> true);
  }

  private ChangeResult append(String tenant, DocumentChange change, UUID id) {
    if (writesLeft-- <= 0) {
      if (writesLeft == -1 && isFailedWriteStored) {
        var _ = apply(tenant, change, id);
      }
      throw Status.UNAVAILABLE.asRuntimeException();
    }
    return apply(tenant, change, id);
  }

  private ChangeResult apply(String tenant, DocumentChange change, UUID id) {
    CompletableFuture<ChangeResult> result = leader().documents.outcomes().await(id);
    LogPosition position = new LogPosition(0, offset++);
    servers.forEach(one ->
        one.documents.consumer().apply(change.toFrame(tenant, clock.unixNanos(), id), position));
    return result.join();
  }

  @Override
  public void close() {
    servers.forEach(one -> one.documents.close());
  }

  /** One server. */
  final class Server {
    final DocumentStore documents;
    final Incidents incidents;
    final IncidentViews views;
    Anomalies anomalies;
    States states;
    Alerts alerts;
    IncidentWatch watch;

    @SuppressWarnings("NullAway.Init") // see restart
    Server(DocumentStore documents) {
      this.documents = documents;
      this.incidents =
          new Incidents(
              documents,
              (tenant, change, id) -> {
                assertThat(leads()).as("only the leader writes").isTrue();
                return append(tenant, change, id);
              },
              RetentionGuard.none(),
              _ -> ServiceNames.NONE);
      this.views = new IncidentViews(incidents, Silencer.NONE);
      restart();
    }

    private boolean leads() {
      return equals(leader());
    }

    /** Loses everything but the documents. */
    void restart() {
      Trackers trackers = new Trackers(incidents);
      anomalies = new Anomalies(TENANT, trackers, true, this::leads);
      states = new States(trackers);
      alerts = new Alerts(trackers, this::leads, (_, _) -> {}, clock);
      alerts.checkRecoveryWith((_, rule) -> isRecovering && rule.containsLabels("slo"));
      watch =
          new IncidentWatch(
              incidents,
              (_, incident) -> {
                if (leads()) {
                  notified.put(incident.getId(), incident);
                }
              },
              true,
              clock);
    }

    @SuppressWarnings("NullAway") // Only findings about polls need the detector.
    void step(List<io.heliograph.detection.Incident> changed, long endUnixSeconds) {
      anomalies.enqueue(
          changed,
          new Anomalies.Step(
              endUnixSeconds,
              new WorkFindings(List.of(), ServiceNames.NONE, null, _ -> false),
              _ -> List.of()));
    }

    void check(List<SubjectState> abnormal, StateCauses causes) throws InterruptedException {
      assertThat(
              states.check(
                  TENANT,
                  () -> new WorkStates.Abnormal(abnormal, true, 100),
                  _ -> false,
                  causes,
                  clock.unixNanos()))
          .isEmpty();
    }
  }

  /** An anomaly in which half of the requests of some services fail. */
  static io.heliograph.detection.Incident anomaly(
      String id,
      Cause cause,
      List<String> services,
      long start,
      long end,
      long closed,
      String mergedInto) {
    List<ServiceAlert> alerts =
        services.stream()
            .map(service ->
                new Finding(
                    new Operation(service, "GET /", "SPAN_KIND_SERVER"),
                    DetectionSignal.ERRORS,
                    9,
                    0.5,
                    0,
                    0.01,
                    100,
                    100,
                    start,
                    end,
                    1,
                    0.01,
                    0,
                    "",
                    0,
                    new Finding.Period(start, start + 10)))
            .map(finding -> new ServiceAlert(finding.service(), start, closed, 2, List.of(finding)))
            .toList();
    return new io.heliograph.detection.Incident(
        id, start, start, closed, alerts, cause, services, 0, mergedInto);
  }

  static Cause service(String name) {
    return new Cause(Cause.Kind.SERVICE, name, DetectionSignal.ERRORS, "");
  }

  static SubjectState.Builder failing(String service, String job, long sinceUnixSeconds) {
    SubjectState.Builder state =
        SubjectState.newBuilder()
            .setState(SubjectState.State.STATE_FAILING)
            .setOperation(job)
            .setReason("it fails")
            .setSinceUnixNano(sinceUnixSeconds * SECOND);
    state.getNodeBuilder().setName(service);
    state.getCurrentBuilder().setErrorRatio(1);
    return state;
  }

  static FiredRule.Builder rule(String name, String service) {
    return FiredRule.newBuilder()
        .setName(name)
        .putLabels("service", service)
        .setIntervalNanos(30 * SECOND);
  }

  static IncidentChange.Builder change(TimelineEntry.Kind kind) {
    return IncidentChange.newBuilder().setKind(kind).setPending(true);
  }

  /**
   * @param service empty to detach the alert with that ID
   */
  static IncidentChange.Builder detach(String service, String id) {
    return change(TimelineEntry.Kind.KIND_DETACHED)
        .setDetached(DetachedSymptom.newBuilder().setService(service).setIncidentId(id));
  }

  /** Stores a user's change, as any server would. */
  void request(String id, IncidentChange.Builder change) throws InterruptedException {
    leader()
        .incidents
        .work()
        .add(TENANT, id, change.setId("c" + offset).setTimeUnixNano(clock.unixNanos()).build());
  }

  /** Stores a clear result of the analysis. */
  void analyse(String id, String service) throws InterruptedException {
    analyse(
        id, RootCause.newBuilder().addSuspects(Suspect.newBuilder().setService(service)).build());
  }

  void analyse(String id, RootCause cause) throws InterruptedException {
    var _ =
        leader()
            .incidents
            .change(
                TENANT,
                id,
                "",
                known -> {
                  GetIncidentResponse.Builder next = known.toBuilder();
                  next.getIncidentBuilder().setRootCause(cause);
                  return next.build();
                });
  }
}
