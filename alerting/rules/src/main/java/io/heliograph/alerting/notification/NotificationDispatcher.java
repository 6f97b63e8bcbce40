package io.heliograph.alerting.notification;

import io.heliograph.alerting.delivery.Outbox;
import io.heliograph.alerting.evaluation.Alert;
import io.heliograph.promql.series.Labels;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Dispatches notifications about a tenant's rules and incidents to its receivers. Thread-safe. */
final class NotificationDispatcher {

  /*
   * Sending only the changes since the last evaluation would lose changes made while there is no
   * leader, suppressed notifications, and messages that a stopped server had not delivered. So each
   * server tracks the state of all alert sources, and the leader sends each receiver the difference
   * between that state and the state that the receiver has accepted. The leader reads the latter
   * from the receipts at the start of its epoch, and then keeps it in memory.
   */

  /** Alert sources expire after this time; rules are evaluated at least once per day. */
  private static final Duration SOURCE_EXPIRY = Duration.ofHours(25);

  /**
   * A receiver with its outbox.
   *
   * @param name its name for users, which is unique within the tenant
   * @param owner the name of its document; empty for a receiver from the settings
   * @param routes returns an alert's route, as in {@link NotificationPolicy}
   */
  record Receiver(
      String name, String owner, Outbox outbox, Function<Labels, Optional<Route>> routes) {

    /** Identifies its receipts. */
    String identity() {
      return owner + " " + outbox.destination().identity();
    }

    /** A receiver does not get the alert about its own failure, which would keep that alive. */
    Optional<Route> route(Labels labels) {
      return ReceiverFailure.isAlertAbout(name, labels) ? Optional.empty() : routes.apply(labels);
    }
  }

  private final Notification.Tenant tenant;
  private final BiPredicate<Labels, Long> silences;

  /** Its monitor guards all fields below. */
  private final AlertSources sources = new AlertSources();

  /** The latest evaluations of sources whose alerts are kept firing because data is missing. */
  private final Map<String, AlertSource> postponed = new HashMap<>();

  private Map<String, Subscription> subscriptions = Map.of();
  private long resolutionCount;

  /**
   * The count at the last {@link #repeat}. After a restart, a rule file's alert can resolve before
   * the first round has loaded the receivers, and those are not new.
   */
  private long resolutionsBeforeRound;

  /**
   * @param silences tests whether labels are silenced at a given time
   */
  NotificationDispatcher(Notification.Tenant tenant, BiPredicate<Labels, Long> silences) {
    this.tenant = tenant;
    this.silences = silences;
  }

  /** Replaces the receivers. */
  void use(List<Receiver> receivers) {
    synchronized (sources) {
      Map<String, Subscription> next = new HashMap<>();
      Set<String> identities = new HashSet<>();
      for (Receiver receiver : receivers) {
        if (identities.add(receiver.identity())) {
          next.put(receiver.name, subscribe(receiver, subscriptions.get(receiver.name)));
        }
      }
      subscriptions.forEach((name, earlier) -> {
        if (!earlier.equals(next.get(name))) {
          earlier.cancel();
        }
      });
      subscriptions = next;
    }
  }

  private Subscription subscribe(Receiver receiver, @Nullable Subscription known) {
    if (known != null && known.receiver().outbox.equals(receiver.outbox)) {
      known.use(receiver);
      return known;
    }
    NotificationPolicy policy =
        new NotificationPolicy(
            receiver.outbox.destination(), receiver::route, silences, resolutionsBeforeRound);
    Subscription subscription = new Subscription(receiver, policy, tenant, sources);
    if (known != null) {
      subscription.succeed(known);
    }
    return subscription;
  }

  /** Records a source's current state, and sends the notifications that are due for it. */
  void put(AlertSource evaluated) {
    synchronized (sources) {
      Optional<AlertSource> before = sources.find(evaluated.key());
      Map<String, AlertSource.ObservedAlert> earlier =
          before.map(AlertSource::alerts).orElse(Map.of());
      AlertSource source = withResolutions(keptFiring(evaluated, earlier), earlier);
      sources.put(source);
      ifSending(each -> each.update(source, before.isEmpty()));
    }
  }

  private void ifSending(Consumer<Subscription> action) {
    long epoch = tenant.receipts().epoch();
    Receipts.Role role = tenant.receipts().role();
    for (Subscription each : subscriptions.values()) {
      if (each.lead(epoch, role)) {
        action.accept(each);
      }
    }
  }

  /** The receivers that fail on this server. */
  List<ReceiverFailure> failures() {
    synchronized (sources) {
      return subscriptions.values().stream().flatMap(each -> each.failure().stream()).toList();
    }
  }

  /** The sources that have ended without all receivers knowing, as {@link Undelivered.Ended}. */
  List<AlertSource> unresolved() {
    synchronized (sources) {
      Map<String, Long> ends = new TreeMap<>();
      subscriptions
          .values()
          .forEach(each -> each.forEachUnresolved((key, time) -> ends.merge(key, time, Math::max)));
      List<AlertSource> ended = new ArrayList<>();
      ends.forEach((key, time) ->
          sources
              .find(key)
              .filter(AlertSource::isOver)
              .ifPresent(source -> ended.add(source.endedAt(time))));
      return ended;
    }
  }

  /** Continues a team's part of the state that an earlier leader has stored. */
  void inherit(Undelivered stored, String team, long now) {
    synchronized (sources) {
      sources.tick(now);
      for (Undelivered.Ended ended : stored.ended()) {
        if (ended.team().equals(team) && sources.find(ended.source().key()).isEmpty()) {
          put(ended.source());
        }
      }
      ifSending(each ->
          stored.failures().stream()
              .filter(one -> one.team().equals(team) && one.receiver().equals(each.receiver().name))
              .forEach(each::inherit));
    }
  }

  /** Whether a source's latest state is from a later time than the given one. */
  boolean hasLater(AlertSource source) {
    synchronized (sources) {
      return sources
          .find(source.key())
          .filter(it -> it.unixMillis() > source.unixMillis())
          .isPresent();
    }
  }

  /** The labels of the alerts that fire. */
  List<Labels> firing() {
    synchronized (sources) {
      return sources.all().stream().flatMap(AlertSource::firingLabels).toList();
    }
  }

  /** The firing alerts and open incidents that a silence matches. */
  Stream<SilenceMatch> matches(Silence silence) {
    List<AlertSource> all;
    synchronized (sources) {
      all = List.copyOf(sources.all());
    }
    return all.stream().flatMap(source -> SilenceMatch.of(silence, source));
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
          } else if (alert.isResolved() && earlier != null && !isSilenced(evaluated, alert)) {
            number = ++resolutionCount;
          }
          alerts.put(fingerprint, alert.numbered(number));
        });
    return evaluated.with(alerts);
  }

  private boolean isSilenced(AlertSource source, AlertSource.ObservedAlert alert) {
    return source.incident() == null
        ? silences.test(alert.labels(), source.unixMillis())
        : source.incident().labels().get().coveringAll(source.unixMillis()).isPresent();
  }

  private static boolean isOld(long unixMillis, long now) {
    return now - unixMillis > Alert.RESOLVED_RETENTION.toMillis();
  }

  /** Sends the messages that became due between evaluations, and forgets finished alerts. */
  void repeat(long now) {
    synchronized (sources) {
      resolutionsBeforeRound = resolutionCount;
      sources.tick(now);
      if (!tenant.receipts().isDataMissing()) {
        List.copyOf(postponed.values()).forEach(this::put);
      }
      ifSending(Subscription::sweep);
      for (AlertSource expired :
          sources.all().stream().filter(one -> isForgotten(one, now)).toList()) {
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
