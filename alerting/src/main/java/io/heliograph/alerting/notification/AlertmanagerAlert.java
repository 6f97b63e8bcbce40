package io.heliograph.alerting.notification;

import io.heliograph.alerting.evaluation.RuleAlerts;
import java.time.Duration;
import java.util.List;

/**
 * An alert for an Alertmanager, which forgets it unless it is told again.
 *
 * @param endsAt when it is resolved if nothing more is heard of it, in unix milliseconds
 */
record AlertmanagerAlert(ToldAlert alert, long endsAt) {

  /** How often an alert is told while it fires, and for a while after. */
  static final Duration REPETITION = Duration.ofMinutes(1);

  /** An alert survives as many evaluations or repetitions that fail, less one. */
  private static final int LIVES = 4;

  /** An alert that is repeated every minute while it fires. */
  static AlertmanagerAlert of(ToldAlert alert, long unixMillis) {
    return of(alert, unixMillis, REPETITION);
  }

  /** An alert that is repeated every minute, or at each evaluation if they are rarer. */
  static AlertmanagerAlert of(ToldAlert alert, long unixMillis, Duration interval) {
    long life = LIVES * Math.max(interval.toMillis(), REPETITION.toMillis());
    return new AlertmanagerAlert(
        alert, alert.isResolved() ? alert.resolvedAt() : unixMillis + life);
  }

  /** Those alerts that it is time to tell of. */
  static List<AlertmanagerAlert> due(RuleAlerts alerts, NotifierConfig config) {

    return alerts.alerts().stream()
        .filter(alert -> alerts.isDue(alert, REPETITION))
        .map(alert -> ToldAlert.of(alert, alerts, config))
        .map(told -> of(told, alerts.unixMillis(), alerts.group().interval()))
        .toList();
  }
}
