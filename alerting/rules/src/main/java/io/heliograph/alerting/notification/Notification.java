package io.heliograph.alerting.notification;

import com.google.common.collect.HashBasedTable;
import com.google.common.collect.Table;
import io.heliograph.alerting.message.NotificationMessage;
import io.heliograph.alerting.message.UiLinks;
import io.heliograph.alerting.notification.AlertGroup.Member;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A message for one receiver, with the receipt entries to record after the attempt. Immutable.
 *
 * @param envelope the message without alerts
 */
record Notification(NotificationMessage envelope, SortedMap<Member, Receipt.Entry> alerts) {

  /** The parts that all messages of a tenant share. */
  record Tenant(UiLinks pages, SortedMap<String, String> externalLabels, Receipts receipts) {}

  /** Returns the only notification, or a summary of several. */
  static Notification merge(List<Notification> all) {
    if (all.size() == 1) {
      return all.getFirst();
    }
    SortedMap<Member, Receipt.Entry> alerts = new TreeMap<>(Member.ORDER);
    all.forEach(each -> alerts.putAll(each.alerts));
    return new Notification(
        NotificationMessage.summary(all.stream().map(Notification::envelope).toList()), alerts);
  }

  /** Omits alerts whose labels did not fit into a receipt. */
  NotificationMessage message(SortedMap<String, String> externalLabels) {
    return envelope.with(
        alerts.values().stream()
            .map(Receipt.Entry::alert)
            .filter(alert -> !alert.labels().isEmpty())
            .map(alert -> alert.with(externalLabels))
            .toList());
  }

  /** The entries by source key, and then by fingerprint. */
  Map<String, Map<String, Receipt.Entry>> bySource() {
    Table<String, String, Receipt.Entry> table = HashBasedTable.create();
    alerts.forEach((member, entry) -> table.put(member.sourceKey(), member.fingerprint(), entry));
    return table.rowMap();
  }
}
