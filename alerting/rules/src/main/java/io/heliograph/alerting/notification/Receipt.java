package io.heliograph.alerting.notification;

import io.heliograph.alerting.message.NotifiedAlert;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The alerts of one {@link AlertSource} that one receiver was notified of. Immutable.
 *
 * @param unixMillis the time of the last evaluation that was sent; 0 if there was none
 * @param alerts firing and recently resolved alerts, by fingerprint. In a very large receipt, some
 *     lack their labels
 */
record Receipt(long unixMillis, Map<String, Entry> alerts) {

  /** The receipt of a receiver that has had no notification. */
  static final Receipt NONE = new Receipt(0, Map.of());

  /** How long a receipt keeps a resolved alert: longer than any server remembers it. */
  private static final Duration RESOLVED_RETENTION = Duration.ofHours(1);

  /**
   * An alert as it was sent, without external labels.
   *
   * @param group the labels of the group that it was sent in; empty if it is grouped by source
   * @param notifiedAt the time of the last evaluation that was sent
   * @param updateCount the number of messages about an incident after the first; 0 for other alerts
   */
  record Entry(
      NotifiedAlert alert, SortedMap<String, String> group, long notifiedAt, int updateCount) {

    /**
     * A value for {@code notifiedAt}: the receiver may or may not consider the alert firing. The
     * alert is due, whether it fires or has resolved.
     */
    static final long UNCONFIRMED = -1;

    Entry(NotifiedAlert alert, SortedMap<String, String> group, long notifiedAt) {
      this(alert, group, notifiedAt, 0);
    }

    Entry unconfirmed() {
      return new Entry(alert.resolved(0), group, UNCONFIRMED, updateCount);
    }
  }

  Receipt {
    alerts = Map.copyOf(alerts);
  }

  /** Returns a copy that includes newly sent alerts. */
  Receipt with(Map<String, Entry> notified) {
    long latest = notified.values().stream().mapToLong(Entry::notifiedAt).max().orElse(unixMillis);
    Map<String, Entry> after = new HashMap<>(alerts);
    after
        .values()
        .removeIf(each ->
            each.alert.isResolved() && each.notifiedAt < latest - RESOLVED_RETENTION.toMillis());
    after.putAll(notified);
    return new Receipt(Math.max(unixMillis, latest), after);
  }

  /**
   * Returns a copy that includes the alerts of a failed request. For example, a receiver opens a
   * ticket and its response times out. The alert's resolution must then be sent, although the alert
   * was never confirmed. Retries return an equal receipt.
   */
  Receipt withUnconfirmed(Map<String, Entry> attempted) {
    Map<String, Entry> after = new HashMap<>(alerts);
    long latest = unixMillis;
    for (Map.Entry<String, Entry> each : attempted.entrySet()) {
      Entry entry = each.getValue();
      Entry known = alerts.get(each.getKey());
      if (known == null
          || known.notifiedAt != Entry.UNCONFIRMED
          || !known.alert.labels().equals(entry.alert.labels())) {
        after.put(each.getKey(), entry.unconfirmed());
        // A new leader waits for a later evaluation than this time, and a deleted rule has none.
        latest = entry.alert.isResolved() ? latest : Math.max(latest, entry.notifiedAt);
      }
    }
    return new Receipt(latest, after);
  }

  /** Returns a copy in which some of the firing alerts are due again. */
  Receipt unconfirming(Predicate<Entry> isDue) {
    Map<String, Entry> after = new HashMap<>(alerts);
    after.replaceAll(
        (_, each) -> !each.alert.isResolved() && isDue.test(each) ? each.unconfirmed() : each);
    return new Receipt(unixMillis, after);
  }

  /** All label sets of the firing alerts. */
  Set<Map<String, String>> firingLabels() {
    return alerts.values().stream()
        .map(Entry::alert)
        .filter(alert -> !alert.isResolved())
        .flatMap(alert -> alert.labelSets().stream())
        .collect(Collectors.toSet());
  }

  /** Returns the alert if the receiver considers it firing. */
  Optional<Entry> firing(String fingerprint) {
    return Optional.ofNullable(alerts.get(fingerprint)).filter(each -> !each.alert.isResolved());
  }

  /** Whether the receiver considers any alert firing. */
  boolean hasFiring() {
    return alerts.values().stream().anyMatch(each -> !each.alert.isResolved());
  }

  /**
   * Whether an alert's resolution was already sent. Servers record slightly different times, so
   * overlapping periods count as the same alert.
   */
  boolean hasSentResolution(String fingerprint, long startsAt, long resolvedAt) {
    Entry known = alerts.get(fingerprint);
    return known != null
        && known.alert.isResolved()
        && (known.alert.resolvedAt() > startsAt || known.alert.resolvedAt() >= resolvedAt);
  }
}
