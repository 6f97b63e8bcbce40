package io.heliograph.alerting.notification;

import io.heliograph.alerting.message.ToldAlert;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The alerts that one receiver was told of, for one {@link Subject}. Immutable.
 *
 * @param unixMillis of the last evaluation that it was told of; 0 if there was none
 * @param alerts by fingerprint: firing and recently resolved ones. Of very many not all have their
 *     labels
 */
record Receipt(long unixMillis, Map<String, Entry> alerts) {

  /** Of a receiver that has heard nothing. */
  static final Receipt NONE = new Receipt(0, Map.of());

  /** How long a receipt tells of an end: longer than any server remembers it. */
  private static final Duration END_RETENTION = Duration.ofHours(1);

  /**
   * An alert as it was told, without external labels.
   *
   * @param group the labels of the group that it was told in; none if that is its subject
   * @param toldAt the evaluation that it was told of last
   */
  record Entry(ToldAlert alert, SortedMap<String, String> group, long toldAt) {

    /** As {@code toldAt}: it is told again at once. */
    static final long LONG_AGO = -1;
  }

  Receipt {
    alerts = Map.copyOf(alerts);
  }

  /** The receipt after the receiver was told of more alerts. */
  Receipt with(Map<String, Entry> told) {
    long latest = told.values().stream().mapToLong(Entry::toldAt).max().orElse(unixMillis);
    Map<String, Entry> after = new HashMap<>(alerts);
    after
        .values()
        .removeIf(
            each -> each.alert.isResolved() && each.toldAt < latest - END_RETENTION.toMillis());
    after.putAll(told);
    return new Receipt(Math.max(unixMillis, latest), after);
  }

  /** An alert that the receiver takes for firing. */
  Optional<Entry> firing(String fingerprint) {
    return Optional.ofNullable(alerts.get(fingerprint)).filter(each -> !each.alert.isResolved());
  }

  /** Whether the receiver takes any for firing. */
  boolean hasFiring() {
    return alerts.values().stream().anyMatch(each -> !each.alert.isResolved());
  }

  /**
   * Whether the end of an alert is no news. Servers differ in its times: it is the same if they
   * overlap.
   */
  boolean knowsEnd(String fingerprint, long startsAt, long resolvedAt) {
    Entry known = alerts.get(fingerprint);
    return known != null
        && known.alert.isResolved()
        && (known.alert.resolvedAt() > startsAt || known.alert.resolvedAt() >= resolvedAt);
  }
}
