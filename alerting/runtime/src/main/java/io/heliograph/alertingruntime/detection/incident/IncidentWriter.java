package io.heliograph.alertingruntime.detection.incident;

import io.grpc.StatusRuntimeException;
import io.heliograph.alertingruntime.detection.step.ServiceVersions;
import io.heliograph.alertingruntime.detection.step.StoredSteps;
import io.heliograph.alertingruntime.detection.step.VersionChange;
import io.heliograph.alertingruntime.incident.IncidentMerges;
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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
  private final IncidentMerges merges;

  /** The latest state of each incident that this detector has open, by its ID. */
  private final Map<String, Incident> locallyOpen = new HashMap<>();

  /** The merges that are not yet stored, oldest first. */
  private final List<Merge> waitingMerges = new ArrayList<>();

  /**
   * The changed documents. Their notifications wait for the merges, which prevent a second page.
   */
  private final Set<String> written = new LinkedHashSet<>();

  private record Merge(Incident merged, Incident survivor) {}

  /** By ID: the changes that are not yet stored, oldest first. */
  private final Map<String, List<IncidentUpdate>> waiting = new LinkedHashMap<>();

  /** By ID: the end of the stored steps when the incident began to wait for the leader. */
  private final Map<String, Long> waitingSince = new HashMap<>();

  public IncidentWriter(
      String tenant, Incidents incidents, IncidentNotifier notifier, ClusterRole clusterRole) {
    this.clusterRole = clusterRole;
    this.names = new IncidentNames(tenant, incidents);
    this.tenant = tenant;
    this.merges = new IncidentMerges(incidents);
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
    markLocal(changed);
    for (Incident incident : changed) {
      Incident survivor = locallyOpen.get(incident.mergedInto());
      if (survivor == null) {
        enqueue(incident, endUnixSeconds, versions, work);
        continue;
      }
      // An incident that merges before it is stored needs no document.
      waiting.remove(incident.id());
      waitingMerges.add(new Merge(incident, survivor));
      if (!waiting.containsKey(survivor.id()) && find(incident).isPresent()) {
        add(update(work.of(survivor).orElse(survivor), endUnixSeconds, versions));
      }
    }
    changed.stream().filter(one -> !one.isOpen()).forEach(one -> locallyOpen.remove(one.id()));
    changed.forEach(incident -> waitingSince.remove(incident.id()));
  }

  private void enqueue(
      Incident incident, long endUnixSeconds, ServiceVersions versions, WorkFindings work) {
    Optional<Incident> shown = work.of(incident);
    Optional<io.heliograph.api.v1.Incident> stored = find(incident);
    boolean isWaiting = waiting.containsKey(incident.id());
    // A stored incident must still close, also if another leader has given it its ID.
    if (isWaiting || stored.isPresent() || shown.filter(one -> !isReported(one)).isPresent()) {
      IncidentUpdate update = update(shown.orElse(incident), endUnixSeconds, versions);
      if (isWaiting || stored.filter(update::canWait).isEmpty()) {
        add(update);
      }
    }
  }

  private void add(IncidentUpdate update) {
    waiting.computeIfAbsent(update.found().getId(), _ -> new ArrayList<>()).add(update);
  }

  private Optional<io.heliograph.api.v1.Incident> find(Incident incident) {
    return incidents.find(tenant, name(incident)).map(GetIncidentResponse::getIncident);
  }

  /** Whether the incidents of lasting states have already notified of all its findings. */
  private boolean isReported(Incident incident) {
    List<IncidentFinding> findings = IncidentMessages.incident(incident).getFindingsList();
    return !findings.isEmpty()
        && findings.stream()
            .allMatch(finding ->
                incidents.stream(tenant)
                    .anyMatch(
                        one -> StateSymptom.reports(one, finding, incident.cause().environment())));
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
        && find(incident)
            .map(known -> known.getUpdatedUnixNano() / NANOS)
            .filter(updated -> unixSeconds - updated >= REFRESH_SECONDS)
            .isPresent();
  }

  /** Records that this server's detector found these incidents. */
  public void markLocal(List<Incident> known) {
    known.forEach(incident -> locallyOpen.put(incident.id(), incident));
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
      waitingMerges.removeIf(one ->
          !waiting.containsKey(one.survivor.id())
              && endUnixSeconds - one.merged.closedUnixSeconds() > PENDING_SECONDS_MAX);
    }
  }

  /** The ID of the incident's document. */
  private String name(Incident incident) {
    return clusterRole.isShared() ? name(IncidentMessages.incident(incident)) : incident.id();
  }

  /**
   * Another leader's detector may have merged A into B, and this one B into A. The document B then
   * follows this detector's A.
   */
  private String name(io.heliograph.api.v1.Incident incident) {
    if (!clusterRole.isShared()) {
      return incident.getId();
    }
    String own = names.of(incident);
    String survivor = merges.survivor(tenant, own);
    return survivor.equals(own) || openIn(survivor).findAny().isPresent() ? own : survivor;
  }

  /** This detector's open incidents that have a document, whose ID can be from another detector. */
  private Stream<Incident> openIn(String documentId) {
    return locallyOpen.values().stream()
        .filter(one -> names.of(IncidentMessages.incident(one)).equals(documentId));
  }

  /**
   * Whether only a part of a merged incident has closed. If another leader has merged A into B, and
   * this detector has other IDs for both, then both have the document B. The last to close resolves
   * it.
   */
  private boolean closesOnlyPart(
      io.heliograph.api.v1.Incident found, io.heliograph.api.v1.Incident stored) {
    long end = found.getEndUnixNano() == 0 ? found.getClosedUnixNano() : found.getEndUnixNano();
    return clusterRole.isShared()
        && found.getClosedUnixNano() != 0
        && stored.getMergedIdsCount() > 0
        && openIn(stored.getId()).anyMatch(one -> one.openedUnixSeconds() * NANOS < end);
  }

  /** Whether the documents need no write for a merge. */
  private boolean isStored(Merge merge) {
    return !waiting.containsKey(merge.survivor.id())
        && find(merge.merged)
            .filter(
                one -> one.getClosedUnixNano() == 0 && !one.getId().equals(name(merge.survivor)))
            .isEmpty();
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
      waitingMerges.removeIf(this::isStored);
      return waiting.isEmpty() && waitingMerges.isEmpty();
    }
    try {
      // A survivor that had the services of a merged incident before its ID would page their teams
      // again.
      writeMerges();
      writeUpdates();
      // Some survivors have only now got a document.
      writeMerges();
      waitingMerges.clear();
    } catch (StatusRuntimeException e) {
      if (clusterRole.isLeader()) {
        log.warn("storing incidents of tenant {} failed; will retry: {}", tenant, e.getMessage());
      }
      if (waitingMerges.isEmpty()) {
        notifyWritten(isRecent);
      }
      return false;
    }
    notifyWritten(isRecent);
    return true;
  }

  private void writeUpdates() throws InterruptedException {
    for (List<IncidentUpdate> updates : List.copyOf(waiting.values())) {
      String id = name(updates.getLast().found());
      Optional<GetIncidentResponse> before = incidents.find(tenant, id);
      if (before.filter(known -> !known.getIncident().hasOrigin()).isPresent()) {
        // A replica of 064b7a6 wrote this version, and dropped the merged IDs along with the
        // origin.
        finishMerges();
      }
      if (!before.equals(
          Optional.of(incidents.change(tenant, id, "", known -> changed(known, id, updates))))) {
        written.add(id);
      }
      waiting.remove(updates.getLast().found().getId());
    }
  }

  private void writeMerges() throws InterruptedException {
    if (waitingMerges.isEmpty()) {
      return;
    }
    for (Merge merge : waitingMerges) {
      merges
          .merge(
              tenant,
              name(merge.merged),
              name(lastSurvivor(merge)),
              merge.merged.closedUnixSeconds() * NANOS)
          .ifPresent(survivor -> written.add(survivor.getId()));
    }
    finishMerges();
  }

  private void finishMerges() throws InterruptedException {
    merges.finish(tenant).forEach(survivor -> written.add(survivor.getId()));
  }

  /** A survivor can itself merge before it is stored. */
  private Incident lastSurvivor(Merge merge) {
    return waitingMerges.stream()
        .filter(next -> next.merged.id().equals(merge.survivor.id()))
        .findAny()
        .map(this::lastSurvivor)
        .orElse(merge.survivor);
  }

  private void notifyWritten(boolean isRecent) {
    if (isRecent) {
      written.stream()
          .flatMap(id -> incidents.find(tenant, id).stream())
          .map(GetIncidentResponse::getIncident)
          .forEach(one -> notifier.sendNotification(tenant, one));
    }
    written.clear();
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
    merges.finish(tenant).forEach(survivor -> notifier.sendNotification(tenant, survivor));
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

  private GetIncidentResponse changed(
      GetIncidentResponse known, String id, List<IncidentUpdate> updates) {
    if (closesOnlyPart(updates.getLast().found(), known.getIncident())) {
      return known;
    }
    GetIncidentResponse changed = known;
    for (IncidentUpdate update : updates) {
      changed = update.applyTo(changed, id);
    }
    return changed;
  }
}
