package io.heliograph.alerting.notification;

import io.heliograph.alerting.delivery.PendingNotification;
import io.heliograph.alerting.message.NotificationMessage;
import io.heliograph.alerting.message.UiLinks;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A pending message for one receiver, with the receipt entries to record once it is accepted.
 * Immutable.
 *
 * @param envelope the message without alerts
 * @param alerts the receipt entries, keyed by the notification log that they update, then by alert
 *     fingerprint
 */
record Notification(
    Tenant tenant,
    long epoch,
    NotificationMessage envelope,
    Map<NotificationLog, Map<String, Receipt.Entry>> alerts)
    implements PendingNotification<Notification> {

  /** The parts that all messages of a tenant share. */
  record Tenant(UiLinks pages, SortedMap<String, String> externalLabels, Receipts receipts) {}

  @Override
  public String key() {
    return epoch + " " + tenant.pages.tenant() + " " + envelope.groupId();
  }

  /** Omits alerts whose labels did not fit into a receipt. */
  @Override
  public NotificationMessage message() {
    return envelope.with(
        alerts.values().stream()
            .flatMap(notified -> notified.values().stream())
            .map(Receipt.Entry::alert)
            .filter(alert -> !alert.labels().isEmpty())
            .map(alert -> alert.with(tenant.externalLabels))
            .toList());
  }

  @Override
  public Notification after(Notification earlier) {
    Map<NotificationLog, Map<String, Receipt.Entry>> all = new LinkedHashMap<>();
    for (Notification each : List.of(earlier, this)) {
      each.alerts.forEach((notificationLog, notified) ->
          all.computeIfAbsent(notificationLog, _ -> new TreeMap<>()).putAll(notified));
    }
    return new Notification(tenant, epoch, envelope, all);
  }

  /** True until the epoch ends; the next leader then sends the notification. */
  @Override
  public boolean isWanted() {
    return tenant.receipts.epoch() == epoch;
  }

  @Override
  public void onDiscarded() {
    alerts.keySet().forEach(NotificationLog::onDiscarded);
  }

  @Override
  public void onAccepted() {
    alerts.forEach(NotificationLog::onAccepted);
  }
}
