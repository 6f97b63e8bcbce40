package io.heliograph.alerting.notification;

import io.heliograph.alerting.evaluation.Alert;
import io.heliograph.alerting.evaluation.RuleAlerts;
import io.heliograph.alerting.message.NotificationMessage;
import io.heliograph.alerting.message.NotifiedAlert;
import io.heliograph.alerting.message.UiLinks;
import io.heliograph.alerting.notification.CauseLookup.Cause;
import io.heliograph.promql.series.Labels;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A source of alerts (a rule or an anomaly detection incident) in its latest state on this server.
 * Immutable.
 *
 * @param isRule whether it is a rule, which its receipts then name
 * @param key identifies the source within the tenant; the same on all servers
 * @param groupKey the group key of messages about this source alone
 * @param name the alert name
 * @param unixMillis when it was evaluated
 * @param interval the time between evaluations; zero for an incident
 * @param alerts firing and recently resolved alerts, by fingerprint
 * @param pending fingerprints of the pending alerts
 * @param incident set if the source is an incident that this server knows
 */
record AlertSource(
    boolean isRule,
    String key,
    String groupKey,
    String name,
    long unixMillis,
    Duration interval,
    Map<String, ObservedAlert> alerts,
    Set<String> pending,
    @Nullable IncidentAlert incident) {

  AlertSource(
      boolean isRule,
      String key,
      String groupKey,
      String name,
      long unixMillis,
      Duration interval,
      Map<String, ObservedAlert> alerts,
      Set<String> pending) {
    this(isRule, key, groupKey, name, unixMillis, interval, alerts, pending, null);
  }

  /**
   * An alert, without external labels.
   *
   * @param resolvedAt 0 while it fires
   * @param endNumber a sequence number, from 1, of resolutions that were not silenced; 0 if the
   *     alert fires, or if its resolution goes only to receivers that consider it firing
   * @param notified builds the alert at send time, because its link may change until then
   * @param cause looks up the root cause of a firing alert
   */
  record ObservedAlert(
      Labels labels,
      long startsAt,
      long resolvedAt,
      long endNumber,
      Supplier<NotifiedAlert> notified,
      Supplier<Cause> cause) {

    static ObservedAlert of(NotifiedAlert alert) {
      return new ObservedAlert(
          Labels.of(alert.labels()),
          alert.startsAt(),
          alert.resolvedAt(),
          0,
          () -> alert,
          () -> Cause.UNKNOWN);
    }

    /** Adds the root cause to the alert's notifications while it fires. */
    ObservedAlert causedBy(Supplier<Cause> lookup) {
      return isResolved()
          ? this
          : new ObservedAlert(
              labels,
              startsAt,
              resolvedAt,
              endNumber,
              () -> notified.get().withRootCause(lookup.get().summary()),
              lookup);
    }

    boolean isResolved() {
      return resolvedAt > 0;
    }

    ObservedAlert startingAt(long time) {
      return new ObservedAlert(
          labels, time, resolvedAt, endNumber, () -> notified.get().startingAt(time), cause);
    }

    /** Notifies with the labels of an earlier message. Silences still see the current ones. */
    ObservedAlert labelledAs(NotifiedAlert sent) {
      return sentAs(current -> current.labelledAs(sent));
    }

    ObservedAlert sentAs(UnaryOperator<NotifiedAlert> change) {
      return new ObservedAlert(
          labels, startsAt, resolvedAt, endNumber, () -> change.apply(notified.get()), cause);
    }

    /** The alert as it was before it resolved. */
    ObservedAlert firing() {
      return new ObservedAlert(labels, startsAt, 0, 0, () -> notified.get().resolved(0), cause);
    }

    ObservedAlert numbered(long number) {
      return new ObservedAlert(labels, startsAt, resolvedAt, number, notified, cause);
    }
  }

  /**
   * Creates the source for a rule evaluation.
   *
   * @param notified converts an alert to its notification form
   */
  static AlertSource of(
      RuleAlerts alerts, Function<Alert, NotifiedAlert> notified, Function<Alert, Cause> cause) {
    Map<String, ObservedAlert> observed = new HashMap<>();
    for (Alert alert : alerts.alerts()) {
      long since = alert.phase().since();
      long startsAt =
          alert.phase() instanceof Alert.Phase.Resolved(long firedAt, long _) ? firedAt : since;
      long resolvedAt = alert.isResolved() ? since : 0;
      observed.put(
          fingerprint(alert.labels()),
          new ObservedAlert(
                  alert.labels(),
                  startsAt,
                  resolvedAt,
                  0,
                  () -> notified.apply(alert),
                  () -> Cause.UNKNOWN)
              .causedBy(() -> cause.apply(alert)));
    }
    return new AlertSource(
        true,
        alerts.group().keyOf(alerts.rule()),
        NotificationMessage.groupKey(alerts),
        alerts.rule().name(),
        alerts.unixMillis(),
        alerts.group().interval(),
        observed,
        alerts.pending().stream().map(AlertSource::fingerprint).collect(Collectors.toSet()));
  }

  /** Creates the source for an incident. It stays the same alert when its severity changes. */
  static AlertSource of(IncidentAlert incident, long unixMillis) {
    return new AlertSource(
        false,
        incidentKey(incident.id()),
        NotificationMessage.groupKey(IncidentNotice.ALERT_NAME, incident.id()),
        IncidentNotice.ALERT_NAME,
        unixMillis,
        Duration.ZERO,
        Map.of(incident.id(), incident.observed(incident.notice().labels())),
        Set.of(),
        incident);
  }

  static String incidentKey(String id) {
    return "incident " + id;
  }

  /** Creates the source for an error group's alert. Like an incident, it is not repeated. */
  static AlertSource of(ErrorNotice error, UiLinks pages, long unixMillis) {
    String id = error.groupId() + "-" + error.startsAt();
    return new AlertSource(
        false,
        "error " + id,
        NotificationMessage.groupKey(error.alertName(), id),
        error.alertName(),
        unixMillis,
        Duration.ZERO,
        Map.of(id, ObservedAlert.of(error.toAlert(pages))),
        Set.of());
  }

  /** Creates the source for this server's log outage. It is repeated like a rule's alert. */
  static AlertSource of(OutageNotice outage, UiLinks pages, long unixMillis) {
    NotifiedAlert alert = outage.notified(pages);
    return new AlertSource(
        false,
        "outage " + outage.kind() + " " + outage.subject(),
        NotificationMessage.groupKey(outage.kind().alertName, outage.subject()),
        outage.kind().alertName,
        unixMillis,
        Duration.ofSeconds(1),
        Map.of(NotifiedAlert.fingerprint(alert.labels()), ObservedAlert.of(alert)),
        Set.of());
  }

  /** Creates the source for the rules that cannot be evaluated. They share one notification. */
  static AlertSource ofLimitedRules(List<NotifiedAlert> alerts, long unixMillis) {
    return ofBuiltIn("limited rules", LimitNotices.ALERT_NAME, "rules", alerts, unixMillis);
  }

  /** Creates the source for the receivers that fail. They share one notification. */
  static AlertSource ofFailingReceivers(List<NotifiedAlert> alerts, long unixMillis) {
    return ofBuiltIn(
        "failing receivers", ReceiverFailure.ALERT_NAME, "receivers", alerts, unixMillis);
  }

  private static AlertSource ofBuiltIn(
      String key, String name, String id, List<NotifiedAlert> alerts, long unixMillis) {
    return new AlertSource(
        false,
        key,
        NotificationMessage.groupKey(name, id),
        name,
        unixMillis,
        Duration.ofSeconds(1),
        alerts.stream()
            .collect(
                Collectors.toMap(
                    alert -> NotifiedAlert.fingerprint(alert.labels()), ObservedAlert::of)),
        Set.of());
  }

  private static String fingerprint(Labels labels) {
    return NotifiedAlert.fingerprint(new TreeMap<>(labels.toMap()));
  }

  AlertSource with(Map<String, ObservedAlert> others) {
    return new AlertSource(
        isRule, key, groupKey, name, unixMillis, interval, others, pending, incident);
  }

  /** The source without alerts, which resolves those in its receipts at the given time. */
  AlertSource endedAt(long time) {
    return new AlertSource(isRule, key, groupKey, name, time, interval, Map.of(), Set.of());
  }

  boolean isIncident() {
    return interval.isZero();
  }

  /** The label sets of its firing alerts. */
  Stream<Labels> firingLabels() {
    if (incident != null && !isOver()) {
      return incident.labels().get().all().map(incident::withId);
    }
    return alerts.values().stream().filter(alert -> !alert.isResolved()).map(ObservedAlert::labels);
  }

  /** Whether none of its alerts fires. */
  boolean isOver() {
    return alerts.values().stream().allMatch(ObservedAlert::isResolved);
  }
}
