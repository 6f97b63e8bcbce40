package io.heliograph.incidents.view;

import com.google.common.collect.Iterables;
import io.heliograph.api.text.CauseSentence;
import io.heliograph.api.v1.AttachedAlert;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentChange;
import io.heliograph.api.v1.IncidentEvent;
import io.heliograph.api.v1.IncidentWork;
import io.heliograph.api.v1.TimelineEntry;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.incidents.cause.IncidentOrigins;
import io.heliograph.incidents.store.Deliveries;
import io.heliograph.incidents.store.IncidentList;
import io.heliograph.incidents.store.Incidents;
import io.heliograph.incidents.store.Parts;
import io.heliograph.incidents.text.IncidentTitle;
import io.heliograph.incidents.tracking.Grouping;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads incidents as a scope sees them, with the fields that are not stored. Thread-safe. */
public final class IncidentViews {
  private static final int LISTED_ALERTS_MAX = 10;
  private static final int ALERTS_MAX = 1_000;

  /** The events of more alerts would hide the rest of the history. */
  private static final int ALERTS_WITH_EVENTS_MAX = 20;

  private final Incidents incidents;
  private final Silencer silencer;

  public IncidentViews(Incidents incidents, Silencer silencer) {
    this.incidents = incidents;
    this.silencer = silencer;
  }

  /**
   * The incidents that were not resolved before a time, with their attached alerts inside them. An
   * alert is listed by itself if the caller would not find it there.
   */
  public List<Incident> list(TenantScope scope, long unixNanos, Predicate<Incident> isSelected) {
    IncidentList list = incidents.list(scope.tenant());
    Map<String, Boolean> isShown = new HashMap<>();
    Predicate<Incident> showsAlerts =
        host ->
            isShown.computeIfAbsent(
                host.getId(),
                _ ->
                    ScopedIncidents.restrict(host, scope.services())
                        .filter(isSelected)
                        .isPresent());
    return incidents
        .since(scope.tenant(), unixNanos)
        .filter(stored -> list.host(stored.getIncident()).filter(showsAlerts).isEmpty())
        .flatMap(stored -> visible(scope, stored).stream())
        .map(GetIncidentResponse::getIncident)
        .filter(isSelected)
        .map(one -> withAlerts(scope, one, list, LISTED_ALERTS_MAX))
        .toList();
  }

  /**
   * The incident to which an ID refers: that of a merged incident or of an attached alert refers to
   * another.
   */
  public Optional<GetIncidentResponse> find(TenantScope scope, String id) {
    String tenant = scope.tenant();
    IncidentList list = incidents.list(tenant);
    Optional<GetIncidentResponse> stored = incidents.find(tenant, incidents.survivor(tenant, id));
    return stored
        .flatMap(one -> visible(scope, one))
        .map(own ->
            list.host(stored.orElseThrow().getIncident())
                .flatMap(host -> incidents.find(tenant, host.getId()))
                .flatMap(host -> visible(scope, host))
                .orElse(own))
        .map(one -> {
          Incident whole = described(withAlerts(scope, one.getIncident(), list, ALERTS_MAX));
          return withEventsOfAlerts(one, whole);
        });
  }

  private Incident withAlerts(TenantScope scope, Incident incident, IncidentList list, int max) {
    List<Incident> alerts =
        list.attached(incident.getId()).stream()
            .flatMap(alert -> ScopedIncidents.restrict(alert, scope.services()).stream())
            .toList();
    String assignee = assignee(scope.tenant(), incident.getId(), list, alerts);
    return alerts.isEmpty() && assignee.isEmpty()
        ? incident
        : incident.toBuilder()
            .setAssignee(assignee)
            .setAlertCount(alerts.size())
            .addAllAlerts(
                alerts.stream()
                    .limit(max)
                    .sorted(Comparator.comparingLong(Incident::getStartUnixNano))
                    .map(alert -> attached(scope, alert))
                    .toList())
            .build();
  }

  /**
   * An incident that was never assigned takes over the assignee of a merged one, or of an alert.
   */
  private String assignee(String tenant, String id, IncidentList list, List<Incident> alerts) {
    Map<String, IncidentWork> work = incidents.work().all(tenant);
    return Stream.of(
            Stream.of(id),
            list.survivor(id).stream().flatMap(one -> Incidents.mergedIds(one).stream()),
            alerts.stream().map(Incident::getId))
        .flatMap(ids -> ids)
        .flatMap(one ->
            work
                .getOrDefault(one, IncidentWork.getDefaultInstance())
                .getChangesList()
                .reversed()
                .stream())
        .filter(change -> change.getKind() == TimelineEntry.Kind.KIND_ASSIGNMENT)
        .map(IncidentChange::getAssignee)
        .findFirst()
        .orElse("");
  }

  /** The alerts that fire, newest first, even if a user has resolved their incidents. */
  public List<AttachedAlert> firing(TenantScope scope) {
    String tenant = scope.tenant();
    return Stream.concat(incidents.open(tenant), incidents.list(tenant).resolvedEarly().stream())
        .map(Grouping::asReported)
        .filter(one -> one.hasRule() && one.getClosedUnixNano() == 0)
        .flatMap(one -> ScopedIncidents.restrict(one, scope.services()).stream())
        .sorted(
            Comparator.comparingLong(Incident::getStartUnixNano)
                .reversed()
                .thenComparing(Incident::getId))
        .map(one -> attached(scope, one))
        .toList();
  }

  private AttachedAlert attached(TenantScope scope, Incident alert) {
    return AttachedAlert.newBuilder()
        .setId(alert.getId())
        .setRule(alert.getRule())
        .setSummary(alert.getSummary())
        .setStartUnixNano(alert.getStartUnixNano())
        .setEndUnixNano(alert.getClosedUnixNano())
        .setSilence(silence(scope, alert))
        .build();
  }

  /** They are not stored in the incident, because its readers may not see all alerts. */
  private static GetIncidentResponse withEventsOfAlerts(
      GetIncidentResponse known, Incident incident) {
    List<IncidentEvent> events = new ArrayList<>();
    known.getEventsList().stream()
        .filter(event -> Deliveries.receiver(event).isEmpty())
        .forEach(event -> events.add(event.toBuilder().clearKind().build()));
    for (AttachedAlert alert : Iterables.limit(incident.getAlertsList(), ALERTS_WITH_EVENTS_MAX)) {
      String name = alert.getRule().getName();
      events.add(
          IncidentEvent.newBuilder()
              .setTimeUnixNano(alert.getStartUnixNano())
              .setText(name + " fired")
              .build());
      if (alert.getEndUnixNano() != 0) {
        events.add(
            IncidentEvent.newBuilder()
                .setTimeUnixNano(alert.getEndUnixNano())
                .setText(name + " resolved")
                .build());
      }
    }
    events.sort(Comparator.comparingLong(IncidentEvent::getTimeUnixNano));
    return GetIncidentResponse.newBuilder().setIncident(incident).addAllEvents(events).build();
  }

  /** Adds the title and the cause, and removes the fields that are only stored. */
  public static Incident described(Incident incident) {
    CauseSentence cause = IncidentOrigins.sentence(incident);
    Incident.Builder described =
        incident.toBuilder()
            .clearIdentities()
            .clearParts()
            .clearWithoutPartsUnixNano()
            .clearAttachedTo()
            .clearReportedClosedUnixNano()
            .clearDetached()
            .clearDetachedFrom()
            .setTitle(IncidentTitle.of(incident))
            .setCause(cause.text());
    cause.range().ifPresent(described::setCauseRange);
    return described.build();
  }

  /** One document by itself, also that of an attached alert. */
  public Optional<GetIncidentResponse> visible(TenantScope scope, GetIncidentResponse stored) {
    Incident whole = stored.getIncident();
    Incident reported = Grouping.asReported(whole);
    return ScopedIncidents.restrict(stored, scope.services())
        .map(restricted -> {
          GetIncidentResponse.Builder visible = restricted.toBuilder();
          visible
              .getIncidentBuilder()
              .setSilence(silence(scope, whole))
              .setEndUnixNano(end(reported))
              .setCauseEndUnixNano(causeEnd(reported));
          return visible.build();
        });
  }

  private String silence(TenantScope scope, Incident stored) {
    if (stored.getClosedUnixNano() != 0) {
      return "";
    }
    if (!stored.hasRule()) {
      return silencer.ofIncident(scope, stored).orElse("");
    }
    Map<String, String> labels = new HashMap<>(stored.getRule().getLabelsMap());
    labels.put("alertname", stored.getRule().getName());
    return silencer.ofAlert(scope, labels).orElse("");
  }

  /** An alert ends when it closes. Any other incident has waited for a relapse. */
  private static long end(Incident stored) {
    long closed = stored.getClosedUnixNano();
    if (closed == 0 || stored.getEndUnixNano() != 0) {
      return stored.getEndUnixNano();
    }
    long recovered = closed - Grouping.RESOLVE_DELAY;
    return stored.hasRule() || recovered <= stored.getStartUnixNano() ? closed : recovered;
  }

  /** The end of a state follows from that state, and so proves nothing about its cause. */
  private static long causeEnd(Incident stored) {
    long end = Grouping.end(Parts.anomalies(stored));
    return end == 0 && Parts.hasAnomaly(stored) ? end(stored) : end;
  }
}
