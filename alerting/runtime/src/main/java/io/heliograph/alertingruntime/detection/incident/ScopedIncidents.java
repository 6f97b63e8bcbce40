package io.heliograph.alertingruntime.detection.incident;

import com.google.common.collect.Iterables;
import io.heliograph.alerting.rulefile.TeamLabel;
import io.heliograph.alertingruntime.incident.Incidents;
import io.heliograph.alertingruntime.incident.ScopedIncidentCauses;
import io.heliograph.analysis.cause.ScopedCauses;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentAcknowledgement;
import io.heliograph.api.v1.IncidentEvent;
import io.heliograph.api.v1.IncidentFinding;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.query.detection.IncidentServices;
import io.heliograph.query.detection.IncidentStates;
import io.heliograph.query.detection.ServiceIdentities;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Restricts stored incidents to a scope. It copies the fields that are known to be safe, and writes
 * all sentences again, so a new field is hidden until it is added here.
 */
public final class ScopedIncidents {
  private ScopedIncidents() {}

  /** Empty unless a service in the scope has a finding, or a rule of one of its teams has fired. */
  public static Optional<GetIncidentResponse> restrict(
      GetIncidentResponse stored, ServiceScope scope) {
    return scope.isAll()
        ? Optional.of(stored)
        : restrict(stored.getIncident(), scope)
            .map(visible ->
                Incidents.with(
                    GetIncidentResponse.getDefaultInstance(), visible, history(visible)));
  }

  static Optional<Incident> restrict(Incident incident, ServiceScope scope) {
    if (scope.isAll()) {
      return Optional.of(incident);
    }
    ServiceScope byIdentity = IncidentServices.scope(incident, scope);
    return visible(incident, byIdentity)
        .map(visible ->
            visible.toBuilder()
                .setRuleService(
                    byIdentity.contains(incident.getRuleService()) ? incident.getRuleService() : "")
                .addAllIdentities(
                    incident.getIdentitiesList().stream()
                        .filter(one -> scope.contains(ServiceIdentities.id(one)))
                        .toList())
                .build());
  }

  private static Optional<Incident> visible(Incident incident, ServiceScope scope) {
    // A finding without a service is about all of them.
    List<IncidentFinding> findings =
        incident.getFindingsList().stream()
            .filter(one -> !one.getService().isEmpty() && scope.contains(one.getService()))
            .toList();
    String team = incident.getRule().getLabelsOrDefault(TeamLabel.NAME, "");
    boolean isOfTeam =
        scope.teams().contains(team)
            && incident.getOpenedUnixNano() >= scope.details().recreatedUnixNanos(team);
    if (findings.isEmpty() && !isOfTeam) {
      return Optional.empty();
    }
    Incident.Builder visible =
        ScopedIncidentCauses.of(incident, scope).toBuilder()
            .setId(incident.getId())
            .setStartUnixNano(incident.getStartUnixNano())
            .setOpenedUnixNano(incident.getOpenedUnixNano())
            .setUpdatedUnixNano(incident.getUpdatedUnixNano())
            .setEndUnixNano(incident.getEndUnixNano())
            .setClosedUnixNano(incident.getClosedUnixNano())
            .setSeverity(incident.getSeverity())
            .addAllFindings(findings);
    if (incident.hasAcknowledgement()) {
      visible.setAcknowledgement(incident.getAcknowledgement());
    }
    if (incident.hasLabel()) {
      boolean isWhole = findings.size() == incident.getFindingsCount();
      visible.setLabel(
          incident.getLabel().toBuilder()
              .setReason(isWhole ? incident.getLabel().getReason() : ""));
    }
    if (IncidentStates.isOfState(incident)) {
      // Its summary describes only its one service.
      return Optional.of(
          visible
              .setSummary(incident.getSummary())
              .setEnvironment(incident.getEnvironment())
              .build());
    }
    return Optional.of(
        isOfTeam
            ? visible.setRule(incident.getRule()).setSummary(incident.getSummary()).build()
            : summarized(visible.build(), incident));
  }

  private static Incident summarized(Incident visible, Incident whole) {
    List<IncidentFinding> findings = visible.getFindingsList();
    int worst =
        Math.max(
            0,
            findings.indexOf(
                Iterables.get(
                    whole.getFindingsList(), whole.getWorstFinding(), findings.getFirst())));
    List<String> own = Incidents.services(visible);
    List<String> services =
        Incidents.services(whole).stream()
            .map(service -> own.contains(service) ? service : ScopedCauses.OUTSIDE)
            .distinct()
            .toList();
    return visible.toBuilder()
        .setWorstFinding(worst)
        .setSummary(FindingFormatter.summary(findings.get(worst), findings, services))
        .build();
  }

  /** The stored events are sentences about any service. */
  private static List<IncidentEvent> history(Incident incident) {
    IncidentAcknowledgement acknowledgement = incident.getAcknowledgement();
    return Stream.of(
            event(
                incident.getOpenedUnixNano(),
                incident.hasRule() ? incident.getRule().getName() + " fired" : "detected",
                ""),
            event(
                acknowledgement.getTimeUnixNano(), "acknowledged", acknowledgement.getPrincipal()),
            event(incident.getClosedUnixNano(), "resolved", ""))
        .filter(event -> event.getTimeUnixNano() != 0)
        .toList();
  }

  private static IncidentEvent event(long unixNanos, String text, String principal) {
    return IncidentEvent.newBuilder()
        .setTimeUnixNano(unixNanos)
        .setText(text)
        .setPrincipal(principal)
        .build();
  }
}
