package io.heliograph.alertingruntime.detection.incident;

import io.heliograph.alertingruntime.incident.Incidents;
import io.heliograph.api.v1.Incident;
import io.heliograph.query.detection.IncidentStates;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.SequencedSet;

/**
 * Maps this server's incidents to document IDs in a cluster. Detectors that started training at
 * different times may detect the same incident a step apart, under different IDs. Incidents are the
 * same if they share a service and overlap in time. Confined to one thread.
 */
final class IncidentNames {

  /** The maximum number of remembered IDs; far more than the incidents open at one time. */
  private static final int LOCAL_IDS_MAX = 10_000;

  private final String tenant;
  private final Incidents incidents;

  /** The IDs that this detector has assigned, oldest first. Each is a distinct incident. */
  private final SequencedSet<String> localIds = new LinkedHashSet<>();

  IncidentNames(String tenant, Incidents incidents) {
    this.tenant = tenant;
    this.incidents = incidents;
  }

  /** Records an ID that this detector has assigned. */
  void markLocal(String id) {
    localIds.addLast(id);
    if (localIds.size() > LOCAL_IDS_MAX) {
      localIds.removeFirst();
    }
  }

  /** The ID of the incident's document, or the ID that a new document would get. */
  String of(Incident found) {
    if (incidents.find(tenant, found.getId()).isPresent()) {
      return found.getId();
    }
    return incidents.stream(tenant)
        .filter(stored ->
            IncidentStates.isOfDetector(stored)
                && !localIds.contains(stored.getId())
                && isSame(stored, found))
        .max(Comparator.comparingLong(Incident::getOpenedUnixNano).thenComparing(Incident::getId))
        .orElse(found)
        .getId();
  }

  private static boolean isSame(Incident one, Incident other) {
    return one.getOpenedUnixNano() < end(other)
        && !endsBefore(one, other)
        && !endsBefore(other, one)
        && other.getOpenedUnixNano() < end(one)
        && !Collections.disjoint(Incidents.services(one), Incidents.services(other));
  }

  /**
   * A service can be in the incident of a new fault while that of the previous one is still open.
   */
  private static boolean endsBefore(Incident one, Incident other) {
    return one.getEndUnixNano() != 0 && one.getEndUnixNano() <= other.getStartUnixNano();
  }

  private static long end(Incident incident) {
    return incident.getClosedUnixNano() == 0 ? Long.MAX_VALUE : incident.getClosedUnixNano();
  }
}
