package io.heliograph.alertingruntime.detection;

import io.grpc.Status;
import io.heliograph.alertingruntime.detection.incident.IncidentNotifier;
import io.heliograph.alertingruntime.detection.incident.IncidentTitle;
import io.heliograph.alertingruntime.detection.incident.ScopedIncidents;
import io.heliograph.alertingruntime.detection.learning.LabelEffects;
import io.heliograph.alertingruntime.detection.scoring.TenantDetection;
import io.heliograph.alertingruntime.incident.Acknowledgements;
import io.heliograph.alertingruntime.incident.CauseUpdates;
import io.heliograph.alertingruntime.incident.IncidentMerges;
import io.heliograph.alertingruntime.incident.IncidentOrigins;
import io.heliograph.alertingruntime.incident.Incidents;
import io.heliograph.api.text.CauseSentence;
import io.heliograph.api.v1.ChangeModelRequest;
import io.heliograph.api.v1.ChangeModelResponse;
import io.heliograph.api.v1.Deploy;
import io.heliograph.api.v1.FiredRule;
import io.heliograph.api.v1.GetDetectionHealthResponse;
import io.heliograph.api.v1.GetExpectationResponse;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentLabel;
import io.heliograph.api.v1.IncidentLabel.Verdict;
import io.heliograph.api.v1.LabelIncidentResponse;
import io.heliograph.api.v1.SetCalendarRequest;
import io.heliograph.api.v1.SetCalendarResponse;
import io.heliograph.api.v1.TenantCalendar;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.detection.calendar.BusinessCalendar;
import io.heliograph.detection.detector.Detector;
import io.heliograph.query.call.Call;
import io.heliograph.query.detection.Detection;
import io.heliograph.query.detection.ExpectationQuery;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Serves the API's requests about incidents and baselines. Thread-safe. */
public final class DetectionQueries implements Detection {

  private final Incidents incidents;
  private final IncidentMerges merges;
  private final IncidentNotifier notifier;
  private final InstantSource clock;
  private final Supplier<Optional<ServerDetection>> detection;

  /**
   * @param detection supplies empty if anomaly detection is disabled or not yet started
   */
  public DetectionQueries(
      Incidents incidents,
      IncidentNotifier notifier,
      InstantSource clock,
      Supplier<Optional<ServerDetection>> detection) {
    this.incidents = incidents;
    this.merges = new IncidentMerges(incidents);
    this.notifier = notifier;
    this.clock = clock;
    this.detection = detection;
  }

  @Override
  public List<GetIncidentResponse> incidents(TenantScope scope) {
    return incidentsSince(scope, 0);
  }

  @Override
  public List<GetIncidentResponse> incidents(TenantScope scope, Predicate<Incident> isWanted) {
    return incidents.all(scope.tenant()).stream()
        .filter(stored -> isWanted.test(stored.getIncident()))
        .flatMap(stored -> visible(scope, stored).stream())
        .toList();
  }

  /** Each page polls the open incidents, so the others are dropped before the scope is applied. */
  @Override
  public List<GetIncidentResponse> incidentsSince(TenantScope scope, long unixNanos) {
    return incidents
        .since(scope.tenant(), unixNanos)
        .flatMap(stored -> visible(scope, stored).stream())
        .toList();
  }

  @Override
  public List<Incident> labelledBeforeMerge(TenantScope scope) {
    return incidents.labelled(scope.tenant()).stream()
        .filter(one -> !one.getIncident().getMergedInto().isEmpty())
        .flatMap(one -> ScopedIncidents.restrict(one, scope.services()).stream())
        .map(GetIncidentResponse::getIncident)
        .toList();
  }

  @Override
  public List<Deploy> deploys(String tenant) {
    return detection.get().flatMap(all -> all.of(tenant)).stream()
        .flatMap(running -> running.versionChanges().stream())
        .map(change ->
            Deploy.newBuilder()
                .setService(change.service())
                .setVersion(change.version())
                .setTimeUnixNano(UnixNanos.of(Instant.ofEpochSecond(change.unixSeconds())))
                .setRollback(change.isRollback())
                .build())
        .toList();
  }

  @Override
  public Optional<GetIncidentResponse> incident(TenantScope scope, String id) {
    return incidents
        .find(scope.tenant(), merges.survivor(scope.tenant(), id))
        .flatMap(stored -> completed(scope, stored));
  }

  @Override
  public Incident described(Incident incident) {
    CauseSentence cause = IncidentOrigins.sentence(incident);
    Incident.Builder described =
        incident.toBuilder()
            .clearIdentities()
            .setTitle(IncidentTitle.of(incident))
            .setCause(cause.text());
    cause.range().ifPresent(described::setCauseRange);
    return described.build();
  }

  /** Adds all fields that are not stored, so that incidents of older versions have them too. */
  private Optional<GetIncidentResponse> completed(TenantScope scope, GetIncidentResponse stored) {
    return visible(scope, stored)
        .map(one -> one.toBuilder().setIncident(described(one.getIncident())).build());
  }

  private Optional<GetIncidentResponse> visible(TenantScope scope, GetIncidentResponse stored) {
    return ScopedIncidents.restrict(stored, scope.services())
        .map(restricted -> withState(scope, restricted, stored.getIncident()));
  }

  /** Adds the silence, and the end if it is only implied. */
  private GetIncidentResponse withState(
      TenantScope scope, GetIncidentResponse stored, Incident whole) {
    Incident incident = stored.getIncident();
    if (incident.getClosedUnixNano() != 0) {
      return incident.getEndUnixNano() != 0
          ? stored
          : stored.toBuilder()
              .setIncident(incident.toBuilder().setEndUnixNano(impliedEnd(incident)))
              .build();
    }
    String silence =
        incident.hasRule()
            ? notifier.silence(scope, labels(incident.getRule()))
            : notifier.silence(scope, whole);
    return silence.isEmpty()
        ? stored
        : stored.toBuilder().setIncident(incident.toBuilder().setSilence(silence)).build();
  }

  /** A rule's incident ends when it closes. Anomaly detection waits before it closes one. */
  private static long impliedEnd(Incident incident) {
    long closed = incident.getClosedUnixNano();
    long recovered = closed - Detector.RESOLVE_DELAY.toNanos();
    return incident.hasRule() || recovered <= incident.getStartUnixNano() ? closed : recovered;
  }

  private static Map<String, String> labels(FiredRule rule) {
    Map<String, String> labels = new HashMap<>(rule.getLabelsMap());
    labels.put("alertname", rule.getName());
    return labels;
  }

  @Override
  public Optional<LabelIncidentResponse> label(String tenant, String anyId, IncidentLabel label)
      throws InterruptedException {
    String id = merges.survivor(tenant, anyId);
    Optional<GetIncidentResponse> stored = incidents.find(tenant, id);
    if (stored.isEmpty()) {
      return Optional.empty();
    }
    revokeMergedLabels(tenant, stored.get().getIncident(), label.getPrincipal());
    String effect = effect(tenant, stored.get().getIncident(), label);
    Instant now = clock.instant();
    GetIncidentResponse labelled =
        incidents.change(
            tenant, id, label.getPrincipal(), incident -> labelled(incident, label, now));
    return Optional.of(
        LabelIncidentResponse.newBuilder()
            .setIncident(completed(TenantScope.all(tenant), labelled).orElseThrow().getIncident())
            .setEffect(effect)
            .build());
  }

  @Override
  public Optional<Incident> labelRootCause(
      String tenant, String id, String service, String principal) throws InterruptedException {
    Instant now = clock.instant();
    return changeExisting(
        tenant, id, principal, stored -> CauseUpdates.labelled(stored, service, principal, now));
  }

  @Override
  public Optional<Incident> acknowledge(
      String tenant, String id, boolean isWithdrawn, String principal) throws InterruptedException {
    Instant now = clock.instant();
    return changeExisting(
        tenant,
        id,
        principal,
        stored ->
            isWithdrawn
                ? Acknowledgements.withdrawn(stored, principal, now)
                : Acknowledgements.added(stored, principal, now));
  }

  private Optional<Incident> changeExisting(
      String tenant, String anyId, String principal, UnaryOperator<GetIncidentResponse> change)
      throws InterruptedException {
    String id = merges.survivor(tenant, anyId);
    if (incidents.find(tenant, id).isEmpty()) {
      return Optional.empty();
    }
    return completed(TenantScope.all(tenant), incidents.change(tenant, id, principal, change))
        .map(GetIncidentResponse::getIncident);
  }

  /** A label of the whole fault replaces the labels that its parts got before they merged. */
  private void revokeMergedLabels(String tenant, Incident survivor, String principal)
      throws InterruptedException {
    IncidentLabel none = IncidentLabel.newBuilder().setPrincipal(principal).build();
    List<String> mergedIds = survivor.getMergedIdsList();
    for (String id : mergedIds) {
      Incident merged =
          incidents.find(tenant, id).orElse(GetIncidentResponse.getDefaultInstance()).getIncident();
      if (merged.hasLabel()) {
        var _ = effect(tenant, merged, none);
        var _ =
            incidents.change(
                tenant, id, principal, known -> labelled(known, none, clock.instant()));
      }
    }
  }

  private String effect(String tenant, Incident incident, IncidentLabel label)
      throws InterruptedException {
    Optional<ServerDetection> running = detection.get();
    Optional<TenantDetection> tenantDetection = running.flatMap(all -> all.of(tenant));
    if (tenantDetection.isEmpty() || incident.getFindingsCount() == 0) {
      return "";
    }
    LabelEffects effects = new LabelEffects(running.get().decisions());
    List<String> sentences =
        tenantDetection
            .get()
            .betweenSteps((detector, next) ->
                effects.decide(
                    tenant,
                    incident,
                    label.getVerdict(),
                    label.getPrincipal(),
                    tenantDetection.get().decidedFrom()));
    return String.join("; ", sentences);
  }

  private static GetIncidentResponse labelled(
      GetIncidentResponse stored, IncidentLabel label, Instant now) {
    Incident.Builder incident = stored.getIncident().toBuilder();
    if (label.getVerdict() == Verdict.VERDICT_UNSPECIFIED) {
      return Incidents.with(
          stored,
          incident.clearLabel().build(),
          now,
          "feedback label removed",
          label.getPrincipal());
    }
    long unixNanos = UnixNanos.of(now);
    incident.setLabel(label.toBuilder().setTimeUnixNano(unixNanos));
    String verdict =
        label.getVerdict().name().replaceFirst("^VERDICT_", "").toLowerCase(Locale.ROOT);
    String reason = label.getReason().isEmpty() ? "" : ": " + label.getReason();
    return Incidents.with(
        stored, incident.build(), now, "labelled as " + verdict + reason, label.getPrincipal());
  }

  @Override
  public GetExpectationResponse expectation(Call call, ExpectationQuery query) {
    return running().expectations().execute(call, query);
  }

  @Override
  public ChangeModelResponse changeModel(
      String tenant, ChangeModelRequest request, String principal) throws InterruptedException {
    ServerDetection running = running();
    TenantDetection tenantDetection =
        running
            .of(tenant)
            .orElseThrow(() ->
                Status.FAILED_PRECONDITION
                    .withDescription("model: there are no spans to train on yet")
                    .asRuntimeException());
    return new ModelChanges(running.models(), new ShadowScores(incidents))
        .change(tenant, tenantDetection, request, principal);
  }

  @Override
  public TenantCalendar calendar(String tenant) {
    return new CalendarChanges(running(), clock).latest(tenant);
  }

  @Override
  public Instant now() {
    return clock.instant();
  }

  @Override
  public ZoneId timeZone(String tenant) {
    return latestCalendar(tenant).zone();
  }

  @Override
  public LongPredicate closures(String tenant) {
    BusinessCalendar calendar = latestCalendar(tenant);
    return time -> calendar.step(time / 1_000_000_000).isClosed();
  }

  private BusinessCalendar latestCalendar(String tenant) {
    return detection
        .get()
        .map(running -> running.calendars().of(tenant).latest())
        .orElse(BusinessCalendar.UTC);
  }

  @Override
  public SetCalendarResponse setCalendar(
      String tenant, SetCalendarRequest request, byte[] icalendar, String principal)
      throws InterruptedException {
    return new CalendarChanges(running(), clock).set(tenant, request, icalendar, principal);
  }

  private ServerDetection running() {
    return detection
        .get()
        .orElseThrow(() ->
            Status.FAILED_PRECONDITION
                .withDescription("anomaly detection is disabled; set detection.enabled to true")
                .asRuntimeException());
  }

  @Override
  public boolean isEnabled() {
    return detection.get().isPresent();
  }

  @Override
  public GetDetectionHealthResponse health(String tenant) {
    return detection
        .get()
        .map(all -> new Health(all, incidents).of(tenant))
        .orElseGet(() ->
            GetDetectionHealthResponse.newBuilder()
                .setStopped("the setting detection.enabled is false")
                .build());
  }
}
