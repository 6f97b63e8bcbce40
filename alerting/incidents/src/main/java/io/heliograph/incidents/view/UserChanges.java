package io.heliograph.incidents.view;

import static io.heliograph.api.v1.IncidentEvent.Kind.KIND_ACKNOWLEDGED;
import static io.heliograph.api.v1.IncidentEvent.Kind.KIND_ACKNOWLEDGEMENT_WITHDRAWN;
import static io.heliograph.api.v1.IncidentEvent.Kind.KIND_LABEL;

import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentLabel;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.incidents.cause.CauseUpdates;
import io.heliograph.incidents.store.Incidents;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Stores the acknowledgements and labels of users, on any server. Thread-safe. */
public record UserChanges(Incidents incidents) {

  /** Empty if there is no such incident. */
  public Optional<GetIncidentResponse> acknowledge(
      String tenant, String id, boolean isWithdrawn, String principal, Instant now)
      throws InterruptedException {
    return change(
        tenant,
        id,
        principal,
        known ->
            isWithdrawn ? withdrawn(known, principal, now) : acknowledged(known, principal, now));
  }

  /** Empty if there is no such incident. */
  public Optional<GetIncidentResponse> labelRootCause(
      String tenant, String id, String service, String principal, Instant now)
      throws InterruptedException {
    return change(
        tenant, id, principal, known -> CauseUpdates.labelled(known, service, principal, now));
  }

  /** Labels one document, even if it has merged. */
  public GetIncidentResponse label(String tenant, String id, IncidentLabel label, Instant now)
      throws InterruptedException {
    return incidents.change(tenant, id, label.getPrincipal(), known -> labelled(known, label, now));
  }

  private Optional<GetIncidentResponse> change(
      String tenant, String anyId, String principal, UnaryOperator<GetIncidentResponse> change)
      throws InterruptedException {
    String id = incidents.survivor(tenant, anyId);
    return incidents.find(tenant, id).isEmpty()
        ? Optional.empty()
        : Optional.of(incidents.change(tenant, id, principal, change));
  }

  /** Acknowledges the incident, or takes it over from another user. */
  private static GetIncidentResponse acknowledged(
      GetIncidentResponse known, String principal, Instant now) {
    Incident.Builder incident = known.getIncident().toBuilder();
    if (incident.hasAcknowledgement()
        && incident.getAcknowledgement().getPrincipal().equals(principal)) {
      return known;
    }
    incident.getAcknowledgementBuilder().setPrincipal(principal).setTimeUnixNano(UnixNanos.of(now));
    return Incidents.with(
        known, incident.build(), now, KIND_ACKNOWLEDGED, "acknowledged", principal);
  }

  /**
   * @param label without a verdict, it removes an earlier label
   */
  private static GetIncidentResponse labelled(
      GetIncidentResponse known, IncidentLabel label, Instant now) {
    Incident.Builder incident = known.getIncident().toBuilder();
    if (label.getVerdict() == IncidentLabel.Verdict.VERDICT_UNSPECIFIED) {
      return Incidents.with(
          known,
          incident.clearLabel().build(),
          now,
          KIND_LABEL,
          "feedback label removed",
          label.getPrincipal());
    }
    incident.setLabel(label.toBuilder().setTimeUnixNano(UnixNanos.of(now)));
    String verdict =
        label.getVerdict().name().replaceFirst("^VERDICT_", "").toLowerCase(Locale.ROOT);
    String reason = label.getReason().isEmpty() ? "" : ": " + label.getReason();
    return Incidents.with(
        known,
        incident.build(),
        now,
        KIND_LABEL,
        "labelled as " + verdict + reason,
        label.getPrincipal());
  }

  /** Removes the acknowledgement of any user. */
  private static GetIncidentResponse withdrawn(
      GetIncidentResponse known, String principal, Instant now) {
    if (!known.getIncident().hasAcknowledgement()) {
      return known;
    }
    Incident incident = known.getIncident().toBuilder().clearAcknowledgement().build();
    return Incidents.with(
        known,
        incident,
        now,
        KIND_ACKNOWLEDGEMENT_WITHDRAWN,
        "acknowledgement withdrawn",
        principal);
  }
}
