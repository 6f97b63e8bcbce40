package io.heliograph.alerting.notification;

import io.heliograph.alerting.notification.Policy.Urgency;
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
 * One receiver's knowledge of one subject in an epoch. Confined to one thread at a time, but for
 * {@link #onTaken} and {@link #onDiscarded}, which the outbox calls.
 */
final class Knowledge {

  /** A receipt that is further ahead was written by a clock that was wrong. */
  private static final Duration AHEAD_MAX = Duration.ofMinutes(5);

  /**
   * An alert that matters to the receiver.
   *
   * @param group the labels of its group; none if that is its subject
   * @param isKnown whether the receiver takes it for firing
   */
  record Standing(
      String fingerprint,
      Subject.Seen alert,
      SortedMap<String, String> group,
      boolean isKnown,
      Urgency urgency) {}

  private final Consumer<Receipt> keeping;

  /** The ends of alerts that the receiver takes for firing: it may be told days later. */
  private final Map<String, Subject.Seen> ends = new HashMap<>();

  /** When this server saw the alerts start that an earlier epoch left firing; 0 until it has. */
  private final Map<String, Long> localStarts = new HashMap<>();

  /** Once it has taken the messages that wait. */
  private Receipt sent;

  /** Written by the outbox's thread. */
  private volatile Receipt taken;

  private final AtomicBoolean hasDiscarded = new AtomicBoolean();

  /** Firing alerts that this server sent first, as a stand-in: no other server knows of that. */
  private final Set<String> sentAsStandIn = new HashSet<>();

  /** The evaluation that was told last in an earlier epoch; 0 when this server has passed it. */
  private long inheritedAt;

  /**
   * @param inherited from earlier epochs
   * @param keeping has a receipt kept
   */
  Knowledge(Receipt inherited, Consumer<Receipt> keeping) {
    this.sent = inherited;
    this.taken = inherited;
    this.inheritedAt = inherited.unixMillis();
    this.keeping = keeping;
    inherited.alerts().keySet().stream()
        .filter(fingerprint -> inherited.firing(fingerprint).isPresent())
        .forEach(fingerprint -> localStarts.put(fingerprint, 0L));
  }

  /** Compares a subject with what the receiver knows. */
  List<Standing> compare(Subject subject, Policy policy, long now) {
    if (hasDiscarded.getAndSet(false)) {
      sent = taken;
    }
    boolean isBehind = isBehind(subject, now);
    List<Standing> all = new ArrayList<>();
    Set<String> fingerprints = new HashSet<>(sent.alerts().keySet());
    fingerprints.addAll(subject.alerts().keySet());
    for (String fingerprint : fingerprints) {
      Receipt.Entry known = sent.firing(fingerprint).orElse(null);
      Subject.Seen seen = subject.alerts().get(fingerprint);
      if (known != null && (isBehind || (seen == null && isPending(subject, fingerprint)))) {
        Subject.Seen alert = Subject.Seen.of(known.alert());
        all.add(new Standing(fingerprint, alert, known.group(), true, Urgency.HELD));
      } else if (known != null) {
        all.add(ofKnown(subject, fingerprint, known, policy, now));
      } else if (seen != null && !isBehind) {
        ofUnknown(fingerprint, seen, policy, now).ifPresent(all::add);
      }
    }
    return all;
  }

  private boolean isPending(Subject subject, String fingerprint) {
    return subject.pending().contains(fingerprint) && !ends.containsKey(fingerprint);
  }

  /** The server that told it has seen as much as this one, or more; but no incident opens again. */
  private boolean isBehind(Subject subject, long now) {
    boolean isFinal = subject.isIncident() && subject.isOver();
    if (isFinal || subject.unixMillis() > inheritedAt || inheritedAt - now > AHEAD_MAX.toMillis()) {
      inheritedAt = 0;
    }
    return inheritedAt != 0;
  }

  /** It stays in its group, and its end is told, whatever has become of the routes. */
  private Standing ofKnown(
      Subject subject, String fingerprint, Receipt.Entry known, Policy policy, long now) {
    Subject.Seen alert =
        withNotifiedStart(fingerprint, present(subject, fingerprint, known), known);
    Optional<Route> route = policy.routes().apply(alert.labels());
    Urgency urgency =
        alert.isResolved()
            ? policy.ofNews(alert, route.orElse(Route.EVERYTHING), now)
            : route
                .map(one -> policy.ofKnown(subject, alert, one, known.toldAt(), now))
                .orElse(Urgency.HELD);
    return new Standing(fingerprint, alert, known.group(), true, urgency);
  }

  /** Replicas can disagree on when an alert started: the receiver keeps the time it was sent. */
  private Subject.Seen withNotifiedStart(
      String fingerprint, Subject.Seen alert, Receipt.Entry known) {
    localStarts.replace(fingerprint, 0L, alert.startsAt());
    long notifiedStart = known.alert().startsAt();
    boolean isSameAlert = localStarts.getOrDefault(fingerprint, -1L) == alert.startsAt();
    return isSameAlert && (!alert.isResolved() || notifiedStart < alert.resolvedAt())
        ? alert.startingAt(notifiedStart)
        : alert;
  }

  /** An alert that this server knows nothing of has ended. */
  private Subject.Seen present(Subject subject, String fingerprint, Receipt.Entry known) {
    Subject.Seen seen = subject.alerts().get(fingerprint);
    if (seen != null && !seen.isResolved()) {
      ends.remove(fingerprint);
      return seen;
    }
    return ends.computeIfAbsent(
        fingerprint,
        _ -> seen != null ? seen : Subject.Seen.of(known.alert().resolved(subject.unixMillis())));
  }

  private Optional<Standing> ofUnknown(
      String fingerprint, Subject.Seen alert, Policy policy, long now) {
    if (alert.isResolved() && sent.knowsEnd(fingerprint, alert.startsAt(), alert.resolvedAt())) {
      return Optional.empty();
    }
    return policy
        .routes()
        .apply(alert.labels())
        .filter(route -> !alert.isResolved() || policy.hasMissed(alert, route))
        .map(route ->
            new Standing(
                fingerprint,
                alert,
                route.group(alert.labels()),
                false,
                policy.ofNews(alert, route, now)));
  }

  /** Notes alerts that are in messages now. */
  void onSent(Map<String, Receipt.Entry> alerts, Receipts.Role role) {
    if (role != Receipts.Role.HOLDER) {
      alerts.keySet().stream()
          .filter(fingerprint -> sent.firing(fingerprint).isEmpty())
          .forEach(sentAsStandIn::add);
    }
    sent = sent.with(alerts);
    sentAsStandIn.removeIf(fingerprint -> sent.firing(fingerprint).isEmpty());
    ends.keySet().removeAll(alerts.keySet());
    localStarts.keySet().removeIf(fingerprint -> sent.firing(fingerprint).isEmpty());
  }

  /** Whether an alert has resolved that only this server knows was sent. */
  boolean isOwnToResolve(Standing standing) {
    return standing.alert().isResolved() && sentAsStandIn.contains(standing.fingerprint());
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

  /** Notes alerts that the receiver has taken, and has that kept. */
  void onTaken(Map<String, Receipt.Entry> alerts) {
    taken = taken.with(alerts);
    keeping.accept(taken);
  }
}
