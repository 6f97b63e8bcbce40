package io.heliograph.alerting.notification;

import io.heliograph.alerting.evaluation.Alert;
import io.heliograph.alerting.evaluation.RuleAlerts;
import io.heliograph.alerting.message.Message;
import io.heliograph.alerting.message.Pages;
import io.heliograph.alerting.message.ToldAlert;
import io.heliograph.alerting.rulefile.Rule;
import io.heliograph.promql.series.Labels;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * A source of alerts (a rule or an anomaly detection incident) in its latest state on this server.
 * Immutable.
 *
 * @param key identifies the subject within the tenant; the same on all servers
 * @param groupKey the group key of messages about this subject alone
 * @param name the alert name
 * @param unixMillis when it was evaluated
 * @param interval between evaluations; zero for an incident
 * @param alerts firing and recently resolved alerts, by fingerprint
 * @param pending fingerprints of the pending alerts
 */
record Subject(
    String key,
    String groupKey,
    String name,
    long unixMillis,
    Duration interval,
    Map<String, Seen> alerts,
    Set<String> pending) {

  /**
   * An alert, without external labels.
   *
   * @param resolvedAt 0 while it fires
   * @param endNumber a sequence number, from 1, of resolutions that were not silenced; 0 if the
   *     alert fires, or if its resolution goes only to receivers that consider it firing
   * @param told builds the alert at send time, because its link may change until then
   */
  record Seen(
      Labels labels, long startsAt, long resolvedAt, long endNumber, Supplier<ToldAlert> told) {

    static Seen of(ToldAlert alert) {
      return new Seen(
          Labels.of(alert.labels()), alert.startsAt(), alert.resolvedAt(), 0, () -> alert);
    }

    boolean isResolved() {
      return resolvedAt > 0;
    }

    Seen startingAt(long time) {
      return new Seen(labels, time, resolvedAt, endNumber, () -> told.get().startingAt(time));
    }

    Seen numbered(long number) {
      return new Seen(labels, startsAt, resolvedAt, number, told);
    }
  }

  /**
   * Creates the subject for a rule evaluation.
   *
   * @param told converts an alert to its notification form
   */
  static Subject of(RuleAlerts alerts, Function<Alert, ToldAlert> told) {
    Map<String, Seen> seen = new HashMap<>();
    for (Alert alert : alerts.alerts()) {
      long since = alert.phase().since();
      long startsAt =
          alert.phase() instanceof Alert.Phase.Resolved(long firedAt, long _) ? firedAt : since;
      long resolvedAt = alert.isResolved() ? since : 0;
      seen.put(
          fingerprint(alert.labels()),
          new Seen(alert.labels(), startsAt, resolvedAt, 0, () -> told.apply(alert)));
    }
    return new Subject(
        key(alerts),
        Message.groupKey(alerts),
        alerts.rule().name(),
        alerts.unixMillis(),
        alerts.group().interval(),
        seen,
        alerts.pending().stream().map(Subject::fingerprint).collect(Collectors.toSet()));
  }

  /** Creates the subject for an incident. It stays the same alert when its severity changes. */
  static Subject of(IncidentNotice incident, Pages pages, long unixMillis) {
    return new Subject(
        "incident " + incident.id(),
        Message.groupKey(IncidentNotice.ALERT_NAME, incident.id()),
        IncidentNotice.ALERT_NAME,
        unixMillis,
        Duration.ZERO,
        Map.of(incident.id(), Seen.of(incident.told(pages))),
        Set.of());
  }

  /** Creates the subject for this server's log outage. It is repeated like a rule's alert. */
  static Subject of(OutageNotice outage, Pages pages, long unixMillis) {
    ToldAlert alert = outage.told(pages);
    return new Subject(
        "outage " + outage.server(),
        Message.groupKey(OutageNotice.ALERT_NAME, outage.server()),
        OutageNotice.ALERT_NAME,
        unixMillis,
        Duration.ofSeconds(1),
        Map.of(ToldAlert.fingerprint(alert.labels()), Seen.of(alert)),
        Set.of());
  }

  /** Several rules of a group may have the same name and labels. */
  private static String key(RuleAlerts alerts) {
    Rule rule = alerts.rule();
    long namesakes =
        alerts.group().rules().stream()
            .filter(other -> other.name().equals(rule.name()))
            .takeWhile(other -> !other.equals(rule))
            .filter(other -> other.writtenLabels().equals(rule.writtenLabels()))
            .count();
    return alerts.ruleKey() + ";" + namesakes;
  }

  private static String fingerprint(Labels labels) {
    return ToldAlert.fingerprint(new TreeMap<>(labels.toMap()));
  }

  Subject with(Map<String, Seen> others) {
    return new Subject(key, groupKey, name, unixMillis, interval, others, pending);
  }

  boolean isIncident() {
    return interval.isZero();
  }

  /** Whether none of its alerts fires. */
  boolean isOver() {
    return alerts.values().stream().allMatch(Seen::isResolved);
  }
}
