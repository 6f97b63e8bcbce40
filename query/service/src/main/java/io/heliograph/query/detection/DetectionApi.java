package io.heliograph.query.detection;

import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.heliograph.api.v1.AcknowledgeIncidentRequest;
import io.heliograph.api.v1.AcknowledgeIncidentResponse;
import io.heliograph.api.v1.ChangeModelRequest;
import io.heliograph.api.v1.DetectionServiceGrpc;
import io.heliograph.api.v1.GetCalendarResponse;
import io.heliograph.api.v1.GetDetectionHealthRequest;
import io.heliograph.api.v1.GetDetectionHealthResponse;
import io.heliograph.api.v1.GetIncidentRequest;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentLabel;
import io.heliograph.api.v1.LabelIncidentRequest;
import io.heliograph.api.v1.LabelIncidentResponse;
import io.heliograph.api.v1.LabelRootCauseRequest;
import io.heliograph.api.v1.LabelRootCauseResponse;
import io.heliograph.api.v1.ListIncidentsRequest;
import io.heliograph.api.v1.ListIncidentsResponse;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.text.ShortText;
import io.heliograph.base.warning.Warning;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.query.baseline.SeriesExpectations;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.ApiWarnings;
import io.heliograph.query.call.CallRunner;
import io.heliograph.query.call.CallScope;
import io.heliograph.query.call.Principal;
import io.heliograph.query.call.ReadWatermark;
import io.heliograph.query.call.Rpcs;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Implements {@code DetectionService}. Thread-safe. */
public final class DetectionApi implements BindableService {

  private static final int DEFAULT_INCIDENTS = 100;
  private static final int MAX_INCIDENTS = 1_000;
  private static final int LISTED_FINDINGS_MAX = 50;
  private static final int REASON_LENGTH_MAX = 200;
  private static final int SERVICE_LENGTH_MAX = 200;
  private static final int SETTINGS_LENGTH_MAX = 200;

  private final Detection detection;
  private final IncidentStates states;
  private final SeriesExpectations series;
  private final CallRunner calls;
  private final ReadWatermark watermark;

  /**
   * @param series computes baselines for series that anomaly detection does not monitor
   */
  public DetectionApi(
      Detection detection,
      IncidentStates states,
      SeriesExpectations series,
      CallRunner calls,
      ReadWatermark watermark) {
    this.detection = detection;
    this.states = states;
    this.series = series;
    this.calls = calls;
    this.watermark = watermark;
  }

  @Override
  public ServerServiceDefinition bindService() {
    return new Rpcs(calls, DetectionServiceGrpc.getServiceDescriptor())
        .light(DetectionServiceGrpc.getListIncidentsMethod(), (_, request) -> list(request))
        .light(DetectionServiceGrpc.getGetIncidentMethod(), (_, request) -> get(request))
        .awaited(DetectionServiceGrpc.getLabelIncidentMethod(), this::labelIncident)
        .awaited(DetectionServiceGrpc.getAcknowledgeIncidentMethod(), this::acknowledge)
        .awaited(DetectionServiceGrpc.getLabelRootCauseMethod(), this::labelRootCause)
        .unary(
            DetectionServiceGrpc.getGetExpectationMethod(),
            (call, request) -> detection.expectation(call, ExpectationQuery.of(request)))
        .light(DetectionServiceGrpc.getGetDetectionHealthMethod(), this::health)
        .light(
            DetectionServiceGrpc.getGetCalendarMethod(),
            (tenant, request) ->
                GetCalendarResponse.newBuilder().setCalendar(detection.calendar(tenant)).build())
        .awaited(
            DetectionServiceGrpc.getSetCalendarMethod(),
            (tenant, request) ->
                detection.setCalendar(
                    tenant, request, request.getIcalendar().toByteArray(), Principal.current()))
        .unary(DetectionServiceGrpc.getGetSeriesExpectationMethod(), series::execute)
        .awaited(
            DetectionServiceGrpc.getChangeModelMethod(),
            (tenant, request) ->
                detection.changeModel(tenant, checked(request), Principal.current()))
        .build();
  }

  private ListIncidentsResponse list(ListIncidentsRequest request) {
    int limit = ApiErrors.limit("limit", request.getLimit(), DEFAULT_INCIDENTS, MAX_INCIDENTS);
    IncidentFilter incidentFilter = IncidentFilter.of(request);
    ServiceNames names = CallScope.current().services().visibleNames();
    Comparator<Incident> order =
        request.getByImpact() ? IncidentOrder.byImpact() : IncidentOrder.NEWEST_FIRST;
    List<Incident> found =
        detection
            .list(
                CallScope.current(),
                incidentFilter.earliestResolution(),
                incident -> IncidentFilter.concerns(incident, CallScope.filter(), names))
            .stream()
            .filter(incident -> incidentFilter.has(incident, names))
            .sorted(order)
            .toList();
    List<Incident> listed = found.stream().limit(limit).map(detection::described).toList();
    // Only the listed alerts are checked for a recovery, which can change their order.
    return ApiWarnings.add(ListIncidentsResponse.newBuilder(), lagWarnings())
        .addAllIncidents(
            states.complete(CallScope.current(), listed, detection.now()).stream()
                .sorted(order)
                .map(DetectionApi::withFewFindings)
                .toList())
        .setTotal(found.size())
        .build();
  }

  private static Incident withFewFindings(Incident incident) {
    if (incident.getFindingsCount() <= LISTED_FINDINGS_MAX) {
      return incident;
    }
    int worst = Math.min(incident.getWorstFinding(), LISTED_FINDINGS_MAX - 1);
    return incident.toBuilder()
        .clearFindings()
        .addAllFindings(incident.getFindingsList().subList(0, LISTED_FINDINGS_MAX))
        .setFindings(worst, incident.getFindings(incident.getWorstFinding()))
        .setWorstFinding(worst)
        .build();
  }

  private GetIncidentResponse get(GetIncidentRequest request) {
    GetIncidentResponse found = visible(request.getId());
    List<Incident> completed =
        states.complete(CallScope.current(), List.of(found.getIncident()), detection.now());
    return found.toBuilder().setIncident(completed.getFirst()).build();
  }

  private AcknowledgeIncidentResponse acknowledge(String tenant, AcknowledgeIncidentRequest request)
      throws InterruptedException {
    String id = visible(request.getId()).getIncident().getId();
    Incident incident =
        detection
            .acknowledge(tenant, id, request.getWithdraw(), Principal.current())
            .orElseThrow(() -> incidentNotFound(request.getId()));
    return AcknowledgeIncidentResponse.newBuilder().setIncident(restricted(incident)).build();
  }

  private GetIncidentResponse visible(String id) {
    return detection.incident(CallScope.current(), id).orElseThrow(() -> incidentNotFound(id));
  }

  /** A changed incident as the caller may see it. */
  private Incident restricted(Incident changed) {
    return CallScope.current().isAll() ? changed : visible(changed.getId()).getIncident();
  }

  private static GetDetectionHealthResponse restricted(GetDetectionHealthResponse health) {
    ServiceScope scope = CallScope.current().services();
    return scope.isAll()
        ? health
        : GetDetectionHealthResponse.newBuilder()
            .addAllServices(
                health.getServicesList().stream()
                    .filter(one -> scope.contains(one.getService()))
                    .toList())
            .setScoredUnixNano(health.getScoredUnixNano())
            .setStopped(health.getStopped())
            .setModel(health.getModel())
            .build();
  }

  /** Feedback changes the detection of all affected services, so the caller needs all of them. */
  private Incident checkMayLabel(String tenant, String id) {
    Incident visible = visible(id).getIncident();
    if (!CallScope.current().isAll()
        && detection.incident(TenantScope.all(tenant), id).stream()
            .filter(whole -> whole.getIncident().getId().equals(visible.getId()))
            .anyMatch(whole ->
                whole.getIncident().getFindingsCount() > visible.getFindingsCount()
                    || IncidentStates.affected(whole.getIncident()).size()
                        > IncidentStates.affected(visible).size())) {
      throw ApiErrors.denied(
          "the incident also affects services outside the caller's teams; ask an editor of the whole tenant to label it");
    }
    return visible;
  }

  private LabelIncidentResponse labelIncident(String tenant, LabelIncidentRequest request)
      throws InterruptedException {
    IncidentLabel label = label(request, Principal.current());
    String id = checkMayLabel(tenant, request.getId()).getId();
    LabelIncidentResponse response =
        detection.label(tenant, id, label).orElseThrow(() -> incidentNotFound(request.getId()));
    return response.toBuilder().setIncident(restricted(response.getIncident())).build();
  }

  private LabelRootCauseResponse labelRootCause(String tenant, LabelRootCauseRequest request)
      throws InterruptedException {
    String service = request.getService().strip();
    if (service.length() > SERVICE_LENGTH_MAX) {
      throw ApiErrors.invalid(
          "service",
          service.length() + " characters (expected: at most " + SERVICE_LENGTH_MAX + ")");
    }
    Incident visible = checkMayLabel(tenant, request.getId());
    boolean isSuspect =
        visible.getRootCause().getSuspectsList().stream()
            .anyMatch(
                suspect -> !suspect.getOutsideScope() && suspect.getService().equals(service));
    // The rank of any other label would reveal a hidden suspect.
    if (!service.isEmpty() && !isSuspect && !CallScope.current().services().contains(service)) {
      throw ApiErrors.denied("service: outside the caller's teams");
    }
    Incident incident =
        detection
            .labelRootCause(tenant, visible.getId(), service, Principal.current())
            .orElseThrow(() -> incidentNotFound(request.getId()));
    return LabelRootCauseResponse.newBuilder().setIncident(restricted(incident)).build();
  }

  private GetDetectionHealthResponse health(String tenant, GetDetectionHealthRequest request) {
    if (request.getOnlyEnabled() && detection.isEnabled()) {
      return GetDetectionHealthResponse.getDefaultInstance();
    }
    List<Integer> ranks =
        detection.incidents(CallScope.current()).stream()
            .map(GetIncidentResponse::getIncident)
            .filter(incident -> incident.hasRootCauseLabel() && incident.hasRootCause())
            .map(incident -> incident.getRootCauseLabel().getRank())
            .toList();
    GetDetectionHealthResponse.Builder health = restricted(detection.health(tenant)).toBuilder();
    if (!ranks.isEmpty()) {
      health
          .getRootCauseAccuracyBuilder()
          .setLabelledCount(ranks.size())
          .setFirstCount(Collections.frequency(ranks, 1))
          .setListedCount(ranks.size() - Collections.frequency(ranks, 0));
    }
    return health.build();
  }

  /** A warning if incidents may be missing because the document store is lagging. */
  private List<Warning> lagWarnings() {
    return Optional.ofNullable(watermark.behind().get(DocumentStore.NAME))
        .map(Warning::other)
        .stream()
        .toList();
  }

  private RuntimeException incidentNotFound(String id) {
    return ApiErrors.notFound("no incident " + ShortText.of(id, 80), lagWarnings());
  }

  private static IncidentLabel label(LabelIncidentRequest request, String principal) {
    if (request.getVerdict() == IncidentLabel.Verdict.UNRECOGNIZED) {
      throw ApiErrors.invalid(
          "verdict",
          request.getVerdictValue() + " (expected: 1 problem, 2 expected, 3 noise, or 0 for none)");
    }
    if (request.getReason().length() > REASON_LENGTH_MAX) {
      throw ApiErrors.invalid(
          "reason",
          request.getReason().length()
              + " characters (expected: at most "
              + REASON_LENGTH_MAX
              + ")");
    }
    return IncidentLabel.newBuilder()
        .setVerdict(request.getVerdict())
        .setReason(request.getReason())
        .setSource(IncidentLabel.Source.SOURCE_USER)
        .setPrincipal(principal)
        .build();
  }

  private static ChangeModelRequest checked(ChangeModelRequest request) {
    ChangeModelRequest.Action action = request.getAction();
    if (action == ChangeModelRequest.Action.ACTION_UNSPECIFIED
        || action == ChangeModelRequest.Action.UNRECOGNIZED) {
      throw ApiErrors.invalid(
          "action",
          request.getActionValue() + " (expected: 1 try, 2 split, 3 promote, 4 back or 5 end)");
    }
    if (action != ChangeModelRequest.Action.ACTION_TRY && !request.getSettings().isEmpty()) {
      throw ApiErrors.invalid("settings", "allowed only with action 1 (try)");
    }
    if (request.getSettings().length() > SETTINGS_LENGTH_MAX) {
      throw ApiErrors.invalid(
          "settings",
          request.getSettings().length()
              + " characters (expected: at most "
              + SETTINGS_LENGTH_MAX
              + ")");
    }
    return request;
  }
}
