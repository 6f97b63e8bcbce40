package io.heliograph.incidents.tracking;

import io.heliograph.api.v1.DetachedSymptom;
import io.heliograph.api.v1.DetectedSignal;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentChange;
import io.heliograph.api.v1.IncidentEvent;
import io.heliograph.api.v1.IncidentFinding;
import io.heliograph.api.v1.IncidentOrigin;
import io.heliograph.api.v1.IncidentPart;
import io.heliograph.incidents.cause.IncidentOrigins;
import io.heliograph.incidents.store.Incidents;
import io.heliograph.incidents.store.Parts;
import io.heliograph.incidents.text.FindingFormatter;
import io.heliograph.incidents.text.IncidentMessages;
import io.heliograph.query.detection.IncidentStates;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Moves the symptoms that users detach to incidents of their own, and keeps them there.
 *
 * <p>The detector knows nothing of that, and still reports one anomaly. Example: the anomaly {@code
 * a1} has findings in cart and search, and a user detaches search into the incident {@code d2}.
 * Both incidents then have a part {@code a1}. Each later report is divided between them, and each
 * ends with its own findings. If search fails again while the anomaly lasts, {@code d2} reopens.
 */
record Detachments(IncidentWriter writer) {

  private static boolean isRecorded(Incident incident, DetachedSymptom detached) {
    return incident.getDetachedList().stream()
        .anyMatch(one -> one.getIncidentId().equals(detached.getIncidentId()));
  }

  /** An incident that takes a detached alert back. */
  static Incident forgetting(Incident incident, String alert) {
    return incident.toBuilder()
        .clearDetached()
        .addAllDetached(
            incident.getDetachedList().stream()
                .filter(one -> !one.getIncidentId().equals(alert))
                .toList())
        .build();
  }

  /** Returns the reason if that is refused. */
  Optional<String> detach(Incident incident, IncidentChange change, long now)
      throws InterruptedException {
    DetachedSymptom detached = change.getDetached();
    if (detached.getService().isEmpty()) {
      detachAlert(incident, detached);
      return Optional.empty();
    }
    if (isRecorded(incident, detached)) {
      return Optional.empty();
    }
    Optional<String> objection = Grouping.objectionToDetach(incident, detached);
    if (objection.isEmpty()) {
      // The new incident comes first, so that the symptom is never in none.
      writer.change(detached.getIncidentId(), known -> opened(known, incident, change, now));
      writer.edit(incident.getId(), old -> without(old, detached, now));
    }
    return objection;
  }

  private void detachAlert(Incident host, DetachedSymptom alert) throws InterruptedException {
    writer.edit(
        host.getId(),
        old -> isRecorded(old, alert) ? old : old.toBuilder().addDetached(alert).build());
    writer.attach(writer.read(alert.getIncidentId()), "");
  }

  private static Predicate<IncidentFinding> selectedBy(DetachedSymptom detached) {
    return one -> Grouping.selects(detached, one.getService(), one.getOperation());
  }

  private static GetIncidentResponse opened(
      GetIncidentResponse known, Incident from, IncidentChange change, long now) {
    DetachedSymptom detached = change.getDetached();
    List<IncidentFinding> findings =
        from.getFindingsList().stream()
            .filter(selectedBy(detached))
            .map(one ->
                one.toBuilder()
                    .setEnvironment(
                        Parts.of(from, one).equals(Parts.STATES)
                            ? Symptom.of(from, one).environment()
                            : "")
                    .setPart(Parts.of(from, one))
                    .build())
            .toList();
    Incident.Builder next =
        known.getIncident().toBuilder()
            .setId(detached.getIncidentId())
            .setStartUnixNano(
                findings.stream().mapToLong(IncidentFinding::getStartUnixNano).min().orElse(now))
            .setOpenedUnixNano(known.hasIncident() ? known.getIncident().getOpenedUnixNano() : now)
            .setUpdatedUnixNano(now)
            .setEnvironment(Symptom.of(from, findings.getFirst()).environment())
            .setOrigin(
                IncidentOrigin.newBuilder()
                    .setKind(IncidentOrigin.Kind.KIND_SERVICE)
                    .setName(detached.getService())
                    .setSignal(findings.getFirst().getSignal()))
            .clearDetachedFrom()
            .addDetachedFrom(from.getId());
    // A workload without pods is critical, which its source reports only a minute later.
    if (findings.stream()
        .anyMatch(one ->
            one.getSignal() == DetectedSignal.DETECTED_SIGNAL_REPLICAS && one.getSeen() == 0)) {
      next.setSeverity(from.getSeverity());
    }
    withFindings(next, findings, findings.getFirst(), List.of(detached.getService()));
    List<IncidentPart> parts =
        Parts.of(from).stream()
            .filter(part -> Parts.findings(next.build(), part.getId()).findAny().isPresent())
            .map(part -> share(part, next.build(), now))
            .toList();
    Revisions.withParts(next, List.of(), parts).setSeverity(IncidentMessages.severity(next));
    return known.hasIncident()
        ? known.toBuilder().setIncident(next).build()
        : Incidents.with(
            known,
            next.build(),
            Instant.EPOCH.plusNanos(now),
            IncidentEvent.Kind.KIND_DETACHED,
            "detached from incident " + from.getId(),
            change.getPrincipal());
  }

  private static Incident without(Incident old, DetachedSymptom detached, long now) {
    List<IncidentFinding> left =
        old.getFindingsList().stream().filter(selectedBy(detached).negate()).toList();
    Incident.Builder next = old.toBuilder().addDetached(detached);
    withFindings(next, left, worst(old), services(old, left, _ -> true));
    List<IncidentPart> changed =
        Parts.of(old).stream()
            .filter(part -> Parts.findings(old, part.getId()).anyMatch(selectedBy(detached)))
            .map(part -> share(part, next.build(), now))
            .toList();
    return Revisions.withParts(next, Parts.of(old), changed).build();
  }

  private static IncidentPart share(IncidentPart part, Incident incident, long now) {
    return Grouping.share(part, Parts.findings(incident, part.getId()).toList(), now);
  }

  private static IncidentFinding worst(Incident incident) {
    return incident.getWorstFinding() < incident.getFindingsCount()
        ? incident.getFindings(incident.getWorstFinding())
        : IncidentFinding.getDefaultInstance();
  }

  /** The services of some findings of an incident, and those without any that pass a test. */
  private static List<String> services(
      Incident whole, List<IncidentFinding> findings, Predicate<String> keepsListed) {
    Set<String> kept = new HashSet<>();
    findings.forEach(one -> kept.add(one.getService()));
    Set<String> found = new HashSet<>(Incidents.services(whole));
    return IncidentStates.affected(whole).stream()
        .filter(one -> found.contains(one) ? kept.contains(one) : keepsListed.test(one))
        .toList();
  }

  private static void withFindings(
      Incident.Builder next,
      List<IncidentFinding> findings,
      IncidentFinding worst,
      List<String> services) {
    int index = Math.max(0, findings.indexOf(worst));
    next.clearFindings().addAllFindings(findings).setWorstFinding(index);
    next.clearServices().addAllServices(services);
    if (!findings.isEmpty()) {
      String origin = IncidentOrigins.subject(next.getOrigin());
      String first = origin.isEmpty() ? findings.get(index).getService() : origin;
      next.setSummary(
          FindingFormatter.summary(
              findings.get(index),
              findings,
              Stream.concat(Stream.of(first), services.stream()).distinct().toList()));
    }
  }

  /**
   * The changes that the reports of an anomaly make, by incident. The anomaly's own incident is
   * last. Any server may ask.
   */
  Map<String, UnaryOperator<GetIncidentResponse>> revisions(List<Report> reports) {
    String part = reports.getFirst().part();
    String id = writer.incidents().survivor(writer.tenant(), part);
    Incident own = writer.read(id);
    Map<String, UnaryOperator<GetIncidentResponse>> revisions = new LinkedHashMap<>();
    if (own.getDetachedCount() == 0) {
      revisions.put(id, known -> Revisions.of(known, id, reports));
      return revisions;
    }
    for (Incident incident : reachable(own).reversed()) {
      List<Report> shares = reports.stream().map(one -> share(one, own, incident)).toList();
      revisions.put(incident.getId(), known -> withShares(known, reports, shares));
    }
    return revisions;
  }

  /**
   * A share can close while its anomaly lasts. So an old one, which a restarted server replays,
   * must not close the part again.
   */
  private static GetIncidentResponse withShares(
      GetIncidentResponse known, List<Report> reports, List<Report> shares) {
    GetIncidentResponse next = known;
    for (int i = 0; i < shares.size(); i++) {
      Report share = shares.get(i);
      boolean isLast = reports.get(i).content().getClosedUnixNano() != 0;
      boolean isNews =
          Parts.find(next.getIncident(), share.part())
              .map(part -> isLast || share.unixNanos() > part.getUpdatedUnixNano())
              .orElse(share.content().getFindingsCount() > 0);
      if (isNews) {
        next = Revisions.of(revived(next, share), known.getIncident().getId(), List.of(share));
      }
    }
    return next;
  }

  /** An incident, and then those to which its findings may have moved. */
  private List<Incident> reachable(Incident first) {
    List<Incident> found = new ArrayList<>(List.of(first));
    for (int i = 0; i < found.size(); i++) {
      for (DetachedSymptom detached : found.get(i).getDetachedList()) {
        Incident next = writer.read(detached.getIncidentId());
        if (!detached.getService().isEmpty()
            && !next.getId().isEmpty()
            && found.stream().noneMatch(one -> one.getId().equals(next.getId()))) {
          found.add(next);
        }
      }
    }
    return found;
  }

  /** The ID of the incident that has a finding now. One whose incident has expired returns. */
  private String destination(Incident own, String service, String operation) {
    // After merges, a detachment can point back.
    Set<String> visited = new HashSet<>(Set.of(own.getId()));
    Incident current = own;
    while (true) {
      Optional<Incident> next =
          Grouping.detachedTo(current, service, operation)
              .map(writer::read)
              .filter(one -> !one.getId().isEmpty() && visited.add(one.getId()));
      if (next.isEmpty()) {
        return current.getId();
      }
      current = next.get();
    }
  }

  /** The part of a report that belongs into one incident. */
  private Report share(Report report, Incident own, Incident incident) {
    Incident whole = report.content();
    String id = incident.getId();
    List<IncidentFinding> findings =
        whole.getFindingsList().stream()
            .filter(one -> destination(own, one.getService(), one.getOperation()).equals(id))
            .toList();
    List<String> services = services(whole, findings, one -> destination(own, one, "").equals(id));
    Incident.Builder next = whole.toBuilder().clearSeverity();
    boolean isOwn = id.equals(own.getId());
    if (!isOwn || !destination(own, whole.getOrigin().getName(), "").equals(id)) {
      next.setOrigin(incident.getOrigin()).setEnvironment(incident.getEnvironment());
    }
    if (!isOwn) {
      next.clearEntryRequestRatio();
    }
    withFindings(next.setSummary(incident.getSummary()), findings, worst(whole), services);
    IncidentPart part = Grouping.share(Parts.of(whole).getFirst(), findings, report.unixNanos());
    return new Report(
        next.setEndUnixNano(part.getEndUnixNano())
            .setClosedUnixNano(part.getClosedUnixNano())
            .build(),
        report.weight(),
        report.deploys().stream().filter(one -> services.contains(one.getService())).toList());
  }

  /** Opens a part again whose findings are reported as ongoing after it has closed. */
  private static GetIncidentResponse revived(GetIncidentResponse known, Report report) {
    Incident old = known.getIncident();
    long closed =
        Parts.find(old, report.part())
            .map(IncidentPart::getClosedUnixNano)
            .orElse(old.getClosedUnixNano());
    if (closed == 0
        || report.unixNanos() <= closed
        || report.content().getEndUnixNano() != 0
        || report.content().getClosedUnixNano() != 0) {
      return known;
    }
    Incident.Builder next =
        Revisions.withParts(
            old.toBuilder(),
            Parts.of(old),
            List.of(IncidentPart.newBuilder().setId(report.part()).build()));
    return old.getClosedUnixNano() == 0
        ? known.toBuilder().setIncident(next).build()
        : UserDecisions.continued(known, next, report.unixNanos());
  }

  /**
   * Prepares for the detector to continue one anomaly in another. The detached findings then arrive
   * under the other's name, if that one's incident adopts the detachments.
   */
  void absorb(String part, String intoPart, long unixNanos) throws InterruptedException {
    Incident own = writer.read(part);
    if (writer.read(intoPart).getId().isEmpty()) {
      return;
    }
    boolean isAdopted = Grouping.asReported(own).getClosedUnixNano() == 0;
    List<Incident> all = reachable(own);
    for (Incident incident : all.subList(1, all.size())) {
      if (Parts.openAnomalies(incident).contains(part)) {
        writer.edit(
            incident.getId(),
            old ->
                isAdopted ? renamed(old, part, intoPart) : Revisions.closing(old, part, unixNanos));
      }
    }
  }

  /** The new name replaces a part that already has it. The next report restores its findings. */
  private static Incident renamed(Incident old, String part, String name) {
    Incident.Builder next = old.toBuilder();
    next.getFindingsBuilderList().stream()
        .filter(one -> one.getPart().equals(part))
        .forEach(one -> one.setPart(name));
    return Revisions.withParts(
            next,
            Parts.of(old).stream().filter(one -> !one.getId().equals(part)).toList(),
            Parts.find(old, part).stream().map(one -> one.toBuilder().setId(name).build()).toList())
        .build();
  }
}
