package io.heliograph.alerting.notification;

import com.google.common.collect.Comparators;
import io.heliograph.alerting.evaluation.Alert;
import io.heliograph.alerting.message.NotificationMessage;
import io.heliograph.alerting.message.UiLinks;
import io.heliograph.alerting.notification.NotificationLog.AlertStatus;
import io.heliograph.alerting.notification.NotificationPolicy.Urgency;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** The alerts that share a message to one receiver. Confined to one thread at a time. */
final class AlertGroup {

  /**
   * An alert expires in Alertmanager after this many evaluation or resend intervals, so it survives
   * one fewer consecutive failures.
   */
  private static final int EXPIRY_INTERVALS = 4;

  /** Identifies an alert within the tenant. */
  record Member(String sourceKey, String fingerprint) {
    static final Comparator<Member> ORDER =
        Comparator.comparing(Member::sourceKey).thenComparing(Member::fingerprint);
  }

  enum State {
    /** The receiver has confirmed all alerts as they are. */
    CONFIRMED,
    /** A message can become due without another evaluation, as at the end of a silence. */
    WAITING,
    DUE,
    URGENT
  }

  private final String id;
  private final Map<Member, AlertStatus> members = new HashMap<>();

  AlertGroup(String id) {
    this.id = id;
  }

  /** The unique ID of an alert's group. */
  static String id(AlertSource source, AlertStatus alert) {
    return alert.group().isEmpty() ? source.key() : NotificationMessage.groupKey(alert.group());
  }

  String id() {
    return id;
  }

  /** The live, modifiable members. */
  Map<Member, AlertStatus> members() {
    return members;
  }

  /**
   * As in Alertmanager, the group interval runs from the last message that left an alert firing.
   * With an interval of a minute, an alert at 10:00:00 is sent at once. Further alerts at 10:00:10
   * and 10:00:40 share a message at 10:01:00.
   */
  State state(long now) {
    long confirmedAt = Receipt.Entry.UNCONFIRMED;
    long intervalMillis = Long.MAX_VALUE;
    boolean isConfirmed = true;
    for (AlertStatus alert : members.values()) {
      if (alert.urgency() == Urgency.URGENT) {
        return State.URGENT;
      }
      if (alert.urgency() == Urgency.DUE) {
        intervalMillis = Math.min(intervalMillis, alert.groupInterval().toMillis());
      }
      if (alert.known() != null) {
        confirmedAt = Math.max(confirmedAt, alert.known().notifiedAt());
      }
      isConfirmed &= alert.urgency() == Urgency.KNOWN;
    }
    if (intervalMillis == Long.MAX_VALUE) {
      return isConfirmed ? State.CONFIRMED : State.WAITING;
    }
    // The last message may come from a server whose clock was ahead.
    return confirmedAt == Receipt.Entry.UNCONFIRMED || Math.abs(now - confirmedAt) >= intervalMillis
        ? State.DUE
        : State.WAITING;
  }

  /** The group's next message, which omits the held alerts. The group must not be empty. */
  Notification notification(Function<Member, AlertSource> sources, UiLinks pages) {
    SortedMap<Member, Receipt.Entry> alerts = new TreeMap<>(Member.ORDER);
    members.forEach((member, alert) -> {
      if (alert.urgency() != Urgency.HELD) {
        alerts.put(member, alert.entry(sources.apply(member).unixMillis()));
      }
    });
    Map.Entry<Member, AlertStatus> any = members.entrySet().iterator().next();
    return new Notification(
        envelope(sources.apply(any.getKey()), any.getValue().group(), pages), alerts);
  }

  private NotificationMessage envelope(
      AlertSource source, Map<String, String> group, UiLinks pages) {
    SortedMap<String, String> labels =
        new TreeMap<>(group.isEmpty() ? Map.of(Alert.NAME_LABEL, source.name()) : group);
    labels.values().removeIf(String::isEmpty);
    boolean isPartial =
        members.values().stream()
            .anyMatch(alert -> alert.urgency() == Urgency.HELD && alert.known() != null);
    Duration period =
        Comparators.max(source.interval(), NotificationPolicy.ALERTMANAGER_REPETITION);
    long expiresAt = source.unixMillis() + EXPIRY_INTERVALS * period.toMillis();
    return new NotificationMessage(
        id,
        group.isEmpty() ? source.groupKey() : id,
        labels,
        List.of(),
        isPartial,
        expiresAt,
        pages);
  }
}
