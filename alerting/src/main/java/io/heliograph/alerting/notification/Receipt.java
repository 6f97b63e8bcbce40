package io.heliograph.alerting.notification;

import java.util.Map;

/**
 * What one receiver knows of one {@link Subject} after a message. Immutable.
 *
 * @param unixMillis of the evaluation that the message told of; 0 if there was none
 * @param alerts by fingerprint: those that fire and those that were resolved lately. Of very many
 *     not all have their labels
 */
record Receipt(long unixMillis, Map<String, ToldAlert> alerts) {

  /** Of a receiver that has heard nothing. */
  static final Receipt NONE = new Receipt(0, Map.of());

  Receipt {
    alerts = Map.copyOf(alerts);
  }

  /** Whether the receiver takes an alert for firing. */
  boolean isFiring(String fingerprint) {
    ToldAlert known = alerts.get(fingerprint);
    return known != null && !known.isResolved();
  }

  /** Whether the receiver takes any for firing. */
  boolean hasFiring() {
    return alerts.values().stream().anyMatch(alert -> !alert.isResolved());
  }

  /**
   * Whether the end of an alert is no news. Servers differ in its times: it is the same if they
   * overlap.
   */
  boolean knowsEnd(String fingerprint, long startsAt, long resolvedAt) {
    ToldAlert known = alerts.get(fingerprint);
    return known != null
        && known.isResolved()
        && (known.resolvedAt() > startsAt || known.resolvedAt() >= resolvedAt);
  }
}
