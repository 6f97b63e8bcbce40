package io.heliograph.alertingruntime.incident;

import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.RootCause;
import io.heliograph.api.v1.RootCauseLabel;
import io.heliograph.api.v1.Suspect;
import io.heliograph.storage.UnixNanos;
import java.time.Instant;
import java.util.List;

/** Changes the root cause in an incident's document. */
public final class CauseUpdates {

  private CauseUpdates() {}

  /**
   * Stores the result of an analysis. A labelled result is final, so that the accuracy counts the
   * suspects that the user saw. Weak evidence does not replace strong evidence about the same
   * symptom.
   */
  static GetIncidentResponse analysed(GetIncidentResponse known, RootCause cause, Instant now) {
    Incident old = known.getIncident();
    boolean wasStrong = old.hasRootCause() && !old.getRootCause().getWeak();
    if (old.getId().isEmpty()
        || old.hasRootCauseLabel()
        || (wasStrong && cause.getWeak() && CauseRequests.describesWorstSymptom(old))) {
      return known;
    }
    Incident incident = old.toBuilder().setRootCause(cause).build();
    boolean isNewCause =
        !cause.getWeak() && !(wasStrong && first(old.getRootCause()).equals(first(cause)));
    return isNewCause
        ? Incidents.with(known, incident, now, "likely root cause: " + first(cause), "")
        : known.toBuilder().setIncident(incident).build();
  }

  private static String first(RootCause cause) {
    return cause.hasShared() ? cause.getShared().getSubject() : cause.getSuspects(0).getService();
  }

  /**
   * Stores the true cause according to a user.
   *
   * @param service the service to record as the cause; empty to remove the label
   */
  public static GetIncidentResponse labelled(
      GetIncidentResponse known, String service, String principal, Instant now) {
    Incident.Builder incident = known.getIncident().toBuilder();
    if (incident.getRootCauseLabel().getService().equals(service)) {
      return known;
    }
    if (service.isEmpty()) {
      return Incidents.with(
          known,
          incident.clearRootCauseLabel().build(),
          now,
          "root cause label removed",
          principal);
    }
    List<String> suspects =
        incident.getRootCause().getSuspectsList().stream().map(Suspect::getService).toList();
    int rank = suspects.indexOf(service) + 1;
    incident.setRootCauseLabel(
        RootCauseLabel.newBuilder()
            .setService(service)
            .setRank(rank)
            .setPrincipal(principal)
            .setTimeUnixNano(UnixNanos.of(now)));
    String text = (rank == 1 ? "root cause confirmed: " : "root cause set to ") + service;
    return Incidents.with(known, incident.build(), now, text, principal);
  }
}
