package io.heliograph.alertingruntime.detection.incident;

import io.heliograph.alertingruntime.incident.Incidents;
import io.heliograph.api.v1.Incident;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.SequencedSet;

/**
 * Under which ID what this server's detector finds is kept among several servers. Detectors that
 * began to learn at different times may notice the same a step apart, and so under another ID: it
 * is the same incident if it is of the same service at the same time. Confined to one thread.
 */
final class IncidentNames {

  /** Far more than are open at a time. */
  private static final int OWN_MAX = 10_000;

  private final String tenant;
  private final Incidents incidents;

  /** IDs that this detector has given, the oldest first: it means other incidents by each. */
  private final SequencedSet<String> own = new LinkedHashSet<>();

  IncidentNames(String tenant, Incidents incidents) {
    this.tenant = tenant;
    this.incidents = incidents;
  }

  /** Notes an ID of this detector. */
  void own(String id) {
    own.addLast(id);
    if (own.size() > OWN_MAX) {
      own.removeFirst();
    }
  }

  /** The ID of its document, or the one that it would get. */
  String of(Incident found) {
    if (incidents.find(tenant, found.getId()).isPresent()) {
      return found.getId();
    }
    return incidents.stream(tenant)
        .filter(kept -> !kept.hasRule() && !own.contains(kept.getId()) && isSame(kept, found))
        .max(Comparator.comparingLong(Incident::getOpenedUnixNano).thenComparing(Incident::getId))
        .orElse(found)
        .getId();
  }

  private static boolean isSame(Incident one, Incident other) {
    return one.getOpenedUnixNano() < end(other)
        && other.getOpenedUnixNano() < end(one)
        && !Collections.disjoint(Incidents.services(one), Incidents.services(other));
  }

  private static long end(Incident incident) {
    return incident.getClosedUnixNano() == 0 ? Long.MAX_VALUE : incident.getClosedUnixNano();
  }
}
