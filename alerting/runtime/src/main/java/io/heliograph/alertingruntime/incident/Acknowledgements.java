package io.heliograph.alertingruntime.incident;

import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.base.time.UnixNanos;
import java.time.Instant;

/** Changes the acknowledgement in an incident's document. A repeated request changes nothing. */
public final class Acknowledgements {

  private Acknowledgements() {}

  /** Acknowledges the incident, or takes it over from another user. */
  public static GetIncidentResponse added(
      GetIncidentResponse known, String principal, Instant now) {
    Incident.Builder incident = known.getIncident().toBuilder();
    if (incident.hasAcknowledgement()
        && incident.getAcknowledgement().getPrincipal().equals(principal)) {
      return known;
    }
    incident.getAcknowledgementBuilder().setPrincipal(principal).setTimeUnixNano(UnixNanos.of(now));
    return Incidents.with(known, incident.build(), now, "acknowledged", principal);
  }

  /** Removes the acknowledgement of any user. */
  public static GetIncidentResponse withdrawn(
      GetIncidentResponse known, String principal, Instant now) {
    if (!known.getIncident().hasAcknowledgement()) {
      return known;
    }
    Incident incident = known.getIncident().toBuilder().clearAcknowledgement().build();
    return Incidents.with(known, incident, now, "acknowledgement withdrawn", principal);
  }
}
