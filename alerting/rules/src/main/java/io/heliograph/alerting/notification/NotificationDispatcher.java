package io.heliograph.alerting.notification;

import io.heliograph.alerting.delivery.Destination;
import io.heliograph.alerting.delivery.Outbox;
import io.heliograph.promql.series.Labels;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;

/** Dispatches notifications about a tenant's rules and incidents to its receivers. Thread-safe. */
final class NotificationDispatcher {

  /*
   * Sending only the changes since the last evaluation would lose changes made while there is no
   * leader, suppressed notifications, and messages that a stopped server had not delivered. So each
   * server tracks the state of all alert sources, and the leader sends each receiver the difference
   * between that state and the state that the receiver has accepted. The leader reads the latter
   * from the receipts at the start of its epoch, and then keeps it in memory.
   */

  /** How long a resolved alert is still sent to a receiver that was never notified of it. */
  private static final Duration RESOLVED_RETENTION = Duration.ofMinutes(15);

  /** Alert sources expire after this time; rules are evaluated at least once per day. */
  private static final Duration SOURCE_EXPIRY = Duration.ofHours(25);

  /**
   * A receiver with its outbox.
   *
   * @param owner the name of its document; empty for a receiver from the settings
   * @param routes returns an alert's route, as in {@link NotificationPolicy}
   */
  record Receiver(
      String owner, Outbox<Notification> outbox, Function<Labels, Optional<Route>> routes) {}

  private final Notification.Tenant tenant;
  private final BiPredicate<Labels, Long> silences;

  private final Object lock = new Object();

  /** The alert sources by key. This field and all below are guarded by the lock. */
  private final Map<String, AlertSource> sources = new TreeMap<>();

  /** The latest evaluations of sources whose alerts are kept firing because data is missing. */
  private final Map<String, AlertSource> postponed = new HashMap<>();

  private Map<String, Subscription> subscriptions = Map.of();
  private long resolutionCount;

  /**
   * @param silences tests whether labels are silenced at a given time
   */
  NotificationDispatcher(Notification.Tenant tenant, BiPredicate<Labels, Long> silences) {
    this.tenant = tenant;
    this.silences = silences;
  }

  /** Replaces the receivers. */
  void use(List<Receiver> receivers) {
    synchronized (lock) {
      Map<String, Subscription> next = new HashMap<>();
      for (Receiver receiver : receivers) {
        Destination destination = receiver.outbox.destination();
        String name = receiver.owner + " " + destination.identity();
        Subscription known = subscriptions.get(name);
        if (known != null && known.outbox().equals(receiver.outbox)) {
          known.use(receiver.routes);
          next.put(name, known);
        } else {
          NotificationPolicy policy =
              new NotificationPolicy(destination, receiver.routes, silences, resolutionCount);
          next.put(name, new Subscription(name, receiver.outbox, policy, tenant));
        }
      }
      subscriptions = next;
    }
  }

  /** Records a source's current state, and sends the notifications that are due for it. */
  void put(AlertSource evaluated) {
    synchronized (lock) {
      AlertSource before = sources.get(evaluated.key());
      Map<String, AlertSource.ObservedAlert> earlier = before == null ? Map.of() : before.alerts();
      AlertSource source = withResolutions(keptFiring(evaluated, earlier), earlier);
      sources.put(source.key(), source);
      long epoch = tenant.receipts().epoch();
      if (epoch != 0) {
        subscriptions
            .values()
            .forEach(each -> each.sendDue(source, sources.values(), epoch, source.unixMillis()));
      }
    }
  }

  /** The labels of the alerts that fire. */
  List<Labels> firing() {
    synchronized (lock) {
      return sources.values().stream()
          .flatMap(source -> source.alerts().values().stream())
          .filter(alert -> !alert.isResolved())
          .map(AlertSource.ObservedAlert::labels)
          .toList();
    }
  }

  /** During a log outage, a rule without a result says nothing about its alerts. */
  private AlertSource keptFiring(
      AlertSource evaluated, Map<String, AlertSource.ObservedAlert> before) {
    postponed.remove(evaluated.key());
    if (!tenant.receipts().isDataMissing()) {
      return evaluated;
    }
    Map<String, AlertSource.ObservedAlert> alerts = new HashMap<>(evaluated.alerts());
    before.forEach((fingerprint, earlier) -> {
      AlertSource.ObservedAlert alert = alerts.get(fingerprint);
      if (!earlier.isResolved() && (alert == null || alert.isResolved())) {
        alerts.put(fingerprint, earlier);
        postponed.put(evaluated.key(), evaluated);
      }
    });
    return evaluated.with(alerts);
  }

  /**
   * Numbers the newly resolved alerts, and keeps resolved ones that the rule has forgotten early.
   */
  private AlertSource withResolutions(
      AlertSource evaluated, Map<String, AlertSource.ObservedAlert> before) {
    long now = evaluated.unixMillis();
    Map<String, AlertSource.ObservedAlert> alerts = new HashMap<>(before);
    alerts.values().removeIf(alert -> !alert.isResolved() || isOld(alert.resolvedAt(), now));
    evaluated
        .alerts()
        .forEach((fingerprint, alert) -> {
          AlertSource.ObservedAlert earlier = before.get(fingerprint);
          long number = 0;
          if (alert.isResolved() && earlier != null && earlier.isResolved()) {
            number = earlier.endNumber();
          } else if (alert.isResolved() && earlier != null && !silences.test(alert.labels(), now)) {
            number = ++resolutionCount;
          }
          alerts.put(fingerprint, alert.numbered(number));
        });
    return evaluated.with(alerts);
  }

  private static boolean isOld(long unixMillis, long now) {
    return now - unixMillis > RESOLVED_RETENTION.toMillis();
  }

  /** Sends the messages that became due between evaluations, and forgets finished alerts. */
  void repeat(long now) {
    synchronized (lock) {
      if (!tenant.receipts().isDataMissing()) {
        List.copyOf(postponed.values()).forEach(this::put);
      }
      long epoch = tenant.receipts().epoch();
      if (epoch != 0) {
        subscriptions.values().forEach(each -> each.sweep(sources.values(), epoch, now));
      }
      for (AlertSource expired :
          sources.values().stream().filter(one -> isForgotten(one, now)).toList()) {
        sources.remove(expired.key());
        subscriptions.values().forEach(each -> each.forget(expired));
      }
    }
  }

  private boolean isForgotten(AlertSource source, long now) {
    boolean isStale = now - source.unixMillis() > SOURCE_EXPIRY.toMillis();
    if (!isOld(source.unixMillis() + source.interval().toMillis(), now) || !source.isOver()) {
      return isStale;
    }
    return subscriptions.values().stream()
        .noneMatch(each -> each.holds(source) || (!isStale && each.awaitsEnd(source)));
  }
}
