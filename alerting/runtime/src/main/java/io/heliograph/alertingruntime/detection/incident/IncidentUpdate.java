package io.heliograph.alertingruntime.detection.incident;

import io.heliograph.alerting.message.NotifiedAlert;
import io.heliograph.alertingruntime.detection.step.StoredSteps;
import io.heliograph.alertingruntime.detection.step.VersionChange;
import io.heliograph.alertingruntime.incident.IncidentOrigins;
import io.heliograph.alertingruntime.incident.Incidents;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentEvent;
import io.heliograph.api.v1.IncidentFinding;
import io.heliograph.storage.rollup.SliceDeletion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;

/**
 * The state of a detected incident after a step. Its differences from the stored document become
 * events in the incident's history, so applying an update twice changes nothing. Immutable.
 *
 * @param unixSeconds when the step ended
 * @param versions the recent version changes of the incident's services
 */
record IncidentUpdate(Incident found, long unixSeconds, List<VersionChange> versions) {

  private static final long NANOS = StoredSteps.NANOS_PER_SECOND;

  /** The history includes deploys from up to an hour before the incident. */
  private static final long DEPLOY_LEAD_NANOS = 3_600 * NANOS;

  /** A large document is written at every step only for this long. */
  private static final long EARLY_NANOS = 60 * NANOS;

  private static final long GROWTH_INTERVAL_NANOS = 30 * NANOS;
  private static final long FIGURES_INTERVAL_NANOS = 120 * NANOS;

  /**
   * With more services, their events would push the users' and the first ones out of the history.
   */
  private static final int SERVICES_WITH_EVENTS_MAX = 20;

  /**
   * Whether a later update can replace this one. Some finding of a wide incident changes at every
   * step, and each write of 550 services takes 200 kB in the log.
   */
  boolean canWait(Incident stored) {
    boolean isMinor =
        found.getClosedUnixNano() == 0
            && found.getEndUnixNano() == stored.getEndUnixNano()
            && (found.getOrigin().equals(stored.getOrigin()) || hasDeletedOrigin(stored))
            && (found.getSeverity().equals(stored.getSeverity())
                || NotifiedAlert.isCritical(stored.getSeverity()));
    if (!isMinor
        || stored.getFindingsCount() <= StoredFindings.DETAILED_MAX
        || unixNanos() - stored.getOpenedUnixNano() <= EARLY_NANOS) {
      return false;
    }
    boolean hasGrown =
        !new HashSet<>(stored.getServicesList()).containsAll(found.getServicesList());
    return unixNanos() - stored.getUpdatedUnixNano()
        < (hasGrown ? GROWTH_INTERVAL_NANOS : FIGURES_INTERVAL_NANOS);
  }

  /**
   * The detector still has the name that a deletion has masked, which is no change of the origin.
   */
  private boolean hasDeletedOrigin(Incident stored) {
    return stored.getOrigin().getKind() == found.getOrigin().getKind()
        && stored.getOrigin().getName().contains(SliceDeletion.MASK);
  }

  /** Returns the updated document; unchanged if it is closed or already has a later state. */
  GetIncidentResponse applyTo(GetIncidentResponse known, String id) {
    Incident old = known.getIncident();
    boolean isStale = found.getClosedUnixNano() == 0 && old.getUpdatedUnixNano() >= unixNanos();
    if (old.getClosedUnixNano() != 0 || isStale) {
      return known;
    }
    Incident incident = merged(old, id);
    boolean isWide = incident.getServicesCount() > SERVICES_WITH_EVENTS_MAX;
    List<IncidentEvent> events = new ArrayList<>(deploys(isWide));
    if (old.getId().isEmpty()) {
      events.add(event(unixNanos(), "detected: " + worstSymptom(incident)));
    } else {
      events.addAll(isWide ? growth(old, incident) : newSymptoms(old));
      events.addAll(escalations(old, incident));
    }
    events.addAll(isWide ? recovery(old) : recoveries(old));
    if (incident.getClosedUnixNano() != 0) {
      long lasted = incident.getEndUnixNano() - incident.getStartUnixNano();
      events.add(event(unixNanos(), "resolved, lasted " + FindingFormatter.duration(lasted)));
    }
    events.removeAll(known.getEventsList());
    return Incidents.with(known, incident, events);
  }

  private static String worstSymptom(Incident incident) {
    return incident.getFindingsCount() == 0
        ? incident.getSummary()
        : FindingFormatter.withoutTimes(incident.getFindings(incident.getWorstFinding()));
  }

  private long unixNanos() {
    return unixSeconds * NANOS;
  }

  private Incident merged(Incident old, String id) {
    Incident.Builder merged = found.toBuilder().setId(id).setUpdatedUnixNano(unixNanos());
    if (old.hasLabel()) {
      merged.setLabel(old.getLabel());
    }
    if (old.hasAcknowledgement()) {
      merged.setAcknowledgement(old.getAcknowledgement());
    }
    if (old.hasRootCause()) {
      merged.setRootCause(old.getRootCause());
    }
    if (old.hasRootCauseLabel()) {
      merged.setRootCauseLabel(old.getRootCauseLabel());
    }
    merged.clearServices().addAllServices(IncidentOrigins.notifiedServices(found, old));
    merged.clearMergedIds().addAllMergedIds(old.getMergedIdsList());
    if (!NotifiedAlert.isCritical(found.getSeverity())) {
      merged.setSeverity(IncidentMessages.severity(old));
    }
    return merged.setSeverity(IncidentMessages.severity(merged)).build();
  }

  private List<IncidentEvent> deploys(boolean isWide) {
    return versions.stream()
        .filter(change -> !isWide || change.service().equals(found.getOrigin().getName()))
        .filter(
            change -> change.unixSeconds() * NANOS >= found.getStartUnixNano() - DEPLOY_LEAD_NANOS)
        .map(change -> event(change.unixSeconds() * NANOS, text(change)))
        .toList();
  }

  private static String text(VersionChange change) {
    return (change.isRollback() ? "%s rolled back to %s" : "%s %s deployed")
        .formatted(change.service(), change.version());
  }

  /** One event each time that the number of services passes a power of two. */
  private List<IncidentEvent> growth(Incident old, Incident incident) {
    int count = incident.getServicesCount();
    return Integer.highestOneBit(count) > old.getServicesCount()
        ? List.of(event(unixNanos(), "spread to " + count + " services"))
        : List.of();
  }

  private List<IncidentEvent> recovery(Incident old) {
    long end = found.getEndUnixNano();
    if ((end == 0) == (old.getEndUnixNano() == 0)) {
      return List.of();
    }
    return List.of(
        end == 0 ? event(unixNanos(), "anomalous again") : event(end, "all services recovered"));
  }

  /** New services, and new signals of known services. */
  private List<IncidentEvent> newSymptoms(Incident old) {
    Set<String> services = new HashSet<>(Incidents.services(old));
    Set<List<Object>> symptoms = new HashSet<>();
    old.getFindingsList().forEach(finding -> symptoms.add(symptom(finding)));
    List<IncidentEvent> events = new ArrayList<>();
    for (IncidentFinding finding : found.getFindingsList()) {
      if (symptoms.add(symptom(finding))) {
        String kind = services.add(finding.getService()) ? "also affected: " : "new symptom: ";
        events.add(event(unixNanos(), kind + FindingFormatter.withoutTimes(finding)));
      }
    }
    return events;
  }

  private List<IncidentEvent> escalations(Incident old, Incident incident) {
    List<IncidentEvent> events = new ArrayList<>();
    String origin = IncidentOrigins.subject(IncidentOrigins.decided(incident).getOrigin());
    if (old.hasOrigin()
        && !hasDeletedOrigin(old)
        && !origin.isEmpty()
        && !origin.equals(IncidentOrigins.subject(IncidentOrigins.decided(old).getOrigin()))) {
      events.add(event(unixNanos(), "the symptoms now point to " + origin));
    }
    if (!incident.getSeverity().equals(IncidentMessages.severity(old))) {
      events.add(event(unixNanos(), "severity raised to " + incident.getSeverity()));
    }
    return events;
  }

  private static List<Object> symptom(IncidentFinding finding) {
    return List.of(finding.getService(), finding.getSignal());
  }

  private List<IncidentEvent> recoveries(Incident old) {
    List<IncidentEvent> events = new ArrayList<>();
    for (String service : Incidents.services(found)) {
      long before = endUnixNanos(old, service);
      long end = endUnixNanos(found, service);
      if (before == 0 && end != 0) {
        events.add(event(end, FindingFormatter.service(service) + " recovered"));
      } else if (before != 0 && end == 0) {
        events.add(event(unixNanos(), FindingFormatter.service(service) + " is anomalous again"));
      }
    }
    return events;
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

  private static IncidentEvent event(long unixNanos, String text) {
    return IncidentEvent.newBuilder().setTimeUnixNano(unixNanos).setText(text).build();
  }
}
