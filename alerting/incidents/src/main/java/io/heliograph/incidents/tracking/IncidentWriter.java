package io.heliograph.incidents.tracking;

import static io.heliograph.api.v1.IncidentEvent.Kind.KIND_ALERT;
import static io.heliograph.api.v1.IncidentEvent.Kind.KIND_CLOSED;
import static io.heliograph.api.v1.IncidentEvent.Kind.KIND_MERGED;

import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentEvent;
import io.heliograph.api.v1.IncidentLabel;
import io.heliograph.incidents.cause.IncidentOrigins;
import io.heliograph.incidents.store.Deliveries;
import io.heliograph.incidents.store.Incidents;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Writes the symptoms, merges and ends of a tenant's incidents. Notifications follow from the
 * documents alone.
 *
 * <p>A merge changes two documents, and the leader can fail between them. The first write decides:
 * it closes the merged incident, and points it at the survivor. The second copies its ID, its open
 * parts and the users' work to the survivor. It follows from the documents, so the next leader can
 * {@linkplain #finishMerges finish} it. The merged document notifies nobody: its alerts end with
 * the survivor.
 */
record IncidentWriter(String tenant, Incidents incidents) {
  private static final String MERGED_EVENT = "incident ";

  void write(String id, List<Report> reports) throws InterruptedException {
    change(id, known -> Revisions.of(known, id, reports));
  }

  void closePart(String id, String part, long unixNanos) throws InterruptedException {
    change(
        id,
        known -> {
          Incident next = Revisions.closing(known.getIncident(), part, unixNanos);
          return Incidents.with(
              known,
              next,
              next.getClosedUnixNano() == 0
                  ? List.of()
                  : List.of(
                      History.event(unixNanos, KIND_CLOSED, "resolved: no longer anomalous")));
        });
  }

  /** Creates, updates or closes the document of an alert. */
  void writeAlert(Incident alert) throws InterruptedException {
    change(
        alert.getId(),
        known -> {
          Incident old = known.getIncident();
          String name = alert.getRule().getName();
          List<IncidentEvent> events = new ArrayList<>();
          Incident.Builder next =
              old.toBuilder().setSummary(alert.getSummary()).setRule(alert.getRule());
          if (old.getId().isEmpty()) {
            next = alert.toBuilder();
            events.add(History.event(alert.getStartUnixNano(), KIND_ALERT, name + " fired"));
          }
          if (alert.getClosedUnixNano() != 0 && old.getClosedUnixNano() == 0) {
            next.setClosedUnixNano(alert.getClosedUnixNano());
            events.add(History.event(alert.getClosedUnixNano(), KIND_ALERT, name + " resolved"));
          }
          return Incidents.with(known, next.build(), events);
        });
  }

  /**
   * Attaches an alert, unless a user has moved it since it was read.
   *
   * @param host empty to detach the alert
   */
  void attach(Incident alert, String host) throws InterruptedException {
    edit(
        alert.getId(),
        old ->
            old.getAttachedTo().equals(alert.getAttachedTo())
                ? old.toBuilder().setAttachedTo(host).build()
                : old);
  }

  /** Before an alert attaches, those that are attached to it move to its incident. */
  void moveAlerts(String alert, String host) throws InterruptedException {
    for (Incident attached : incidents.list(tenant).attached(alert)) {
      attach(attached, attached.getId().equals(host) ? "" : host);
    }
  }

  /** The incident that continues one; without an ID if there is none. */
  Incident read(String id) {
    return incidents
        .find(tenant, incidents.survivor(tenant, id))
        .map(GetIncidentResponse::getIncident)
        .orElse(Incident.getDefaultInstance());
  }

  /**
   * Merges one incident into another. A repeated call changes nothing.
   *
   * @param absorbed an anomaly of the first that ends, because the detector reports its findings in
   *     another; may be empty
   */
  void merge(String id, String intoId, String absorbed, long unixNanos)
      throws InterruptedException {
    if (id.equals(intoId)) {
      edit(id, old -> old.getClosedUnixNano() == 0 ? Revisions.without(old, absorbed) : old);
    } else if (incidents.find(tenant, intoId).isPresent()) {
      edit(
          id,
          old -> old.getClosedUnixNano() == 0 ? redirected(old, intoId, absorbed, unixNanos) : old);
      finishMerges();
    }
  }

  /** Unlike {@link #merge}, this also takes an incident that is over. */
  void mergeForUser(String id, String intoId, long unixNanos) throws InterruptedException {
    edit(intoId, old -> Revisions.knowing(old, read(id)));
    edit(
        id,
        old ->
            redirected(
                old,
                intoId,
                "",
                old.getClosedUnixNano() == 0 ? unixNanos : old.getClosedUnixNano()));
    finishMerges();
  }

  void finishMerges() throws InterruptedException {
    for (GetIncidentResponse merged : incidents.list(tenant).halfMerged()) {
      change(
          incidents.survivor(tenant, merged.getIncident().getId()),
          known -> adopted(known, merged));
    }
  }

  void edit(String id, UnaryOperator<Incident> change) throws InterruptedException {
    change(
        id,
        known ->
            known.hasIncident()
                ? known.toBuilder().setIncident(change.apply(known.getIncident())).build()
                : known);
  }

  /** Changes a document in the form that its {@linkplain Grouping#asReported sources see}. */
  void change(String id, UnaryOperator<GetIncidentResponse> change) throws InterruptedException {
    var _ = incidents.change(tenant, id, "", known -> changed(known, change));
  }

  static GetIncidentResponse changed(
      GetIncidentResponse known, UnaryOperator<GetIncidentResponse> change) {
    Incident old = known.getIncident();
    GetIncidentResponse next =
        change.apply(
            known.hasIncident()
                ? known.toBuilder().setIncident(Grouping.asReported(old)).build()
                : known);
    Incident.Builder incident = next.getIncident().toBuilder();
    if (!incident.getMergedInto().isEmpty()) {
      incident.clearResolution().clearReopening();
    } else if (!incident.hasResolution() && !incident.hasReopening()) {
      return next;
    }
    // The end of the sources resolves nothing while a user's decision holds.
    return GetIncidentResponse.newBuilder()
        .setIncident(Grouping.asDecided(incident.build()))
        .addAllEvents(
            next.getEventsList().stream()
                .filter(one ->
                    !History.isResolutionBySources(one) || known.getEventsList().contains(one))
                .toList())
        .build();
  }

  private static Incident redirected(Incident old, String target, String absorbed, long unixNanos) {
    return Revisions.closing(old, absorbed, unixNanos).toBuilder()
        .setMergedInto(target)
        .setClosedUnixNano(unixNanos)
        .build();
  }

  private static GetIncidentResponse adopted(
      GetIncidentResponse known, GetIncidentResponse document) {
    Incident old = known.getIncident();
    Incident merged = document.getIncident();
    if (Incidents.mergedIds(old).contains(merged.getId())) {
      return known;
    }
    Set<String> ids = new LinkedHashSet<>(old.getMergedIdsList());
    ids.add(merged.getId());
    ids.addAll(merged.getMergedIdsList());
    Incident.Builder survivor =
        Revisions.adopting(old, merged).clearMergedIds().addAllMergedIds(ids);
    return Incidents.with(
        known, withUsersWork(survivor.build(), merged).build(), history(document));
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
            .filter(event -> Deliveries.receiver(event).isEmpty())
            .filter(event ->
                !event.getPrincipal().isEmpty()
                    || event.getText().startsWith(MERGED_EVENT)
                    || usersTimes.contains(event.getTimeUnixNano()))
            .map(event ->
                event.toBuilder()
                    .setText(MERGED_EVENT + merged.getId() + ": " + event.getText())
                    .build());
    String text =
        MERGED_EVENT + merged.getId() + " has the same cause, and was merged into this one";
    return Stream.concat(
            ofUsers, Stream.of(History.event(merged.getClosedUnixNano(), KIND_MERGED, text)))
        .toList();
  }
}
