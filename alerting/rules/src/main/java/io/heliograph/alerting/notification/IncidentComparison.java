package io.heliograph.alerting.notification;

import static java.util.Objects.requireNonNull;

import io.heliograph.alerting.delivery.Destination;
import io.heliograph.alerting.message.NotifiedAlert;
import io.heliograph.alerting.notification.NotificationLog.AlertStatus;
import io.heliograph.alerting.notification.NotificationPolicy.Urgency;
import io.heliograph.promql.series.Labels;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Compares an incident's alert with the receipts of one receiver. Confined to one thread.
 *
 * <p>No receiver can merge alerts. Resolving the alert of a merged incident would report a false
 * recovery, and sending the surviving incident would page again. So a receiver keeps the alerts
 * that it has. One of them, the <i>main alert</i>, gets the updates, and all resolve when the fault
 * ends.
 *
 * <p>Example: B and C merge into A. A pager that has A and B gets updates of A, and later the
 * resolutions of A and B. A team that has only C gets A's text under the ID of C. A receiver that
 * has none gets A. All this follows from the receipts, so a new leader decides the same.
 */
final class IncidentComparison {

  /** The receiver's state. */
  interface Logs {

    NotificationLog ofIncident(String id);

    boolean hasFiringIncident();
  }

  private final IncidentAlert incident;
  private final NotificationPolicy policy;
  private final Logs logs;
  private final long now;

  IncidentComparison(IncidentAlert incident, NotificationPolicy policy, Logs logs, long now) {
    this.incident = incident;
    this.policy =
        new NotificationPolicy(
            policy.destination(),
            policy.routes(),
            (labels, time) -> incident.labels().get().covering(labels, time).isPresent(),
            policy.endsBefore());
    this.logs = logs;
    this.now = now;
  }

  /** Returns nothing if the alert does not concern the receiver. */
  Optional<AlertStatus> compare(AlertSource source, Receipts.Role role) {
    NotificationLog log = logs.ofIncident(incident.id());
    if (log.receipt().firing(incident.id()).isEmpty() && isRepresentedByAnother()) {
      return Optional.empty();
    }
    return log.compare(routed(source), incident.id(), policy, role, now)
        .map(status ->
            status.known() == null
                ? ofUnknown(status)
                : ofKnown(status, status.known(), source.unixMillis()))
        .map(status -> log.permitted(role, incident.id(), status));
  }

  private boolean isRepresentedByAnother() {
    IncidentNotice notice = incident.notice();
    return incident.isMerged()
        || notice.fault().mergedIds().stream()
            .map(logs::ofIncident)
            .anyMatch(log -> notice.isClosed() ? !log.isUnused() : log.receipt().hasFiring());
  }

  /** Labels the alert with the first service that the receiver's routes select. */
  private AlertSource routed(AlertSource source) {
    AlertSource.ObservedAlert observed = requireNonNull(source.alerts().get(incident.id()));
    if (observed.isResolved() != incident.notice().isClosed()) {
      // The dispatcher keeps the alert firing during a log outage.
      return source;
    }
    IncidentLabels labels = incident.labels().get();
    Labels chosen =
        labels
            .all()
            .filter(this::isRouted)
            .findFirst()
            .map(first -> labels.unsilenced(now).filter(this::isRouted).findFirst().orElse(first))
            .orElse(observed.labels());
    return source.with(
        Map.of(incident.id(), incident.observed(chosen).numbered(observed.endNumber())));
  }

  private boolean isRouted(Labels labels) {
    return policy.routes().apply(labels).isPresent();
  }

  /** A receiver that already has an incident waits briefly for the next one, in case they merge. */
  private AlertStatus ofUnknown(AlertStatus status) {
    long until = incident.notice().fault().mayMergeUntil();
    // The times may come from a clock that was ahead.
    boolean mayMerge =
        Math.abs(now - incident.notice().openedAt()) < until - incident.notice().openedAt();
    return withAllServices(mayMerge && logs.hasFiringIncident() ? status.notDue() : status);
  }

  private AlertStatus ofKnown(AlertStatus compared, Receipt.Entry known, long evaluatedAt) {
    AlertStatus status =
        incident.isMerged()
            ? compared.with(compared.alert().startingAt(known.alert().startsAt()))
            : compared;
    if (status.alert().isResolved() || status.urgency() == Urgency.HELD) {
      return status;
    }
    Map<String, Receipt.Entry> firing = firing();
    if (!mainId(firing).equals(incident.id())) {
      return unchanged(status, known, evaluatedAt);
    }
    boolean isUpdated =
        status.urgency() == Urgency.KNOWN
            && IncidentUpdates.isDue(
                incident.notice(),
                status.alert().notified().get(),
                known.alert(),
                firing.values(),
                evaluatedAt);
    return withAllServices(isUpdated ? status.with(Urgency.DUE) : status);
  }

  /** The receiver's firing alerts of this fault, by incident ID. */
  private Map<String, Receipt.Entry> firing() {
    Map<String, Receipt.Entry> firing = new LinkedHashMap<>();
    for (String id : incident.notice().ids()) {
      logs.ofIncident(id).receipt().firing(id).ifPresent(entry -> firing.put(id, entry));
    }
    return firing;
  }

  /** Prefers an alert that is already critical, so that no escalation is sent twice. */
  private static String mainId(Map<String, Receipt.Entry> firing) {
    return Collections.min(
            firing.entrySet(),
            Comparator.comparing(
                one -> !NotifiedAlert.isCritical(one.getValue().alert().labels().get("severity"))))
        .getKey();
  }

  /** Only an Alertmanager gets such an alert again, because it would otherwise expire. */
  private AlertStatus unchanged(AlertStatus status, Receipt.Entry known, long evaluatedAt) {
    boolean isRepeated =
        isAlertmanager()
            && Math.abs(evaluatedAt - known.notifiedAt())
                >= NotificationPolicy.ALERTMANAGER_REPETITION.toMillis();
    return status
        .with(status.alert().labelledAs(known.alert()))
        .with(isRepeated ? Urgency.DUE : Urgency.KNOWN);
  }

  /**
   * An Alertmanager has routes of its own. Unless a service is the cause, it gets an alert for each
   * affected service, so that its routes on {@code service} match.
   */
  private AlertStatus withAllServices(AlertStatus status) {
    if (!isAlertmanager() || incident.notice().fault().isOfService()) {
      return status;
    }
    return status.with(status.alert().sentAs(alert -> alert.alsoLabelled(routedLabelSets())));
  }

  private List<SortedMap<String, String>> routedLabelSets() {
    return incident
        .labels()
        .get()
        .unsilenced(now)
        .filter(this::isRouted)
        .<SortedMap<String, String>>map(labels -> new TreeMap<>(incident.withId(labels).toMap()))
        .toList();
  }

  private boolean isAlertmanager() {
    return policy.destination() instanceof Destination.Alertmanager;
  }
}
