package io.heliograph.query;

import io.heliograph.api.v1.ChangeModelRequest;
import io.heliograph.api.v1.ChangeModelResponse;
import io.heliograph.api.v1.Deploy;
import io.heliograph.api.v1.GetDetectionHealthResponse;
import io.heliograph.api.v1.GetExpectationResponse;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentLabel;
import io.heliograph.api.v1.LabelIncidentResponse;
import io.heliograph.api.v1.RootCauseLabel;
import io.heliograph.api.v1.SetCalendarRequest;
import io.heliograph.api.v1.SetCalendarResponse;
import io.heliograph.api.v1.TenantCalendar;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.query.call.Call;
import io.heliograph.query.detection.Detection;
import io.heliograph.query.detection.ExpectationQuery;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongPredicate;

/** Incidents that a test has added, shared by all tenants. Thread-safe. */
public final class TestDetection implements Detection {

  public volatile LongPredicate closures = _ -> false;

  private final Map<String, Incident> incidents = new ConcurrentHashMap<>();

  public volatile List<Deploy> deploys = List.of();
  public volatile Instant now = Telemetry.START;

  public void put(Incident incident) {
    incidents.put(incident.getId(), incident);
  }

  @Override
  public List<Deploy> deploys(String tenant) {
    return deploys;
  }

  private static GetIncidentResponse whole(Incident incident) {
    return GetIncidentResponse.newBuilder().setIncident(incident).build();
  }

  @Override
  public List<GetIncidentResponse> incidents(TenantScope scope) {
    return incidents.values().stream().map(TestDetection::whole).toList();
  }

  @Override
  public Incident described(Incident incident) {
    return incident;
  }

  @Override
  public Optional<GetIncidentResponse> incident(TenantScope scope, String id) {
    return Optional.ofNullable(incidents.get(id)).map(TestDetection::whole);
  }

  @Override
  public Optional<LabelIncidentResponse> label(String tenant, String id, IncidentLabel label) {
    return Optional.ofNullable(
            incidents.computeIfPresent(
                id, (same, incident) -> incident.toBuilder().setLabel(label).build()))
        .map(incident -> LabelIncidentResponse.newBuilder().setIncident(incident).build());
  }

  @Override
  public Optional<Incident> acknowledge(
      String tenant, String id, boolean isWithdrawn, String principal) {
    return Optional.ofNullable(
        incidents.computeIfPresent(
            id,
            (_, old) -> {
              Incident.Builder incident = old.toBuilder().clearAcknowledgement();
              if (!isWithdrawn) {
                incident.getAcknowledgementBuilder().setPrincipal(principal);
              }
              return incident.build();
            }));
  }

  @Override
  public Optional<Incident> labelRootCause(
      String tenant, String id, String service, String principal) {
    RootCauseLabel label =
        RootCauseLabel.newBuilder().setService(service).setPrincipal(principal).build();
    return Optional.ofNullable(
        incidents.computeIfPresent(
            id, (_, incident) -> incident.toBuilder().setRootCauseLabel(label).build()));
  }

  /** Has a timestamp for each requested step. */
  @Override
  public GetExpectationResponse expectation(Call call, ExpectationQuery query) {
    GetExpectationResponse.Builder response =
        GetExpectationResponse.newBuilder().setStepNanos(query.stepSeconds() * 1_000_000_000L);
    for (int step = 0; step < query.steps(); step++) {
      response.addTimesUnixNano(
          (query.startUnixSeconds() + (long) step * query.stepSeconds()) * 1_000_000_000L);
    }
    return response.build();
  }

  @Override
  public ChangeModelResponse changeModel(
      String tenant, ChangeModelRequest request, String principal) {
    return ChangeModelResponse.newBuilder()
        .setEffect(principal + ": " + request.getAction() + " " + request.getSettings())
        .build();
  }

  @Override
  public boolean isEnabled() {
    return true;
  }

  @Override
  public GetDetectionHealthResponse health(String tenant) {
    return GetDetectionHealthResponse.newBuilder().setStopped("a test of " + tenant).build();
  }

  @Override
  public TenantCalendar calendar(String tenant) {
    return TenantCalendar.newBuilder().setTimeZone("UTC").build();
  }

  @Override
  public Instant now() {
    return now;
  }

  @Override
  public LongPredicate closures(String tenant) {
    return closures;
  }

  @Override
  public ZoneId timeZone(String tenant) {
    return ZoneId.of("Europe/Berlin");
  }

  @Override
  public SetCalendarResponse setCalendar(
      String tenant, SetCalendarRequest request, byte[] icalendar, String principal) {
    return SetCalendarResponse.newBuilder()
        .setCalendar(TenantCalendar.newBuilder().setTimeZone(request.getTimeZone()))
        .build();
  }
}
