package io.heliograph.alerting.notification;

import com.google.common.collect.Comparators;
import io.heliograph.alerting.evaluation.Alert;
import io.heliograph.alerting.message.NotificationMessage;
import io.heliograph.alerting.message.NotifiedAlert;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Builds a group's next message from its alert sources. Confined to one thread. */
final class GroupMessage {

  /**
   * An alert expires in Alertmanager after this many evaluation or resend intervals, so it survives
   * one fewer consecutive failures.
   */
  private static final int EXPIRY_INTERVALS = 4;

  private final String id;
  private final String groupKey;
  private final SortedMap<String, String> labels;
  private final long expiresAt;
  private final Map<NotificationLog, Map<String, Receipt.Entry>> alerts = new LinkedHashMap<>();
  private boolean isPartial;

  /** Starts an empty message for the group of an alert that is due. */
  GroupMessage(AlertSource source, NotificationLog.AlertStatus due) {
    this.id = id(source, due);
    this.groupKey = due.group().isEmpty() ? source.groupKey() : id;
    this.labels =
        new TreeMap<>(
            due.group().isEmpty() ? Map.of(Alert.NAME_LABEL, source.name()) : due.group());
    labels.values().removeIf(String::isEmpty);
    Duration period =
        Comparators.max(source.interval(), NotificationPolicy.ALERTMANAGER_REPETITION);
    this.expiresAt = source.unixMillis() + EXPIRY_INTERVALS * period.toMillis();
  }

  /** The unique ID of an alert's group. */
  static String id(AlertSource source, NotificationLog.AlertStatus alert) {
    return alert.group().isEmpty() ? source.key() : NotificationMessage.groupKey(alert.group());
  }

  /** Adds an alert of the group, unless it is held. */
  void add(
      AlertSource source, NotificationLog notificationLog, NotificationLog.AlertStatus status) {
    if (status.urgency() == NotificationPolicy.Urgency.HELD) {
      isPartial |= status.isKnown();
      return;
    }
    NotifiedAlert notified = status.alert().notified().get();
    alerts
        .computeIfAbsent(notificationLog, _ -> new TreeMap<>())
        .put(
            status.fingerprint(), new Receipt.Entry(notified, status.group(), source.unixMillis()));
  }

  Notification finish(Notification.Tenant tenant, long epoch) {
    NotificationMessage envelope =
        new NotificationMessage(
            id, groupKey, labels, List.of(), isPartial, expiresAt, tenant.pages());
    return new Notification(tenant, epoch, envelope, alerts);
  }
}
