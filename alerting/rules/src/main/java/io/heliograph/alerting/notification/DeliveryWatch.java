package io.heliograph.alerting.notification;

import io.heliograph.alerting.message.UiLinks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Reports the notifications of a tenant that do not arrive. The leader raises the built-in alert of
 * failing receivers, and stores {@link Undelivered} for the other servers and its successor.
 * Thread-safe.
 */
final class DeliveryWatch {

  private static final String DOCUMENT = "undelivered";

  /** Most resolutions are delivered within this time, and need no write. */
  private static final Duration RESOLUTION_AGE_MIN = Duration.ofSeconds(1);

  /** The time between writes while resolutions drain. A new one does not wait for it. */
  private static final Duration WRITE_INTERVAL = Duration.ofSeconds(10);

  /** Unchanged documents expire, so a lasting state is written again. */
  private static final Duration REWRITE_INTERVAL = Duration.ofHours(1);

  private final Receipts receipts;
  private final UiLinks pages;
  private final Supplier<Map<String, NotificationDispatcher>> dispatchers;
  private final NotificationDispatcher local;

  /** This field and all below are guarded by this. */
  private long epoch;

  private Undelivered stored = Undelivered.NONE;
  private long storedAt;

  /**
   * @param dispatchers by team; the tenant's own has the empty name
   * @param local sends this server's own alerts to the tenant's receivers
   */
  DeliveryWatch(
      Receipts receipts,
      UiLinks pages,
      Supplier<Map<String, NotificationDispatcher>> dispatchers,
      NotificationDispatcher local) {
    this.receipts = receipts;
    this.pages = pages;
    this.dispatchers = dispatchers;
    this.local = local;
  }

  /** Must be called every second, after the receivers are loaded. */
  synchronized void update(long now) {
    long currentEpoch = receipts.epoch();
    if (currentEpoch == 0) {
      return;
    }
    if (currentEpoch != epoch) {
      stored = read();
      dispatchers.get().forEach((team, dispatcher) -> dispatcher.inherit(stored, team, now));
      epoch = currentEpoch;
    }
    List<ReceiverFailure> lasting = currentFailures().filter(one -> one.isLasting(now)).toList();
    dispatchers.get().forEach((team, dispatcher) -> dispatcher.put(alerts(lasting, team, now)));
    Undelivered current = new Undelivered(lasting, ended(now - RESOLUTION_AGE_MIN.toMillis()));
    if (isWriteDue(current, Math.abs(now - storedAt))) {
      store(current);
      storedAt = now;
    }
  }

  private boolean isWriteDue(Undelivered current, long ageMillis) {
    if (current.equals(stored)) {
      return ageMillis >= REWRITE_INTERVAL.toMillis() && !current.equals(Undelivered.NONE);
    }
    return ageMillis >= WRITE_INTERVAL.toMillis()
        || !current.failures().equals(stored.failures())
        || !stored.endedKeys().containsAll(current.endedKeys());
  }

  /** Stores even the newest undelivered resolutions, because the server stops. */
  synchronized void onClose() {
    Undelivered current = new Undelivered(stored.failures(), ended(Long.MAX_VALUE));
    if (epoch != 0 && epoch == receipts.epoch() && !current.equals(stored)) {
      store(current);
    }
  }

  private void store(Undelivered current) {
    receipts.put(DOCUMENT, current::toJson, epoch);
    stored = current;
  }

  private Stream<ReceiverFailure> currentFailures() {
    Map<String, ReceiverFailure> byName = new TreeMap<>();
    local.failures().forEach(one -> byName.put(one.receiver(), one));
    dispatchers
        .get()
        .forEach((team, dispatcher) ->
            dispatcher
                .failures()
                .forEach(one ->
                    byName.merge(one.receiver(), one.ownedBy(team), ReceiverFailure::continuing)));
    return byName.values().stream();
  }

  private List<Undelivered.Ended> ended(long untilUnixMillis) {
    List<Undelivered.Ended> ended = new ArrayList<>();
    dispatchers
        .get()
        .forEach((team, dispatcher) ->
            dispatcher.unresolved().stream()
                .filter(source -> source.unixMillis() <= untilUnixMillis)
                .forEach(source -> ended.add(new Undelivered.Ended(team, source))));
    return ended;
  }

  /** A team is notified of its own receivers, and the tenant of all. */
  private AlertSource alerts(List<ReceiverFailure> failures, String team, long now) {
    return AlertSource.ofFailingReceivers(
        failures.stream()
            .filter(one -> team.isEmpty() || team.equals(one.team()))
            .map(one -> one.toAlert(pages))
            .toList(),
        now);
  }

  /** The state that the leader has stored. Takes no lock. */
  Undelivered read() {
    return receipts.find(DOCUMENT).map(Undelivered::read).orElse(Undelivered.NONE);
  }
}
