package io.heliograph.incidents.source;

import io.grpc.StatusRuntimeException;
import io.heliograph.api.v1.Deploy;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.IncidentPart;
import io.heliograph.detection.Incident;
import io.heliograph.detection.ServiceAlert;
import io.heliograph.incidents.store.Incidents;
import io.heliograph.incidents.store.Parts;
import io.heliograph.incidents.text.IncidentMessages;
import io.heliograph.incidents.tracking.Report;
import io.heliograph.incidents.tracking.Tracker;
import io.heliograph.incidents.tracking.Trackers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Reports the anomalies of a tenant's detector. Confined to one thread.
 *
 * <p>Each server of a cluster finds the same anomaly, and a restarted server finds it again when it
 * replays its steps. It must be stored once, even if the leader fails at that moment. So each
 * server queues its reports. The leader passes them to the tracker, and any other server keeps a
 * report until the document already contains it.
 *
 * <p>Example: servers A and B both find an anomaly at 12:00:20. A leads, so it writes the document,
 * and B drops its report when it sees that. If A crashes before it writes, B writes on becoming the
 * leader. If A's detector never finds the anomaly, B drops it after an hour.
 */
public final class Anomalies {
  /**
   * How often the figures of an open anomaly are updated. Each update is a new document version.
   */
  private static final int REFRESH_SECONDS = 30;

  /** If no leader has written an anomaly after this much log time, no leader has detected it. */
  private static final int PENDING_SECONDS_MAX = 3_600;

  private static final long NANOS = 1_000_000_000;

  private final String tenant;
  private final Incidents incidents;
  private final Tracker tracker;
  private final BooleanSupplier isLeader;
  private final AnomalyNames names;

  /** The merges that are not yet stored, oldest first. */
  private final List<Merge> waitingMerges = new ArrayList<>();

  private Optional<RuntimeException> failure = Optional.empty();

  private record Merge(Incident merged, Incident survivor) {}

  /** By ID: the reports that are not yet stored, oldest first. */
  private final Map<String, List<Report>> waiting = new LinkedHashMap<>();

  /** By ID: the end of the stored steps when the anomaly began to wait for the leader. */
  private final Map<String, Long> waitingSince = new HashMap<>();

  /**
   * The detector after a step.
   *
   * @param deploys the recent ones of a service
   */
  public record Step(
      long endUnixSeconds, WorkFindings work, Function<String, List<Deploy>> deploys) {}

  /**
   * @param isShared whether other servers score the same steps
   */
  public Anomalies(String tenant, Trackers trackers, boolean isShared, BooleanSupplier isLeader) {
    this.tenant = tenant;
    this.incidents = trackers.incidents();
    this.tracker = trackers.of(tenant);
    this.isLeader = isLeader;
    this.names = new AnomalyNames(tenant, incidents, isShared);
  }

  /** Records that this server's detector has these anomalies. */
  public void markLocal(List<Incident> known) {
    known.forEach(names::markLocal);
  }

  /** Queues the anomalies that a step has changed. */
  public void enqueue(List<Incident> changed, Step step) {
    markLocal(changed);
    for (Incident anomaly : changed) {
      Incident survivor = names.open(anomaly.mergedInto()).orElse(null);
      if (survivor == null) {
        enqueue(anomaly, step);
        continue;
      }
      // An anomaly that merges before it is stored needs no document.
      waiting.remove(anomaly.id());
      waitingMerges.add(new Merge(anomaly, survivor));
      if (!waiting.containsKey(survivor.id()) && document(anomaly).isPresent()) {
        add(report(survivor, step));
      }
    }
    changed.stream().filter(one -> !one.isOpen()).forEach(names::close);
    changed.forEach(anomaly -> waitingSince.remove(anomaly.id()));
  }

  /** A stored anomaly must still close, also if none of its findings is about work any more. */
  private void enqueue(Incident anomaly, Step step) {
    boolean isWaiting = waiting.containsKey(anomaly.id());
    var stored = document(anomaly);
    if (isWaiting || stored.isPresent() || step.work.of(anomaly).isPresent()) {
      Report report = report(anomaly, step);
      if (isWaiting
          || stored
              .filter(one -> WideUpdates.canWait(report.content(), one, names.of(anomaly)))
              .isEmpty()) {
        add(report);
      }
    }
  }

  private void add(Report report) {
    waiting.computeIfAbsent(report.content().getId(), _ -> new ArrayList<>()).add(report);
  }

  private Optional<io.heliograph.api.v1.Incident> document(Incident anomaly) {
    return incidents
        .find(tenant, incidents.survivor(tenant, names.of(anomaly)))
        .map(GetIncidentResponse::getIncident);
  }

  private static Report report(Incident anomaly, Step step) {
    Incident shown = step.work.of(anomaly).orElse(anomaly);
    return new Report(
        IncidentMessages.incident(shown).toBuilder()
            .setUpdatedUnixNano(step.endUnixSeconds * NANOS)
            .build(),
        Report.Weight.OPENS,
        shown.alerts().stream()
            .map(ServiceAlert::service)
            .distinct()
            .flatMap(service -> step.deploys.apply(service).stream())
            .toList());
  }

  /** On the leader, queues the current figures of the open anomalies that are due for them. */
  public void refresh(List<Incident> open, Step step) {
    if (isLeader.getAsBoolean()) {
      enqueue(open.stream().filter(one -> isDue(one, step.endUnixSeconds)).toList(), step);
    }
  }

  /** After a backlog, a report that still waits can be minutes old too. */
  private boolean isDue(Incident anomaly, long unixSeconds) {
    return Optional.ofNullable(waiting.get(anomaly.id()))
        .map(reports -> reports.getLast().content().getUpdatedUnixNano())
        .or(() ->
            document(anomaly)
                .map(known ->
                    Parts.find(known, names.of(anomaly))
                        .map(IncidentPart::getUpdatedUnixNano)
                        .orElse(0L)))
        .filter(updated -> unixSeconds - updated / NANOS >= REFRESH_SECONDS)
        .isPresent();
  }

  /**
   * Drops the anomalies that have waited too long for the leader.
   *
   * @param endUnixSeconds the end of the stored steps
   */
  public void expire(long endUnixSeconds) {
    waitingSince.keySet().retainAll(waiting.keySet());
    if (!isLeader.getAsBoolean()) {
      waiting
          .keySet()
          .removeIf(id ->
              endUnixSeconds - waitingSince.computeIfAbsent(id, _ -> endUnixSeconds)
                  > PENDING_SECONDS_MAX);
      waitingMerges.removeIf(one ->
          !waiting.containsKey(one.survivor.id())
              && endUnixSeconds - one.merged.closedUnixSeconds() > PENDING_SECONDS_MAX);
    }
  }

  /** Stores the queued reports, and returns whether all are stored. The others stay queued. */
  public boolean flush() throws InterruptedException {
    failure = Optional.empty();
    if (!isLeader.getAsBoolean()) {
      waiting.values().removeIf(reports -> tracker.isStored(named(reports)));
      waitingMerges.removeIf(this::isStored);
      return waiting.isEmpty() && waitingMerges.isEmpty();
    }
    try {
      // A survivor that had the services of a merged incident before its ID would page their teams
      // again.
      writeMerges();
      for (List<Report> reports : List.copyOf(waiting.values())) {
        Report last = reports.getLast();
        if (!names.closesOnlyPart(last.content())) {
          tracker.reportAnomaly(named(reports));
          tracker.merge(last.content().getUpdatedUnixNano());
        }
        waiting.remove(last.content().getId());
      }
      // Some survivors have only now got a document.
      writeMerges();
      waitingMerges.clear();
      return true;
    } catch (StatusRuntimeException e) {
      failure = isLeader.getAsBoolean() ? Optional.of(e) : Optional.empty();
      return false;
    }
  }

  /** Throws the failure of the last {@link #flush}, if it had one. */
  public void checkFlushed() {
    if (failure.isPresent()) {
      throw failure.get();
    }
  }

  private List<Report> named(List<Report> reports) {
    String name = names.of(reports.getLast().content());
    return reports.stream()
        .map(one ->
            new Report(one.content().toBuilder().setId(name).build(), one.weight(), one.deploys()))
        .toList();
  }

  private boolean isStored(Merge merge) {
    String part = names.of(merge.merged);
    return !waiting.containsKey(merge.survivor.id())
        && (part.equals(names.of(merge.survivor))
            || document(merge.merged)
                .filter(one -> Parts.openAnomalies(one).contains(part))
                .isEmpty());
  }

  private void writeMerges() throws InterruptedException {
    for (Merge merge : waitingMerges) {
      String part = names.of(merge.merged);
      String intoPart = names.of(lastSurvivor(merge));
      if (!part.equals(intoPart)) {
        tracker.absorbAnomaly(part, intoPart, merge.merged.closedUnixSeconds() * NANOS);
      }
    }
  }

  /** A survivor can itself merge before it is stored. */
  private Incident lastSurvivor(Merge merge) {
    return waitingMerges.stream()
        .filter(next -> next.merged.id().equals(merge.survivor.id()))
        .findAny()
        .map(this::lastSurvivor)
        .orElse(merge.survivor);
  }

  /**
   * Closes the stored anomalies that this detector does not have, as after it was retrained.
   *
   * @param known the detector's open anomalies
   */
  public void closeUnknown(List<Incident> known, long unixSeconds) throws InterruptedException {
    tracker.closeAnomaliesExcept(
        known.stream().map(names::of).collect(Collectors.toSet()), unixSeconds * NANOS);
  }
}
