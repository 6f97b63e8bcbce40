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

  /** The notification logs by subject. */
  private final Map<String, NotificationLog> known = new HashMap<>();

  /** Subjects with alerts that may become due between evaluations. */
  private final Set<String> waiting = new HashSet<>();

  private NotificationPolicy policy;
  private long epoch;

  /** The epoch in which all subjects were checked against the current routes. */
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

  /** Sends notifications that became due between evaluations. A new epoch checks all subjects. */
  void sweep(Collection<AlertSource> all, long currentEpoch, long now) {
    boolean isNew = sweptEpoch != currentEpoch;
    sweptEpoch = currentEpoch;
    for (AlertSource subject : all) {
      NotificationLog notificationLog = known.get(subject.key());
      if (isNew
          || waiting.contains(subject.key())
          || (notificationLog != null && notificationLog.hasDiscarded())) {
        sendDue(subject, all, currentEpoch, now);
      }
    }
  }

  /** Sends a message for each group in which an alert of a subject is due. */
  void sendDue(AlertSource subject, Collection<AlertSource> all, long currentEpoch, long now) {
    if (epoch != currentEpoch) {
      epoch = currentEpoch;
      known.clear();
    }
    Map<String, GroupMessage> due = new TreeMap<>();
    boolean spansSubjects = false;
    waiting.remove(subject.key());
    boolean isResolvingOnly = tenant.receipts().role() == Receipts.Role.FORMER_STAND_IN;
    for (AlertStatus alert : notificationLog(subject).compare(subject, policy, now)) {
      if (alert.urgency() == Urgency.DUE
          && (!isResolvingOnly || notificationLog(subject).needsResolutionFromThisServer(alert))) {
        due.computeIfAbsent(GroupMessage.id(subject, alert), _ -> new GroupMessage(subject, alert));
        spansSubjects |= !alert.group().isEmpty();
      } else if (alert.urgency() != Urgency.KNOWN) {
        waiting.add(subject.key());
      }
    }
    if (!due.isEmpty()) {
      send(due, spansSubjects ? all : List.of(subject), now);
    }
  }

  private void send(Map<String, GroupMessage> due, Collection<AlertSource> subjects, long now) {
    for (AlertSource subject : subjects) {
      for (AlertStatus alert : notificationLog(subject).compare(subject, policy, now)) {
        GroupMessage message = due.get(GroupMessage.id(subject, alert));
        if (message != null) {
          message.add(subject, notificationLog(subject), alert);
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

  private NotificationLog notificationLog(AlertSource subject) {
    return known.computeIfAbsent(subject.key(), this::inherit);
  }

  private NotificationLog inherit(String key) {
    if (policy.destination() instanceof Destination.Alertmanager) {
      return new NotificationLog(Receipt.NONE, _ -> {});
    }
    long inEpoch = epoch;
    return new NotificationLog(
        policy.destination() instanceof Destination.PagerDuty ? dueAgain(kept(key)) : kept(key),
        receipt -> tenant.receipts().put(receiptName(key), ReceiptJson.write(receipt), inEpoch));
  }

  /**
   * A group may have been resolved before this server had evaluated all its rules. So its alerts
   * are triggered once more, which changes nothing if it is still open.
   */
  private static Receipt dueAgain(Receipt kept) {
    Map<String, Receipt.Entry> alerts = new HashMap<>(kept.alerts());
    alerts.replaceAll((_, notified) ->
        notified.group().isEmpty()
            ? notified
            : new Receipt.Entry(notified.alert(), notified.group(), Receipt.Entry.DUE_NOW));
    return new Receipt(kept.unixMillis(), alerts);
  }

  private Receipt kept(String key) {
    return tenant.receipts().find(receiptName(key)).map(ReceiptJson::read).orElse(Receipt.NONE);
  }

  private String receiptName(String key) {
    return Hashing.sha256().hashString(name + '\n' + key, UTF_8).toString().substring(0, 32);
  }

  /** Whether a subject has notifications that are deferred. */
  boolean holds(AlertSource subject) {
    return epoch == tenant.receipts().epoch() && waiting.contains(subject.key());
  }

  /** Whether the stored receipt, from any server, still lists a firing alert of the subject. */
  boolean awaitsEnd(AlertSource subject) {
    return kept(subject.key()).hasFiring();
  }

  /** Drops the state of a removed subject. */
  void forget(AlertSource subject) {
    known.remove(subject.key());
    waiting.remove(subject.key());
  }
}
