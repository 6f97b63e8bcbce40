package io.heliograph.alertingruntime.incident;

import io.heliograph.alerting.message.NotifiedAlert;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentEvent;
import io.heliograph.api.v1.IncidentLabel;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Merges the documents of incidents that prove to be one fault. Thread-safe.
 *
 * <p>A merge changes two documents, and the leader can fail between them. The first write decides:
 * it closes the merged incident, and points it at the survivor. The second copies its ID, services
 * and users' work to the survivor, and follows from the documents alone, so the next leader can
 * {@linkplain #finish finish} it. The merged document notifies nobody: its alerts end with the
 * survivor.
 */
public final class IncidentMerges {

  private static final String MERGED_EVENT = "incident ";

  private final Incidents incidents;

  public IncidentMerges(Incidents incidents) {
    this.incidents = incidents;
  }

  /** The ID of the incident that continues an incident; its own unless it has merged. */
  public String survivor(String tenant, String id) {
    Set<String> visited = new HashSet<>();
    String current = id;
    while (visited.add(current)) {
      current =
          incidents
              .find(tenant, current)
              .map(known -> known.getIncident().getMergedInto())
              .filter(next -> !next.isEmpty() && incidents.find(tenant, next).isPresent())
              .orElse(current);
    }
    return current;
  }

  /**
   * Merges one incident into another. A repeated call changes nothing.
   *
   * @return the survivor, for its notification; empty if nothing has changed
   */
  public Optional<Incident> merge(String tenant, String id, String intoId, long unixNanos)
      throws InterruptedException {
    String target = survivor(tenant, intoId);
    if (target.equals(id)
        || incidents.find(tenant, id).isEmpty()
        || incidents.find(tenant, target).isEmpty()) {
      return Optional.empty();
    }
    GetIncidentResponse merged =
        incidents.change(tenant, id, "", known -> redirected(known, target, unixNanos));
    return isUnfinished(tenant, merged.getIncident())
        ? Optional.of(adopt(tenant, merged))
        : Optional.empty();
  }

  /** Completes the merges that a leader has left half done, and returns their survivors. */
  public List<Incident> finish(String tenant) throws InterruptedException {
    List<Incident> survivors = new ArrayList<>();
    for (GetIncidentResponse known : incidents.allWithMerged(tenant)) {
      if (isUnfinished(tenant, known.getIncident())) {
        survivors.add(adopt(tenant, known));
      }
    }
    return survivors;
  }

  private boolean isUnfinished(String tenant, Incident merged) {
    return !merged.getMergedInto().isEmpty()
        && incidents
            .find(tenant, survivor(tenant, merged.getId()))
            .map(GetIncidentResponse::getIncident)
            .filter(one -> one.getMergedInto().isEmpty() && !hasAdopted(one, merged))
            .isPresent();
  }

  private static boolean hasAdopted(Incident survivor, Incident merged) {
    List<String> mergedIds = survivor.getMergedIdsList();
    return mergedIds.contains(merged.getId());
  }

  private Incident adopt(String tenant, GetIncidentResponse merged) throws InterruptedException {
    String id = survivor(tenant, merged.getIncident().getId());
    return incidents.change(tenant, id, "", known -> adopted(known, merged)).getIncident();
  }

  private static GetIncidentResponse redirected(
      GetIncidentResponse known, String target, long unixNanos) {
    Incident old = known.getIncident();
    return old.getClosedUnixNano() != 0
        ? known
        : known.toBuilder()
            .setIncident(old.toBuilder().setMergedInto(target).setClosedUnixNano(unixNanos))
            .build();
  }

  private static GetIncidentResponse adopted(
      GetIncidentResponse known, GetIncidentResponse document) {
    Incident old = known.getIncident();
    Incident merged = document.getIncident();
    if (hasAdopted(old, merged)) {
      return known;
    }
    // A repair must not repeat the history, or restore an acknowledgement that a user has
    // withdrawn.
    boolean isRepair =
        known.getEventsList().stream()
            .anyMatch(event -> event.getText().endsWith(mergeText(merged)));
    Set<String> ids = new LinkedHashSet<>(old.getMergedIdsList());
    ids.add(merged.getId());
    ids.addAll(merged.getMergedIdsList());
    Incident.Builder survivor =
        (isRepair ? old.toBuilder() : withUsersWork(old, merged))
            .clearMergedIds()
            .addAllMergedIds(ids)
            .clearServices()
            .addAllServices(IncidentOrigins.notifiedServices(old, merged));
    if (NotifiedAlert.isCritical(merged.getSeverity())) {
      survivor.setSeverity(merged.getSeverity());
    }
    return Incidents.with(known, survivor.build(), isRepair ? List.of() : history(document));
  }

  /**
   * A user who calls one service's symptom noise has not judged an outage of 70 services. Such a
   * label keeps its effect on that service, and only enters the survivor's history.
   */
  private static Incident.Builder withUsersWork(Incident old, Incident merged) {
    Incident.Builder survivor = old.toBuilder();
    if (!old.hasAcknowledgement() && merged.hasAcknowledgement()) {
      survivor.setAcknowledgement(merged.getAcknowledgement());
    }
    if (!old.hasLabel()
        && merged.getLabel().getVerdict() == IncidentLabel.Verdict.VERDICT_PROBLEM) {
      survivor.setLabel(merged.getLabel());
    }
    if (!old.hasRootCauseLabel()
        && merged.hasRootCauseLabel()
        && merged
            .getRootCauseLabel()
            .getService()
            .equals(IncidentOrigins.decided(old).getOrigin().getName())) {
      survivor.setRootCauseLabel(merged.getRootCauseLabel());
    }
    return survivor;
  }

  private static List<IncidentEvent> history(GetIncidentResponse document) {
    Incident merged = document.getIncident();
    // Without authentication, a user's event has no principal.
    List<Long> usersTimes =
        List.of(
            merged.getLabel().getTimeUnixNano(),
            merged.getAcknowledgement().getTimeUnixNano(),
            merged.getRootCauseLabel().getTimeUnixNano());
    Stream<IncidentEvent> ofUsers =
        document.getEventsList().stream()
            .filter(event ->
                !event.getPrincipal().isEmpty()
                    || event.getText().startsWith(MERGED_EVENT)
                    || usersTimes.contains(event.getTimeUnixNano()))
            .map(event ->
                event.toBuilder()
                    .setText(MERGED_EVENT + merged.getId() + ": " + event.getText())
                    .build());
    IncidentEvent merge =
        IncidentEvent.newBuilder()
            .setTimeUnixNano(merged.getClosedUnixNano())
            .setText(mergeText(merged))
            .build();
    return Stream.concat(ofUsers, Stream.of(merge)).toList();
  }

  private static String mergeText(Incident merged) {
    return MERGED_EVENT + merged.getId() + " has the same cause, and was merged into this one";
  }
}
