package io.heliograph.alerting.notification;

import io.heliograph.alerting.notification.NotificationPolicy.Urgency;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * The notification log of one receiver for one alert source in one epoch. Confined to one thread at
 * a time, except for {@link #onAccepted} and {@link #onDiscarded}, which the outbox calls.
 */
final class NotificationLog {

  /** A receipt further in the future than this was written with a wrong clock. */
  private static final Duration AHEAD_MAX = Duration.ofMinutes(5);

  /**
   * An alert that is relevant to the receiver.
   *
   * @param group the labels of its group; empty if it is grouped by source
   * @param isKnown whether the receiver considers it firing
   */
  record AlertStatus(
      String fingerprint,
      AlertSource.ObservedAlert alert,
      SortedMap<String, String> group,
      boolean isKnown,
      Urgency urgency) {}

  private final Consumer<Receipt> receiptWriter;

  /** Resolved alerts that the receiver still considers firing. Notification can be days later. */
  private final Map<String, AlertSource.ObservedAlert> pendingResolutions = new HashMap<>();

  /** This server's start times for alerts that an earlier epoch left firing; 0 until it has one. */
  private final Map<String, Long> localStarts = new HashMap<>();

  /** The receiver's state once it has accepted all queued messages. */
  private Receipt sent;

  /** The state that the receiver has accepted. Written by the outbox's thread. */
  private volatile Receipt accepted;

  private final AtomicBoolean hasDiscarded = new AtomicBoolean();

  /** Firing alerts that this server sent first, as a stand-in: no other server knows of that. */
  private final Set<String> sentAsStandIn = new HashSet<>();

  /** The last evaluation that was sent in an earlier epoch; 0 once this server has passed it. */
  private long inheritedAt;

  /**
   * @param inherited the receipt from earlier epochs
   * @param receiptWriter persists a receipt
   */
  NotificationLog(Receipt inherited, Consumer<Receipt> receiptWriter) {
    this.sent = inherited;
    this.accepted = inherited;
    this.inheritedAt = inherited.unixMillis();
    this.receiptWriter = receiptWriter;
    inherited.alerts().keySet().stream()
        .filter(fingerprint -> inherited.firing(fingerprint).isPresent())
        .forEach(fingerprint -> localStarts.put(fingerprint, 0L));
  }

  /** Compares an alert source with the state that was sent to the receiver. */
  List<AlertStatus> compare(AlertSource source, NotificationPolicy policy, long now) {
    if (hasDiscarded.getAndSet(false)) {
      sent = accepted;
    }
    boolean isBehind = isBehind(source, now);
    List<AlertStatus> all = new ArrayList<>();
    Set<String> fingerprints = new HashSet<>(sent.alerts().keySet());
    fingerprints.addAll(source.alerts().keySet());
    for (String fingerprint : fingerprints) {
      Receipt.Entry known = sent.firing(fingerprint).orElse(null);
      AlertSource.ObservedAlert observed = source.alerts().get(fingerprint);
      if (known != null && (isBehind || (observed == null && isPending(source, fingerprint)))) {
        AlertSource.ObservedAlert alert = AlertSource.ObservedAlert.of(known.alert());
        all.add(new AlertStatus(fingerprint, alert, known.group(), true, Urgency.HELD));
      } else if (known != null) {
        all.add(ofKnown(source, fingerprint, known, policy, now));
      } else if (observed != null && !isBehind) {
        ofUnknown(fingerprint, observed, policy, now).ifPresent(all::add);
      }
    }
    return all;
  }

  private boolean isPending(AlertSource source, String fingerprint) {
    return source.pending().contains(fingerprint) && !pendingResolutions.containsKey(fingerprint);
  }

  /**
   * Whether the previous leader had seen this evaluation or a later one. A closed incident is never
   * behind, because incidents do not reopen.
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
    Urgency urgency =
        alert.isResolved()
            ? policy.urgencyOfChange(alert, route.orElse(Route.EVERYTHING), now)
            : route
                .map(one -> policy.urgencyOfRepeat(source, alert, one, known, now))
                .orElse(Urgency.HELD);
    return new AlertStatus(fingerprint, alert, known.group(), true, urgency);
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
      String fingerprint, AlertSource.ObservedAlert alert, NotificationPolicy policy, long now) {
    if (alert.isResolved()
        && sent.hasSentResolution(fingerprint, alert.startsAt(), alert.resolvedAt())) {
      return Optional.empty();
    }
    return policy
        .routes()
        .apply(alert.labels())
        .filter(route -> !alert.isResolved() || policy.hasMissed(alert, route))
        .map(route ->
            new AlertStatus(
                fingerprint,
                alert,
                route.group(alert.labels()),
                false,
                policy.urgencyOfChange(alert, route, now)));
  }

  /** Records alerts that have been queued in messages. */
  void onSent(Map<String, Receipt.Entry> alerts, Receipts.Role role) {
    if (role != Receipts.Role.HOLDER) {
      alerts.keySet().stream()
          .filter(fingerprint -> sent.firing(fingerprint).isEmpty())
          .forEach(sentAsStandIn::add);
    }
    sent = sent.with(alerts);
    sentAsStandIn.removeIf(fingerprint -> sent.firing(fingerprint).isEmpty());
    pendingResolutions.keySet().removeAll(alerts.keySet());
    localStarts.keySet().removeIf(fingerprint -> sent.firing(fingerprint).isEmpty());
  }

  /** Whether an alert has resolved, and only this server knows that it was sent. */
  boolean needsResolutionFromThisServer(AlertStatus status) {
    return status.alert().isResolved() && sentAsStandIn.contains(status.fingerprint());
  }

  /**
   * Notes that a message was discarded while the lease was not held. The lease can return in the
   * same epoch, and the message is then due again.
   */
  void onDiscarded() {
    hasDiscarded.set(true);
  }

  boolean hasDiscarded() {
    return hasDiscarded.get();
  }

  /** Records alerts that the receiver has accepted, and persists the receipt. */
  void onAccepted(Map<String, Receipt.Entry> alerts) {
    accepted = accepted.with(alerts);
    receiptWriter.accept(accepted);
  }
}
