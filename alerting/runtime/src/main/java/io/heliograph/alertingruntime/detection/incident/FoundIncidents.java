package io.heliograph.alertingruntime.detection.incident;

import io.grpc.StatusRuntimeException;
import io.heliograph.alertingruntime.detection.step.StoredSteps;
import io.heliograph.alertingruntime.incident.Incidents;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.IncidentEvent;
import io.heliograph.detection.Incident;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps what a detector finds in a tenant, and has people told. What is found again, as after a
 * restart, changes nothing that is known already. Among several servers the holder of the lease
 * writes; on the others it waits until the documents say the same. Confined to one thread.
 */
public final class FoundIncidents {

  private static final Logger log = LoggerFactory.getLogger(FoundIncidents.class);

  /** How often numbers of an open incident are brought up to date: each time is a new version. */
  private static final int REFRESH_SECONDS = 300;

  /** If no holder has written an incident while the log went on for so long, none has found it. */
  private static final int UNKEPT_SECONDS = 3_600;

  private static final long NANOS = StoredSteps.NANOS_PER_SECOND;

  private final String tenant;
  private final Incidents incidents;
  private final Telling telling;
  private final Sharing sharing;
  private final IncidentNames names;

  /** By ID: the newest that is not kept yet. */
  private final Map<String, Found> waiting = new LinkedHashMap<>();

  /** By ID: the end of the stored steps when it began to wait for another server. */
  private final Map<String, Long> waitingSince = new HashMap<>();

  /** An incident after a step. */
  private record Found(Incident incident, long unixSeconds) {}

  public FoundIncidents(String tenant, Incidents incidents, Telling telling, Sharing sharing) {
    this.sharing = sharing;
    this.names = new IncidentNames(tenant, incidents);
    this.tenant = tenant;
    this.incidents = incidents;
    this.telling = telling;
  }

  /**
   * Takes what a step has changed.
   *
   * @param endUnixSeconds when the step ended
   */
  public void found(List<Incident> changed, long endUnixSeconds) {
    changed.forEach(incident -> waiting.put(incident.id(), new Found(incident, endUnixSeconds)));
    changed.forEach(incident -> waitingSince.remove(incident.id()));
    own(changed);
  }

  /** Notes incidents as found by this server's detector. */
  public void own(List<Incident> known) {
    if (sharing.isShared()) {
      known.forEach(incident -> names.own(incident.id()));
    }
  }

  /**
   * Gives up what has waited too long for another server.
   *
   * @param endUnixSeconds of the stored steps
   */
  public void expire(long endUnixSeconds) {
    waitingSince.keySet().retainAll(waiting.keySet());
    if (!sharing.isHolder()) {
      waiting
          .keySet()
          .removeIf(id ->
              endUnixSeconds - waitingSince.computeIfAbsent(id, absent -> endUnixSeconds)
                  > UNKEPT_SECONDS);
    }
  }

  /** The ID of its document. */
  private String name(Incident incident) {
    return sharing.isShared() ? names.of(IncidentMessages.incident(incident)) : incident.id();
  }

  private boolean isKept(Found found) {
    String id = name(found.incident);
    return incidents
        .find(tenant, id)
        .filter(known -> changed(known, id, found).equals(known))
        .isPresent();
  }

  /**
   * Stores the pending incidents; any that can't be stored now stays pending.
   *
   * @param isNow whether they are about the present, so that people want to know
   * @return whether all are stored
   */
  public boolean keep(boolean isNow) throws InterruptedException {
    if (!sharing.isHolder()) {
      waiting.values().removeIf(this::isKept);
      return waiting.isEmpty();
    }
    while (!waiting.isEmpty()) {
      Map.Entry<String, Found> next = waiting.entrySet().iterator().next();
      Found found = next.getValue();
      String id = name(found.incident);
      try {
        GetIncidentResponse before =
            incidents.find(tenant, id).orElse(GetIncidentResponse.getDefaultInstance());
        GetIncidentResponse after =
            incidents.change(tenant, id, "", known -> changed(known, id, found));
        if (isNow && !after.equals(before)) {
          telling.tell(tenant, after.getIncident());
        }
      } catch (StatusRuntimeException e) {
        if (sharing.isHolder()) {
          log.warn("incidents of tenant {} are kept later: {}", tenant, e.getMessage());
        }
        return false;
      }
      waiting.remove(next.getKey());
    }
    return true;
  }

  /** Has people reminded of the incidents that were open before a restart. */
  public void resume() {
    open().forEach(incident -> telling.resume(tenant, incident));
  }

  private List<io.heliograph.api.v1.Incident> open() {
    return incidents.stream(tenant)
        .filter(incident -> !incident.hasRule() && incident.getClosedUnixNano() == 0)
        .toList();
  }

  /**
   * Ends the incidents that a detector doesn't know of, as when another version has learned anew.
   *
   * @param known the detector's open incidents
   */
  public void endOthers(List<Incident> known, long unixSeconds) throws InterruptedException {
    Set<String> ids = known.stream().map(this::name).collect(Collectors.toSet());
    Instant at = Instant.ofEpochSecond(unixSeconds);
    for (io.heliograph.api.v1.Incident incident : open()) {
      if (!ids.contains(incident.getId())) {
        GetIncidentResponse ended =
            incidents.change(tenant, incident.getId(), "", old -> ended(old, at));
        telling.tell(tenant, ended.getIncident());
      }
    }
  }

  private static GetIncidentResponse ended(GetIncidentResponse old, Instant at) {
    io.heliograph.api.v1.Incident closed =
        old.getIncident().toBuilder().setClosedUnixNano(at.getEpochSecond() * NANOS).build();
    return with(old, closed, at, "over: no longer unusual");
  }

  private static GetIncidentResponse changed(GetIncidentResponse known, String id, Found found) {
    io.heliograph.api.v1.Incident old = known.getIncident();
    io.heliograph.api.v1.Incident.Builder merged =
        IncidentMessages.incident(found.incident).toBuilder().setId(id);
    if (old.hasLabel()) {
      merged.setLabel(old.getLabel());
    }
    io.heliograph.api.v1.Incident incident = merged.build();
    Instant at = Instant.ofEpochSecond(found.unixSeconds);
    if (old.getId().isEmpty()) {
      GetIncidentResponse made = with(known, incident, at, "noticed: " + incident.getSummary());
      return incident.getClosedUnixNano() == 0 ? made : with(made, incident, at, "over");
    }
    if (old.getClosedUnixNano() != 0) {
      return known;
    }
    if (incident.getClosedUnixNano() != 0) {
      return with(known, incident, at, "over");
    }
    if (lastUnixNanos(known) >= found.unixSeconds * NANOS) {
      return known;
    }
    Set<String> services = new TreeSet<>(Incidents.services(incident));
    services.removeAll(Incidents.services(old));
    if (!services.isEmpty()) {
      return with(known, incident, at, "also affected: " + String.join(", ", services));
    }
    long age = found.unixSeconds - lastUnixNanos(known) / NANOS;
    return age < REFRESH_SECONDS ? known : with(known, incident, at, incident.getSummary());
  }

  private static GetIncidentResponse with(
      GetIncidentResponse known, io.heliograph.api.v1.Incident incident, Instant at, String text) {
    return Incidents.with(known, incident, at, text, "");
  }

  /** When the server has changed it last, by the time of its steps. */
  private static long lastUnixNanos(GetIncidentResponse known) {
    return known.getEventsList().stream()
        .filter(event -> event.getPrincipal().isEmpty())
        .mapToLong(IncidentEvent::getTimeUnixNano)
        .max()
        .orElse(0);
  }
}
