package io.heliograph.alerting.notification;

import com.google.common.collect.Comparators;
import io.heliograph.alerting.evaluation.Alert;
import io.heliograph.alerting.message.Message;
import io.heliograph.alerting.message.ToldAlert;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Builds a group's next message from its subjects. Confined to one thread. */
final class GroupMessage {

  /**
   * An alert expires in Alertmanager after this many evaluation or resend intervals, so it survives
   * one fewer consecutive failures.
   */
  private static final int LIVES = 4;

  private final String id;
  private final String groupKey;
  private final SortedMap<String, String> labels;
  private final long expiresAt;
  private final Map<Knowledge, Map<String, Receipt.Entry>> alerts = new LinkedHashMap<>();
  private boolean isPartial;

  /** Starts an empty message for the group of an alert that is due. */
  GroupMessage(Subject subject, Knowledge.Standing due) {
    this.id = id(subject, due);
    this.groupKey = due.group().isEmpty() ? subject.groupKey() : id;
    this.labels =
        new TreeMap<>(
            due.group().isEmpty() ? Map.of(Alert.NAME_LABEL, subject.name()) : due.group());
    labels.values().removeIf(String::isEmpty);
    Duration period = Comparators.max(subject.interval(), Policy.ALERTMANAGER_REPETITION);
    this.expiresAt = subject.unixMillis() + LIVES * period.toMillis();
  }

  /** The unique ID of an alert's group. */
  static String id(Subject subject, Knowledge.Standing alert) {
    return alert.group().isEmpty() ? subject.key() : Message.groupKey(alert.group());
  }

  /** Adds an alert of the group, unless it is held. */
  void add(Subject subject, Knowledge knowledge, Knowledge.Standing standing) {
    if (standing.urgency() == Policy.Urgency.HELD) {
      isPartial |= standing.isKnown();
      return;
    }
    ToldAlert told = standing.alert().told().get();
    alerts
        .computeIfAbsent(knowledge, _ -> new TreeMap<>())
        .put(
            standing.fingerprint(),
            new Receipt.Entry(told, standing.group(), subject.unixMillis()));
  }

  Notification finish(Notification.Tenant tenant, long epoch) {
    Message envelope =
        new Message(id, groupKey, labels, List.of(), isPartial, expiresAt, tenant.pages());
    return new Notification(tenant, epoch, envelope, alerts);
  }
}
