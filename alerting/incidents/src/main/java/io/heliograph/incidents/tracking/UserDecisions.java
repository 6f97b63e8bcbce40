package io.heliograph.incidents.tracking;

import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentAcknowledgement;
import io.heliograph.api.v1.IncidentChange;
import io.heliograph.api.v1.IncidentEvent.Kind;
import io.heliograph.incidents.store.Incidents;
import io.heliograph.incidents.store.WorkDocuments;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Applies the resolutions, reopenings, merges and detachments of users, on the leader.
 *
 * <p>Any server can get such a request, but must not apply it. It could merge A into B while the
 * leader merges B into A, which would hide both. So it stores the request as pending. The leader
 * applies it and then marks it, and can fail in between, so each step can be repeated.
 */
record UserDecisions(IncidentWriter writer, Detachments detachments) {

  void applyPending(long now) throws InterruptedException {
    WorkDocuments work = writer.incidents().work();
    for (WorkDocuments.Stored pending : work.pending(writer.tenant())) {
      String refusal = apply(writer.read(pending.incidentId()), pending.change(), now).orElse("");
      work.edit(writer.tenant(), pending, "", one -> one.clearPending().setRefusal(refusal));
    }
  }

  /** Returns the reason if the change is refused. */
  private Optional<String> apply(Incident incident, IncidentChange change, long now)
      throws InterruptedException {
    if (incident.getId().isEmpty()) {
      return Optional.of("the incident has expired");
    }
    IncidentAcknowledgement decision =
        IncidentAcknowledgement.newBuilder()
            .setPrincipal(change.getPrincipal())
            .setTimeUnixNano(now)
            .build();
    boolean isOpen = incident.getClosedUnixNano() == 0;
    switch (change.getKind()) {
      case KIND_RESOLVED -> {
        if (isOpen) {
          writer.change(incident.getId(), known -> resolved(known, decision));
        }
      }
      case KIND_REOPENED -> {
        if (!isOpen) {
          writer.change(incident.getId(), known -> reopened(known, decision));
        }
      }
      case KIND_MERGED -> {
        return merge(writer.read(change.getMergedId()), incident, now);
      }
      case KIND_DETACHED -> {
        return detachments.detach(incident, change, now);
      }
      default -> {
        return Optional.of("the kind of the change is unknown");
      }
    }
    return Optional.empty();
  }

  private static GetIncidentResponse resolved(
      GetIncidentResponse known, IncidentAcknowledgement decision) {
    return with(
        known,
        known.getIncident().toBuilder().clearReopening().setResolution(decision),
        Kind.KIND_RESOLVED_BY_USER,
        "resolved by a user",
        decision);
  }

  private static GetIncidentResponse reopened(
      GetIncidentResponse known, IncidentAcknowledgement decision) {
    Incident.Builder next = known.getIncident().toBuilder().clearResolution();
    if (Grouping.staysOpenForUser(known.getIncident())) {
      next.setReopening(decision);
    }
    return with(known, next, Kind.KIND_REOPENED_BY_USER, "reopened by a user", decision);
  }

  /** Reopens an incident, unless a user has changed it since it was read. */
  void overrule(Incident resolved, long now) throws InterruptedException {
    writer.change(
        resolved.getId(),
        known ->
            known.getIncident().getResolution().equals(resolved.getResolution())
                ? continued(known, known.getIncident().toBuilder(), now)
                : known);
  }

  /** Nobody is working on an incident that was thought to be over. */
  static GetIncidentResponse continued(GetIncidentResponse known, Incident.Builder next, long now) {
    return Incidents.with(
        known,
        next.clearResolution().clearAcknowledgement().build(),
        List.of(History.event(now, Kind.KIND_REOPENED, "reopened: the fault continues")));
  }

  private static GetIncidentResponse with(
      GetIncidentResponse known,
      Incident.Builder next,
      Kind kind,
      String text,
      IncidentAcknowledgement decision) {
    return Incidents.with(
        known,
        next.build(),
        Instant.EPOCH.plusNanos(decision.getTimeUnixNano()),
        kind,
        text,
        decision.getPrincipal());
  }

  private Optional<String> merge(Incident merged, Incident named, long now)
      throws InterruptedException {
    var list = writer.incidents().list(writer.tenant());
    Incident survivor = list.host(named).orElse(named);
    if (merged.getId().isEmpty()) {
      return Optional.of("the other incident has expired");
    }
    Optional<String> objection = Grouping.objectionToMerge(merged, survivor);
    if (merged.getId().equals(survivor.getId()) || objection.isPresent()) {
      return objection.filter(_ -> !merged.getId().equals(survivor.getId()));
    }
    if (!merged.hasRule()) {
      writer.mergeForUser(merged.getId(), survivor.getId(), now);
      return Optional.empty();
    }
    writer.edit(survivor.getId(), old -> Detachments.forgetting(old, merged.getId()));
    writer.moveAlerts(merged.getId(), survivor.getId());
    writer.edit(
        merged.getId(),
        old ->
            old.toBuilder()
                .clearResolution()
                .clearReopening()
                .setAttachedTo(survivor.getId())
                .build());
    return Optional.empty();
  }
}
