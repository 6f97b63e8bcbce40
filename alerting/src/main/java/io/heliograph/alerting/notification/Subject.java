package io.heliograph.alerting.notification;

import io.heliograph.promql.series.Labels;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * What messages are about, a rule or an incident of the detection, as this server saw it last.
 * Immutable.
 *
 * @param groupKey of its messages to webhooks
 * @param name of its alerts
 * @param unixMillis when it was evaluated
 * @param interval from one evaluation to the next; zero for an incident, of which webhooks are not
 *     reminded
 * @param alerts by fingerprint: those that fire and those that were resolved lately
 * @param pending fingerprints of those that do not fire yet
 */
record Subject(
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
   * @param endNumber counts the ends that were not silenced, from 1; 0 if it fires, or if only
   *     those are to hear of its end who take it for firing
   * @param told makes it as it is told. Its link may change until then
   */
  record Seen(
      Labels labels, long startsAt, long resolvedAt, long endNumber, Supplier<ToldAlert> told) {

    boolean isResolved() {
      return resolvedAt > 0;
    }

    Seen numbered(long number) {
      return new Seen(labels, startsAt, resolvedAt, number, told);
    }
  }

  /**
   * What a receiver is to be told.
   *
   * @param alerts all that fire and those whose end is news; none if no message is due
   * @param after what it knows then
   */
  record News(List<ToldAlert> alerts, Receipt after) {}

  /** How long a receipt tells of an end: longer than any server remembers it. */
  private static final Duration END_RETENTION = Duration.ofHours(1);

  /**
   * Compares it with what a receiver knows.
   *
   * @param endsBefore how many ends there were before the receiver
   * @param isRepeated whether what fires is to be told even if it is known
   */
  News news(Receipt known, long endsBefore, boolean isRepeated, Predicate<Labels> isSilenced) {
    Map<String, Seen> audible = new TreeMap<>(alerts);
    audible
        .entrySet()
        .removeIf(each ->
            isSilenced.test(each.getValue().labels)
                || (each.getValue().isResolved()
                    && !isNews(each.getKey(), each.getValue(), known, endsBefore)));
    Map<String, ToldAlert> told = gone(known, isSilenced);
    boolean isDue =
        isRepeated
            || !told.isEmpty()
            || audible.entrySet().stream()
                .anyMatch(each -> each.getValue().isResolved() || !known.isFiring(each.getKey()));
    if (!isDue) {
      return new News(List.of(), known);
    }
    audible.forEach((fingerprint, alert) -> told.put(fingerprint, alert.told.get()));
    Map<String, ToldAlert> after = new HashMap<>(known.alerts());
    after
        .values()
        .removeIf(alert ->
            alert.isResolved() && alert.resolvedAt() < unixMillis - END_RETENTION.toMillis());
    after.putAll(told);
    return new News(
        told.values().stream().filter(alert -> !alert.labels().isEmpty()).toList(),
        new Receipt(unixMillis, after));
  }

  private static boolean isNews(String fingerprint, Seen end, Receipt known, long endsBefore) {
    return known.isFiring(fingerprint)
        || (end.endNumber > endsBefore
            && !known.knowsEnd(fingerprint, end.startsAt, end.resolvedAt));
  }

  /** Alerts that the receiver takes for firing, and that this server knows nothing of. */
  private Map<String, ToldAlert> gone(Receipt known, Predicate<Labels> isSilenced) {
    Map<String, ToldAlert> gone = new TreeMap<>();
    known
        .alerts()
        .forEach((fingerprint, alert) -> {
          if (!alert.isResolved()
              && !alerts.containsKey(fingerprint)
              && !pending.contains(fingerprint)
              && !isSilenced.test(Labels.of(alert.labels()))) {
            gone.put(fingerprint, alert.resolved(unixMillis));
          }
        });
    return gone;
  }

  boolean isIncident() {
    return interval.isZero();
  }

  /** Whether none of its alerts fires. */
  boolean isOver() {
    return alerts.values().stream().allMatch(Seen::isResolved);
  }
}
