package io.heliograph.alerting.notification;

import io.heliograph.alerting.delivery.Destination;
import io.heliograph.alerting.message.NotifiedAlert;
import io.heliograph.alerting.notification.NotificationPolicy.Urgency;
import io.heliograph.promql.series.Labels;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The notification log of one receiver for one alert source in one epoch. Confined to one thread at
 * a time.
 */
final class NotificationLog {

  /** A receipt further in the future than this was written with a wrong clock. */
  private static final Duration AHEAD_MAX = Duration.ofMinutes(5);

  /** A resolution that still fails after this time is dropped. Receipts are kept equally long. */
  private static final Duration RESOLUTION_RETENTION = Duration.ofDays(7);

  /** Limits the memory for a rule with ever new labels, whose receiver never recovers. */
  private static final int PENDING_RESOLUTIONS_MAX = 10_000;

  /**
   * An alert that is relevant to the receiver.
   *
   * @param group the labels of its group; empty if it is grouped by source
   * @param known the alert as it was sent, if the receiver may consider it firing
   */
  record AlertStatus(
      AlertSource.ObservedAlert alert,
      SortedMap<String, String> group,
      Receipt.@Nullable Entry known,
      Urgency urgency,
      Duration groupInterval) {

    /** The alert as it is sent now. */
    Receipt.Entry entry(long evaluatedAt) {
      NotifiedAlert current = alert.notified().get();
      if (known == null) {
        return new Receipt.Entry(current, group, evaluatedAt);
      }
      // A retry was counted with its first attempt.
      boolean isUpdate =
          current.labels().containsKey(IncidentNotice.ID_LABEL)
              && known.notifiedAt() != Receipt.Entry.UNCONFIRMED;
      return new Receipt.Entry(
          current.continuing(known.alert()),
          group,
          evaluatedAt,
          known.updateCount() + (isUpdate ? 1 : 0));
    }

    AlertStatus with(Urgency other) {
      return new AlertStatus(alert, group, known, other, groupInterval);
    }

    AlertStatus with(AlertSource.ObservedAlert other) {
      return new AlertStatus(other, group, known, urgency, groupInterval);
    }

    AlertStatus notDue() {
      return urgency == Urgency.DUE || urgency == Urgency.URGENT ? with(Urgency.EARLY) : this;
    }
  }

  private final BiConsumer<Receipt, Receipt> receiptWriter;

  /** Resolutions that the receiver has not confirmed. Notification can be days later. */
  private final Map<String, AlertSource.ObservedAlert> pendingResolutions = new HashMap<>();

  /** This server's start times for alerts that an earlier epoch left firing; 0 until it has one. */
  private final Map<String, Long> localStarts = new HashMap<>();

  /** The alerts of a rule that the receiver has never confirmed as firing. */
  private final Set<String> unannounced = new HashSet<>();

  private Receipt receipt;

  /** Firing alerts that this server sent first, as a stand-in: no other server knows of that. */
  private final Set<String> sentAsStandIn = new HashSet<>();

  /** The last evaluation that was sent in an earlier epoch; 0 once this server has passed it. */
  private long inheritedAt;

  /**
   * @param inherited the receipt from earlier epochs
   * @param receiptWriter persists a change, given the receipts before and after it
   */
  NotificationLog(Receipt inherited, BiConsumer<Receipt, Receipt> receiptWriter) {
    this.receipt = inherited;
    this.inheritedAt = inherited.unixMillis();
    this.receiptWriter = receiptWriter;
    inherited.alerts().keySet().stream()
        .filter(fingerprint -> inherited.firing(fingerprint).isPresent())
        .forEach(fingerprint -> localStarts.put(fingerprint, 0L));
  }

  /** A modifiable copy of the fingerprints that need a resolution, now or later. */
  Set<String> fingerprints() {
    Set<String> all = new HashSet<>(pendingResolutions.keySet());
    receipt
        .alerts()
        .forEach((fingerprint, entry) -> {
          if (!entry.alert().isResolved()) {
            all.add(fingerprint);
          }
        });
    return all;
  }

  Receipt receipt() {
    return receipt;
  }

  /** Whether nothing was ever sent, so that the stored receipt cannot be behind this log. */
  boolean isUnused() {
    return receipt.alerts().isEmpty();
  }

  /** Compares an alert with the receipt. Returns nothing if it does not concern the receiver. */
  Optional<AlertStatus> compare(
      AlertSource source,
      String fingerprint,
      NotificationPolicy policy,
      Receipts.Role role,
      long now) {
    Optional<AlertStatus> status = compare(source, fingerprint, policy, now);
    if (status.isEmpty()) {
      unannounced.remove(fingerprint);
    } else if (source.isRule() && role != Receipts.Role.FORMER_STAND_IN) {
      return Optional.of(firingFirst(fingerprint, status.get(), policy, now));
    }
    return status.map(one -> permitted(role, fingerprint, one));
  }

  /**
   * An alert can resolve before it is sent: a stalled server runs two evaluations in a row, a root
   * cause is slow, or the receiver is down. PagerDuty would then get only the resolution, and page
   * nobody. So the alert is due as firing, and its resolution follows once that is confirmed.
   */
  private AlertStatus firingFirst(
      String fingerprint, AlertStatus status, NotificationPolicy policy, long now) {
    // An Alertmanager has no stored receipts, so an earlier leader may have sent it a past alert.
    boolean mayBeSent =
        status.alert.isResolved() && policy.destination() instanceof Destination.Alertmanager;
    if (status.known == null && !mayBeSent) {
      unannounced.add(fingerprint);
    }
    return unannounced.contains(fingerprint) && policy.needsFiring(status.alert, now)
        ? status.with(status.alert.firing()).with(Urgency.DUE)
        : status;
  }

  private Optional<AlertStatus> compare(
      AlertSource source, String fingerprint, NotificationPolicy policy, long now) {
    boolean isBehind = isBehind(source, now);
    Receipt.Entry known = receipt.firing(fingerprint).orElse(null);
    if (known == null) {
      return isBehind ? Optional.empty() : ofUnknown(source, fingerprint, policy, now);
    }
    if (isBehind || (!source.alerts().containsKey(fingerprint) && isPending(source, fingerprint))) {
      AlertSource.ObservedAlert alert = AlertSource.ObservedAlert.of(known.alert());
      return Optional.of(new AlertStatus(alert, known.group(), known, Urgency.HELD, Duration.ZERO));
    }
    return Optional.of(ofKnown(source, fingerprint, known, policy, now));
  }

  /** A former stand-in only resolves the alerts that no other server knows to be sent. */
  AlertStatus permitted(Receipts.Role role, String fingerprint, AlertStatus status) {
    boolean maySend =
        role != Receipts.Role.FORMER_STAND_IN
            || (status.alert.isResolved() && sentAsStandIn.contains(fingerprint));
    return maySend ? status : status.notDue();
  }

  private boolean isPending(AlertSource source, String fingerprint) {
    return source.pending().contains(fingerprint) && !pendingResolutions.containsKey(fingerprint);
  }

  /**
   * Whether the previous leader had seen this evaluation or a later one. A closed incident is never
   * behind, because a leader has applied all documents, and so any reopening.
   */
  private boolean isBehind(AlertSource source, long now) {
    boolean isFinal = source.isIncident() && source.isOver();
    if (isFinal || source.unixMillis() > inheritedAt || inheritedAt - now > AHEAD_MAX.toMillis()) {
      inheritedAt = 0;
    }
    return inheritedAt != 0;
  }

  /** An alert already sent keeps its group, and its resolution is sent even if routes change. */
  private AlertStatus ofKnown(
      AlertSource source,
      String fingerprint,
      Receipt.Entry known,
      NotificationPolicy policy,
      long now) {
    AlertSource.ObservedAlert alert =
        withNotifiedStart(fingerprint, currentState(source, fingerprint, known), known);
    Optional<Route> route = policy.routes().apply(alert.labels());
    if (route.isEmpty() && source.isIncident() && !known.alert().labels().isEmpty()) {
      // A route for warnings keeps an incident that has become critical, as a warning.
      route = policy.routes().apply(Labels.of(known.alert().labels()));
      alert = alert.labelledAs(known.alert());
    }
    Route timing = route.orElse(Route.EVERYTHING);
    Urgency urgency = Urgency.HELD;
    if (alert.isResolved()) {
      urgency = policy.urgencyOfChange(alert, timing, now);
    } else if (route.isPresent()) {
      urgency = policy.urgencyOfRepeat(source, alert, timing, known, now);
    }
    return new AlertStatus(alert, known.group(), known, urgency, policy.groupInterval(timing));
  }

  /** Replicas can disagree on when an alert started: the receiver keeps the time it was sent. */
  private AlertSource.ObservedAlert withNotifiedStart(
      String fingerprint, AlertSource.ObservedAlert alert, Receipt.Entry known) {
    localStarts.replace(fingerprint, 0L, alert.startsAt());
    long notifiedStart = known.alert().startsAt();
    boolean isSameAlert = localStarts.getOrDefault(fingerprint, -1L) == alert.startsAt();
    return isSameAlert && (!alert.isResolved() || notifiedStart < alert.resolvedAt())
        ? alert.startingAt(notifiedStart)
        : alert;
  }

  /** Returns the alert's current state. An alert that this server does not have is resolved. */
  private AlertSource.ObservedAlert currentState(
      AlertSource source, String fingerprint, Receipt.Entry known) {
    AlertSource.ObservedAlert observed = source.alerts().get(fingerprint);
    if (observed != null && !observed.isResolved()) {
      pendingResolutions.remove(fingerprint);
      return observed;
    }
    return pendingResolutions.computeIfAbsent(
        fingerprint,
        _ ->
            observed != null
                ? observed
                : AlertSource.ObservedAlert.of(known.alert().resolved(source.unixMillis())));
  }

  private Optional<AlertStatus> ofUnknown(
      AlertSource source, String fingerprint, NotificationPolicy policy, long now) {
    AlertSource.ObservedAlert missed = pendingResolutions.remove(fingerprint);
    AlertSource.ObservedAlert alert = source.alerts().getOrDefault(fingerprint, missed);
    if (alert == null
        || (alert.isResolved()
            && receipt.hasSentResolution(fingerprint, alert.startsAt(), alert.resolvedAt()))) {
      return Optional.empty();
    }
    Route route = policy.routes().apply(alert.labels()).orElse(null);
    if (route == null || (alert.isResolved() && !policy.hasMissed(alert, route))) {
      return Optional.empty();
    }
    Urgency urgency = policy.urgencyOfChange(alert, route, now);
    if (alert.isResolved() && urgency == Urgency.DUE) {
      pendingResolutions.put(fingerprint, alert);
    }
    return Optional.of(
        new AlertStatus(
            alert, route.group(alert.labels()), null, urgency, policy.groupInterval(route)));
  }

  /** Records alerts that the receiver has accepted. */
  void onAccepted(Map<String, Receipt.Entry> alerts, Receipts.Role role) {
    noteSender(alerts.keySet(), role);
    store(receipt.with(alerts));
    unannounced.removeAll(alerts.keySet());
    alerts.forEach((fingerprint, entry) -> {
      if (entry.alert().isResolved()) {
        sentAsStandIn.remove(fingerprint);
        pendingResolutions.remove(fingerprint);
        localStarts.remove(fingerprint);
      }
    });
  }

  /**
   * Records alerts that the receiver has not confirmed, which stay due.
   *
   * @param onDropped gets the number of resolutions that are given up, if there are any
   */
  void onFailed(
      Map<String, Receipt.Entry> alerts, Receipts.Role role, long now, IntConsumer onDropped) {
    noteSender(alerts.keySet(), role);
    store(receipt.withUnconfirmed(alerts));
    long evaluatedAt =
        alerts.values().stream().mapToLong(Receipt.Entry::notifiedAt).max().orElse(now);
    Map<String, Receipt.Entry> dropped = expiredResolutions(evaluatedAt, now);
    if (!dropped.isEmpty()) {
      onAccepted(dropped, role);
      onDropped.accept(dropped.size());
    }
  }

  /** Includes the groups that were not tried, because they can appear faster than requests fail. */
  private Map<String, Receipt.Entry> expiredResolutions(long evaluatedAt, long now) {
    // The oldest resolutions are most likely those of alerts that the receiver did get.
    int excess = pendingResolutions.size() - PENDING_RESOLUTIONS_MAX;
    Map<String, Receipt.Entry> expired = new HashMap<>();
    pendingResolutions.entrySet().stream()
        .sorted(Comparator.comparingLong(each -> -each.getValue().startsAt()))
        .forEachOrdered(each -> {
          long ageMillis = now - each.getValue().resolvedAt();
          if (expired.size() < excess || ageMillis > RESOLUTION_RETENTION.toMillis()) {
            NotifiedAlert alert = each.getValue().notified().get();
            expired.put(each.getKey(), new Receipt.Entry(alert, new TreeMap<>(), evaluatedAt));
          }
        });
    return expired;
  }

  private void noteSender(Set<String> fingerprints, Receipts.Role role) {
    if (role != Receipts.Role.HOLDER) {
      fingerprints.stream()
          .filter(one -> receipt.firing(one).isEmpty())
          .forEach(sentAsStandIn::add);
    }
  }

  /** Makes the resolutions due that another log's receiver has not confirmed. */
  void adoptResolutions(NotificationLog other) {
    Map<String, Receipt.Entry> alerts = new HashMap<>();
    other
        .pendingResolutions
        .keySet()
        .forEach(fingerprint ->
            other
                .receipt
                .firing(fingerprint)
                .ifPresent(entry -> alerts.put(fingerprint, entry.unconfirmed())));
    pendingResolutions.putAll(other.pendingResolutions);
    store(receipt.withUnconfirmed(alerts));
  }

  /**
   * The time of the last resolution that the receiver has not confirmed. It is later than the
   * receipt, so that a source with this time is not {@linkplain #isBehind behind}.
   */
  OptionalLong lastPendingResolution() {
    return pendingResolutions.isEmpty()
        ? OptionalLong.empty()
        : pendingResolutions.values().stream()
            .mapToLong(alert -> Math.max(alert.resolvedAt(), receipt.unixMillis() + 1))
            .max();
  }

  private void store(Receipt next) {
    if (!next.equals(receipt)) {
      receiptWriter.accept(receipt, next);
      receipt = next;
    }
  }
}
