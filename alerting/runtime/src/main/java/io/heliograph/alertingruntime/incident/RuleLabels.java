package io.heliograph.alertingruntime.incident;

import io.heliograph.alerting.rulefile.TeamLabel;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentLabel;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.query.detection.AlertServices;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Labels an anomaly detection incident as a problem if an alerting rule fires for the same service.
 * Users can override the label. Thread-safe.
 */
final class RuleLabels {

  /** The author shown in the incident's history. */
  private static final String RULE_PRINCIPAL = "an alerting rule";

  private final Incidents incidents;

  RuleLabels(Incidents incidents) {
    this.incidents = incidents;
  }

  /** Labels the open incidents of a tenant. */
  void give(String tenant, Instant now) throws InterruptedException {
    List<Incident> open = incidents.open(tenant).toList();
    Set<String> services =
        open.stream()
            // A team's rule can name any service.
            .filter(incident -> !incident.getRule().containsLabels(TeamLabel.NAME))
            .flatMap(incident -> AlertServices.service(incident, incidents.names(tenant)).stream())
            .collect(Collectors.toSet());
    for (Incident incident : open) {
      boolean isAffected = Incidents.services(incident).stream().anyMatch(services::contains);
      if (isAffected && !incident.hasLabel()) {
        var _ = incidents.change(tenant, incident.getId(), "", known -> labelled(known, now));
      }
    }
  }

  private static GetIncidentResponse labelled(GetIncidentResponse known, Instant now) {
    IncidentLabel label =
        IncidentLabel.newBuilder()
            .setVerdict(IncidentLabel.Verdict.VERDICT_PROBLEM)
            .setSource(IncidentLabel.Source.SOURCE_RULE)
            .setTimeUnixNano(UnixNanos.of(now))
            .build();
    // A user who has removed the label does not want it back.
    boolean wasLabelled =
        known.getEventsList().stream()
            .anyMatch(event -> event.getPrincipal().equals(RULE_PRINCIPAL));
    return known.getIncident().hasLabel() || wasLabelled
        ? known
        : Incidents.with(
            known,
            known.getIncident().toBuilder().setLabel(label).build(),
            now,
            "labelled as problem because a rule is firing for the same service",
            RULE_PRINCIPAL);
  }
}
