package io.heliograph.alerting.notification;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import io.heliograph.alerting.delivery.Destination;
import io.heliograph.alerting.delivery.Outbox;
import io.heliograph.alerting.notification.NotificationLog.AlertStatus;
import io.heliograph.alerting.notification.NotificationPolicy.Urgency;
import io.heliograph.promql.series.Labels;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * One receiver of a tenant, with its notification state in the current epoch. Confined to one
 * thread at a time.
 */
final class Subscription {

  private final String name;
  private final Outbox<Notification> outbox;
  private final Notification.Tenant tenant;

  /** The notification logs by alert source. */
  private final Map<String, NotificationLog> logs = new HashMap<>();

  /** Sources with alerts that may become due between evaluations. */
  private final Set<String> waiting = new HashSet<>();

  private NotificationPolicy policy;
  private long epoch;

  /** The epoch in which all sources were checked against the current routes. */
  private long sweptEpoch;

  /**
   * @param name identifies the receiver within the tenant; the same on all servers
   */
  Subscription(
      String name,
      Outbox<Notification> outbox,
      NotificationPolicy policy,
      Notification.Tenant tenant) {
    this.name = name;
    this.outbox = outbox;
    this.policy = policy;
    this.tenant = tenant;
  }

  Outbox<Notification> outbox() {
    return outbox;
  }

  /** Replaces the routes. */
  void use(Function<Labels, Optional<Route>> routes) {
    policy =
        new NotificationPolicy(
            policy.destination(), routes, policy.silences(), policy.endsBefore());
    sweptEpoch = 0;
  }

  /** Sends notifications that became due between evaluations. A new epoch checks all sources. */
  void sweep(Collection<AlertSource> all, long currentEpoch, long now) {
    boolean isNew = sweptEpoch != currentEpoch;
    sweptEpoch = currentEpoch;
    for (AlertSource source : all) {
      NotificationLog notificationLog = logs.get(source.key());
      if (isNew
          || waiting.contains(source.key())
          || (notificationLog != null && notificationLog.hasDiscarded())) {
        sendDue(source, all, currentEpoch, now);
      }
    }
  }

  /** Sends a message for each group in which an alert of a source is due. */
  void sendDue(AlertSource source, Collection<AlertSource> all, long currentEpoch, long now) {
    if (epoch != currentEpoch) {
      epoch = currentEpoch;
      logs.clear();
    }
    Map<String, GroupMessage> due = new TreeMap<>();
    boolean spansSources = false;
    waiting.remove(source.key());
    boolean isResolvingOnly = tenant.receipts().role() == Receipts.Role.FORMER_STAND_IN;
    for (AlertStatus alert : notificationLog(source).compare(source, policy, now)) {
      if (alert.urgency() == Urgency.DUE
          && (!isResolvingOnly || notificationLog(source).needsResolutionFromThisServer(alert))) {
        due.computeIfAbsent(GroupMessage.id(source, alert), _ -> new GroupMessage(source, alert));
        spansSources |= !alert.group().isEmpty();
      } else if (alert.urgency() != Urgency.KNOWN) {
        waiting.add(source.key());
      }
    }
    if (!due.isEmpty()) {
      send(due, spansSources ? all : List.of(source), now);
    }
  }

  private void send(Map<String, GroupMessage> due, Collection<AlertSource> sources, long now) {
    for (AlertSource source : sources) {
      for (AlertStatus alert : notificationLog(source).compare(source, policy, now)) {
        GroupMessage message = due.get(GroupMessage.id(source, alert));
        if (message != null) {
          message.add(source, notificationLog(source), alert);
        }
      }
    }
    Map<NotificationLog, Map<String, Receipt.Entry>> sent = new HashMap<>();
    for (GroupMessage message : due.values()) {
      Notification notification = message.finish(tenant, epoch);
      notification
          .alerts()
          .forEach((each, notified) ->
              sent.computeIfAbsent(each, _ -> new HashMap<>()).putAll(notified));
      outbox.add(notification);
    }
    sent.forEach(
        (notificationLog, alerts) -> notificationLog.onSent(alerts, tenant.receipts().role()));
  }

  private NotificationLog notificationLog(AlertSource source) {
    return logs.computeIfAbsent(source.key(), this::inherit);
  }

  private NotificationLog inherit(String key) {
    if (policy.destination() instanceof Destination.Alertmanager) {
      return new NotificationLog(Receipt.NONE, _ -> {});
    }
    long inEpoch = epoch;
    return new NotificationLog(
        policy.destination() instanceof Destination.PagerDuty
            ? dueAgain(storedReceipt(key))
            : storedReceipt(key),
        receipt -> tenant.receipts().put(receiptName(key), ReceiptJson.write(receipt), inEpoch));
  }

  /**
   * A group may have been resolved before this server had evaluated all its rules. So its alerts
   * are triggered once more, which changes nothing if it is still open.
   */
  private static Receipt dueAgain(Receipt storedReceipt) {
    Map<String, Receipt.Entry> alerts = new HashMap<>(storedReceipt.alerts());
    alerts.replaceAll((_, notified) ->
        notified.group().isEmpty()
            ? notified
            : new Receipt.Entry(notified.alert(), notified.group(), Receipt.Entry.DUE_NOW));
    return new Receipt(storedReceipt.unixMillis(), alerts);
  }

  private Receipt storedReceipt(String key) {
    return tenant.receipts().find(receiptName(key)).map(ReceiptJson::read).orElse(Receipt.NONE);
  }

  private String receiptName(String key) {
    return Hashing.sha256().hashString(name + '\n' + key, UTF_8).toString().substring(0, 32);
  }

  /** Whether a source has notifications that are deferred. */
  boolean holds(AlertSource source) {
    return epoch == tenant.receipts().epoch() && waiting.contains(source.key());
  }

  /** Whether the stored receipt, from any server, still lists a firing alert of the source. */
  boolean awaitsEnd(AlertSource source) {
    return storedReceipt(source.key()).hasFiring();
  }

  /** Drops the state of a removed source. */
  void forget(AlertSource source) {
    logs.remove(source.key());
    waiting.remove(source.key());
  }
}
