package io.heliograph.alertingruntime.detection.incident;

import io.grpc.StatusRuntimeException;
import io.heliograph.alertingruntime.detection.step.ServiceVersions;
import io.heliograph.alertingruntime.detection.step.StoredSteps;
import io.heliograph.alertingruntime.detection.step.VersionChange;
import io.heliograph.alertingruntime.incident.Incidents;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.IncidentFinding;
import io.heliograph.detection.Incident;
import io.heliograph.detection.ServiceAlert;
import io.heliograph.query.detection.IncidentStates;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the incidents that a tenant's detector finds, and triggers notifications.
 *
 * <p>The same incident is found more than once: by each server of a cluster, and again when a
 * restarted server replays its steps. It must be stored and notified once, even if the leader fails
 * at that moment. So each server queues its {@link IncidentUpdate}s, which change nothing when they
 * are applied again. The leader writes its queue, and notifies if a document has changed. Any other
 * server keeps an update until the document already contains it.
 *
 * <p>Example: servers A and B both open an incident at 12:00:20. A leads, so it writes the document
 * and notifies, and B drops its update when it sees that document. If A crashes before it writes, B
 * still has the update, and writes it on becoming the leader. If A's detector never finds the
 * incident, B drops it after an hour.
 *
 * <p>Confined to one thread.
 */
public final class IncidentWriter {

  private static final Logger log = LoggerFactory.getLogger(IncidentWriter.class);

  /** How often an open incident's figures are updated. Each update is a new document version. */
  private static final int REFRESH_SECONDS = 30;

  /** If no leader has written an incident after this much log time, no leader has detected it. */
  private static final int PENDING_SECONDS_MAX = 3_600;

  private static final long NANOS = StoredSteps.NANOS_PER_SECOND;

  private final String tenant;
  private final Incidents incidents;
  private final IncidentNotifier notifier;
  private final ClusterRole clusterRole;
  private final IncidentNames names;

  /** By ID: the changes that are not yet stored, oldest first. */
  private final Map<String, List<IncidentUpdate>> waiting = new LinkedHashMap<>();

  /** By ID: the end of the stored steps when the incident began to wait for the leader. */
  private final Map<String, Long> waitingSince = new HashMap<>();

  public IncidentWriter(
      String tenant, Incidents incidents, IncidentNotifier notifier, ClusterRole clusterRole) {
    this.clusterRole = clusterRole;
    this.names = new IncidentNames(tenant, incidents);
    this.tenant = tenant;
    this.incidents = incidents;
    this.notifier = notifier;
  }

  /**
   * Queues the incidents that a step has changed.
   *
   * @param endUnixSeconds when the step ended
   */
  public void enqueue(
      List<Incident> changed, long endUnixSeconds, ServiceVersions versions, WorkFindings work) {
    for (Incident incident : changed) {
      Optional<Incident> shown = work.of(incident);
      // A stored incident must still close, also if another leader has given it its ID.
      if (waiting.containsKey(incident.id())
          || incidents.find(tenant, name(incident)).isPresent()
          || shown.filter(one -> !isReported(one)).isPresent()) {
        waiting
            .computeIfAbsent(incident.id(), _ -> new ArrayList<>())
            .add(update(shown.orElse(incident), endUnixSeconds, versions));
      }
    }
    changed.forEach(incident -> waitingSince.remove(incident.id()));
    markLocal(changed);
  }

  /** Whether the incidents of lasting states have already notified of all its findings. */
  private boolean isReported(Incident incident) {
    List<IncidentFinding> findings = IncidentMessages.incident(incident).getFindingsList();
    return !findings.isEmpty()
        && findings.stream()
            .allMatch(finding ->
                incidents.stream(tenant).anyMatch(one -> StateCoverage.covers(one, finding)));
  }

  private static IncidentUpdate update(
      Incident incident, long endUnixSeconds, ServiceVersions versions) {
    List<VersionChange> changes =
        incident.alerts().stream()
            .map(ServiceAlert::service)
            .distinct()
            .flatMap(service -> versions.changes(service).stream())
            .toList();
    return new IncidentUpdate(IncidentMessages.incident(incident), endUnixSeconds, changes);
  }

  /**
   * On the leader, queues the current values of open incidents whose documents are due for them.
   *
   * @param endUnixSeconds when the last scored step ended
   */
  public void refresh(
      List<Incident> open, long endUnixSeconds, ServiceVersions versions, WorkFindings work) {
    if (clusterRole.isLeader()) {
      List<Incident> due = open.stream().filter(one -> isDue(one, endUnixSeconds)).toList();
      enqueue(due, endUnixSeconds, versions, work);
    }
  }

  private boolean isDue(Incident incident, long unixSeconds) {
    return !waiting.containsKey(incident.id())
        && incidents
            .find(tenant, name(incident))
            .map(known -> known.getIncident().getUpdatedUnixNano() / NANOS)
            .filter(updated -> unixSeconds - updated >= REFRESH_SECONDS)
            .isPresent();
  }

  /** Records that this server's detector found these incidents. */
  public void markLocal(List<Incident> known) {
    if (clusterRole.isShared()) {
      known.forEach(incident -> names.markLocal(incident.id()));
    }
  }

  /**
   * Drops incidents that have waited too long for the leader.
   *
   * @param endUnixSeconds the end of the stored steps
   */
  public void expire(long endUnixSeconds) {
    waitingSince.keySet().retainAll(waiting.keySet());
    if (!clusterRole.isLeader()) {
      waiting
          .keySet()
          .removeIf(id ->
              endUnixSeconds - waitingSince.computeIfAbsent(id, absent -> endUnixSeconds)
                  > PENDING_SECONDS_MAX);
    }
  }

  /** The ID of the incident's document. */
  private String name(Incident incident) {
    return name(IncidentMessages.incident(incident));
  }

  private String name(io.heliograph.api.v1.Incident incident) {
    return clusterRole.isShared() ? names.of(incident) : incident.getId();
  }

  private boolean isStored(List<IncidentUpdate> updates) {
    String id = name(updates.getLast().found());
    return incidents
        .find(tenant, id)
        .filter(known -> changed(known, id, updates).equals(known))
        .isPresent();
  }

  /**
   * Stores the pending incidents; any that can't be stored now stays pending.
   *
   * @param isRecent whether the incidents are recent enough to notify of
   * @return whether all are stored
   */
  public boolean flush(boolean isRecent) throws InterruptedException {
    if (!clusterRole.isLeader()) {
      waiting.values().removeIf(this::isStored);
      return waiting.isEmpty();
    }
    while (!waiting.isEmpty()) {
      Map.Entry<String, List<IncidentUpdate>> next = waiting.entrySet().iterator().next();
      List<IncidentUpdate> updates = next.getValue();
      String id = name(updates.getLast().found());
      try {
        GetIncidentResponse before =
            incidents.find(tenant, id).orElse(GetIncidentResponse.getDefaultInstance());
        GetIncidentResponse after =
            incidents.change(tenant, id, "", known -> changed(known, id, updates));
        if (isRecent && !after.equals(before)) {
          notifier.sendNotification(tenant, after.getIncident());
        }
      } catch (StatusRuntimeException e) {
        if (clusterRole.isLeader()) {
          log.warn("storing incidents of tenant {} failed; will retry: {}", tenant, e.getMessage());
        }
        return false;
      }
      waiting.remove(next.getKey());
    }
    return true;
  }

  /** Resumes notifications for the incidents that were open before a restart. */
  public void resume() {
    incidents.stream(tenant)
        .filter(incident -> !incident.hasRule() && incident.getClosedUnixNano() == 0)
        .forEach(incident -> notifier.resume(tenant, incident));
  }

  private List<io.heliograph.api.v1.Incident> open() {
    return incidents.stream(tenant)
        .filter(
            incident -> IncidentStates.isOfDetector(incident) && incident.getClosedUnixNano() == 0)
        .toList();
  }

  /**
   * Closes open incidents that the detector doesn't have, as after an upgrade that retrained it.
   *
   * @param known the detector's open incidents
   */
  public void closeUnknown(List<Incident> known, long unixSeconds) throws InterruptedException {
    Set<String> ids = known.stream().map(this::name).collect(Collectors.toSet());
    Instant at = Instant.ofEpochSecond(unixSeconds);
    for (io.heliograph.api.v1.Incident incident : open()) {
      if (!ids.contains(incident.getId())) {
        GetIncidentResponse ended =
            incidents.change(tenant, incident.getId(), "", old -> ended(old, at));
        notifier.sendNotification(tenant, ended.getIncident());
      }
    }
  }

  private static GetIncidentResponse ended(GetIncidentResponse old, Instant at) {
    io.heliograph.api.v1.Incident closed =
        old.getIncident().toBuilder().setClosedUnixNano(at.getEpochSecond() * NANOS).build();
    return Incidents.with(old, closed, at, "resolved: no longer anomalous", "");
  }

  private static GetIncidentResponse changed(
      GetIncidentResponse known, String id, List<IncidentUpdate> updates) {
    GetIncidentResponse changed = known;
    for (IncidentUpdate update : updates) {
      changed = update.applyTo(changed, id);
    }
    return changed;
  }
}
