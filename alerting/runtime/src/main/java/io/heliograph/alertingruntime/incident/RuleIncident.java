package io.heliograph.alertingruntime.incident;

import io.heliograph.api.v1.FiredRule;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.base.time.UnixNanos;
import java.time.Instant;

/**
 * The desired state of a rule's incident.
 *
 * @param closedAt {@link Instant#EPOCH} while it is open
 */
record RuleIncident(String tenant, String id, FiredRule rule, Instant at, Instant closedAt) {

  /**
   * Creates or updates the incident's document, unless it is up to date.
   *
   * @throws io.grpc.StatusRuntimeException if the write fails
   */
  void write(Incidents incidents) throws InterruptedException {
    var _ = incidents.change(tenant, id, "", this::changed);
  }

  private GetIncidentResponse changed(GetIncidentResponse known) {
    boolean isNew = known.getIncident().getId().isEmpty();
    boolean isClosed = closedAt.isAfter(Instant.EPOCH);
    Incident.Builder incident =
        known.getIncident().toBuilder().setId(id).setSummary(summary(rule)).setRule(rule);
    if (isNew) {
      incident.setStartUnixNano(UnixNanos.of(at)).setOpenedUnixNano(UnixNanos.of(at));
    }
    GetIncidentResponse result = known.toBuilder().setIncident(incident).build();
    if (isNew) {
      result = Incidents.with(result, incident.build(), at, rule.getName() + " fired", "");
    }
    if (isClosed && incident.getClosedUnixNano() == 0) {
      incident.setClosedUnixNano(UnixNanos.of(closedAt));
      result = Incidents.with(result, incident.build(), closedAt, rule.getName() + " resolved", "");
    }
    return result;
  }

  private static String summary(FiredRule rule) {
    String text = rule.getAnnotationsOrDefault("summary", "").strip();
    // The summary of an SLO's alert starts with the title that is also in the rule's name.
    String title = rule.getName().replaceFirst("^SLO: ", "");
    if (text.startsWith(title + " ")) {
      return rule.getName() + text.substring(title.length());
    }
    return text.isEmpty() ? rule.getName() : rule.getName() + ": " + text;
  }
}
