package io.heliograph.incidents.tracking;

import static io.heliograph.api.v1.IncidentEvent.Kind.KIND_CLOSED;
import static io.heliograph.api.v1.IncidentEvent.Kind.KIND_DEPLOY;
import static io.heliograph.api.v1.IncidentEvent.Kind.KIND_RECOVERY;
import static io.heliograph.api.v1.IncidentEvent.Kind.KIND_RESOLVED;
import static io.heliograph.api.v1.IncidentEvent.Kind.KIND_SYMPTOM;
import static io.heliograph.api.v1.IncidentEvent.Kind.KIND_VERDICT;

import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentEvent;
import io.heliograph.api.v1.IncidentFinding;
import io.heliograph.incidents.cause.IncidentOrigins;
import io.heliograph.incidents.store.Incidents;
import io.heliograph.incidents.text.FindingFormatter;
import io.heliograph.incidents.text.IncidentMessages;
import io.heliograph.query.detection.IncidentStates;
import io.heliograph.storage.rollup.SliceDeletion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;

/** Describes the differences between two versions of an incident as events of its history. */
record History(Incident old, Incident next, Report report) {
  /** The history includes deploys from up to an hour before the incident. */
  private static final long DEPLOY_LEAD_NANOS = Duration.ofHours(1).toNanos();

  /**
   * With more services, their events would push the users' and the first ones out of the history.
   */
  private static final int SERVICES_WITH_EVENTS_MAX = 20;

  List<IncidentEvent> events() {
    boolean isWide = next.getServicesCount() > SERVICES_WITH_EVENTS_MAX;
    List<IncidentEvent> events = new ArrayList<>(deploys(isWide));
    if (old.getId().isEmpty()) {
      events.add(event(KIND_SYMPTOM, "detected: " + worstSymptom()));
    } else {
      events.addAll(isWide ? growth() : newSymptoms());
      events.addAll(escalations());
    }
    events.addAll(isWide ? recovery() : recoveries());
    if (next.getClosedUnixNano() != 0) {
      long lasted =
          Math.min(IncidentStates.end(next), next.getClosedUnixNano()) - next.getStartUnixNano();
      events.add(event(KIND_RESOLVED, "resolved, lasted " + FindingFormatter.duration(lasted)));
    }
    return events;
  }

  private String worstSymptom() {
    return next.getFindingsCount() == 0
        ? next.getSummary()
        : FindingFormatter.withoutTimes(next.getFindings(next.getWorstFinding()));
  }

  private List<IncidentEvent> deploys(boolean isWide) {
    return report.deploys().stream()
        .filter(one -> !isWide || one.getService().equals(next.getOrigin().getName()))
        .filter(one -> one.getTimeUnixNano() >= next.getStartUnixNano() - DEPLOY_LEAD_NANOS)
        .map(one ->
            event(
                one.getTimeUnixNano(),
                KIND_DEPLOY,
                (one.getRollback() ? "%s rolled back to %s" : "%s %s deployed")
                    .formatted(one.getService(), one.getVersion())))
        .toList();
  }

  /** One event each time that the number of services passes a power of two. */
  private List<IncidentEvent> growth() {
    int count = next.getServicesCount();
    return Integer.highestOneBit(count) > old.getServicesCount()
        ? List.of(event(KIND_SYMPTOM, "spread to " + count + " services"))
        : List.of();
  }

  private List<IncidentEvent> recovery() {
    long end = next.getEndUnixNano();
    if ((end == 0) == (old.getEndUnixNano() == 0)) {
      return List.of();
    }
    return List.of(
        end == 0
            ? event(KIND_SYMPTOM, "anomalous again")
            : event(end, KIND_RECOVERY, "all services recovered"));
  }

  /** New services, and new signals and jobs of known services. */
  private List<IncidentEvent> newSymptoms() {
    Set<String> services = new HashSet<>(Incidents.services(old));
    Set<List<Object>> symptoms = new HashSet<>();
    old.getFindingsList().forEach(finding -> symptoms.add(symptom(old, finding)));
    List<IncidentEvent> events = new ArrayList<>();
    for (IncidentFinding finding : next.getFindingsList()) {
      if (symptoms.add(symptom(next, finding))) {
        String prefix = services.add(finding.getService()) ? "also affected: " : "new symptom: ";
        events.add(event(KIND_SYMPTOM, prefix + FindingFormatter.withoutTimes(finding)));
      }
    }
    return events;
  }

  private static List<Object> symptom(Incident incident, IncidentFinding finding) {
    return List.of(
        finding.getService(), finding.getSignal(), Impacts.work(Symptom.of(incident, finding)));
  }

  private List<IncidentEvent> escalations() {
    List<IncidentEvent> events = new ArrayList<>();
    String origin = IncidentOrigins.subject(IncidentOrigins.decided(next).getOrigin());
    // The detector still has a name that a deletion has masked, which is no change.
    if (old.hasOrigin()
        && !old.getOrigin().getName().contains(SliceDeletion.MASK)
        && !origin.isEmpty()
        && !origin.equals(IncidentOrigins.subject(IncidentOrigins.decided(old).getOrigin()))) {
      events.add(event(KIND_VERDICT, "the symptoms now point to " + origin));
    }
    if (!next.getSeverity().equals(IncidentMessages.severity(old))) {
      events.add(event(KIND_SYMPTOM, "severity raised to " + next.getSeverity()));
    }
    return events;
  }

  private List<IncidentEvent> recoveries() {
    List<IncidentEvent> events = new ArrayList<>();
    for (String service : Incidents.services(next)) {
      long before = endUnixNanos(old, service);
      long end = endUnixNanos(next, service);
      if (before == 0 && end != 0) {
        events.add(event(end, KIND_RECOVERY, FindingFormatter.service(service) + " recovered"));
      } else if (before != 0 && end == 0) {
        events.add(event(KIND_SYMPTOM, FindingFormatter.service(service) + " is anomalous again"));
      }
    }
    return events;
  }

  private IncidentEvent event(IncidentEvent.Kind kind, String text) {
    return event(report.unixNanos(), kind, text);
  }

  /** When the last anomaly of a service ended; 0 if one lasts, or if it has none. */
  private static long endUnixNanos(Incident incident, String service) {
    LongSummaryStatistics ends =
        incident.getFindingsList().stream()
            .filter(finding -> finding.getService().equals(service))
            .mapToLong(IncidentFinding::getEndUnixNano)
            .summaryStatistics();
    return ends.getCount() == 0 || ends.getMin() == 0 ? 0 : ends.getMax();
  }

  static boolean isResolutionBySources(IncidentEvent event) {
    return event.getKind() == KIND_RESOLVED || event.getKind() == KIND_CLOSED;
  }

  static IncidentEvent event(long unixNanos, IncidentEvent.Kind kind, String text) {
    return IncidentEvent.newBuilder()
        .setTimeUnixNano(unixNanos)
        .setKind(kind)
        .setText(text)
        .build();
  }
}
