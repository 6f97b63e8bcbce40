package io.heliograph.alertingruntime.detection.incident;

import io.heliograph.alerting.notification.IncidentNotice;
import io.heliograph.alertingruntime.rules.ServerRules;
import io.heliograph.api.v1.Incident;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.query.detection.IncidentServices;
import java.time.InstantSource;
import java.util.Map;

/** Sends incidents to the same receivers as alerts, unless they are silenced. Thread-safe. */
public final class AlertIncidentNotifier implements IncidentNotifier {

  private static final long NANOS_PER_MILLI = 1_000_000;

  private final ServerRules rules;
  private final InstantSource clock;

  public AlertIncidentNotifier(ServerRules rules, InstantSource clock) {
    this.rules = rules;
    this.clock = clock;
  }

  @Override
  public void sendNotification(String tenant, Incident incident) {
    rules.sendNotification(
        tenant,
        scope ->
            ScopedIncidents.restrict(incident, scope)
                .map(AlertIncidentNotifier::notice)
                .map(one ->
                    one.labelled(
                        IncidentServices.labels(incident, one.service(), scope.names().get()))),
        clock.millis());
  }

  @Override
  public void resume(String tenant, Incident incident) {
    // The receipts record which receivers were already notified.
    sendNotification(tenant, incident);
  }

  @Override
  public String silence(TenantScope scope, Map<String, String> labels) {
    return rules.silence(scope, labels, clock.millis()).orElse("");
  }

  static IncidentNotice notice(Incident incident) {
    return new IncidentNotice(
        incident.getId(),
        incident.getFindingsCount() == 0 ? "" : incident.getFindings(0).getService(),
        IncidentMessages.severity(incident),
        IncidentTitle.of(incident),
        incident.getSummary(),
        FindingFormatter.symptoms(incident.getFindingsList()),
        incident.getOpenedUnixNano() / NANOS_PER_MILLI,
        incident.getClosedUnixNano() / NANOS_PER_MILLI,
        "",
        incident.getEnvironment());
  }
}
