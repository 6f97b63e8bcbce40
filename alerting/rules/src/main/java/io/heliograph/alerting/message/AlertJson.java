package io.heliograph.alerting.message;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Request bodies for Alertmanager's API version 2 and its webhook format version 4. */
public final class AlertJson {

  /** Go's zero time, for a time that isn't known. */
  private static final String NO_TIME = "0001-01-01T00:00:00Z";

  private static final int WEBHOOK_ALERTS_MAX = 1_000;

  private AlertJson() {}

  /**
   * The body of {@code POST /api/v2/alerts}.
   *
   * <p>Alertmanager identifies an alert by its labels. If an incident escalates and its {@code
   * warning} alert ends or expires, the receiver of warnings gets an all-clear while the outage
   * gets worse. So all label sets of an incident fire until it closes.
   */
  public static byte[] alerts(NotificationMessage message) {
    List<Map<String, Object>> alerts = new ArrayList<>();
    for (NotifiedAlert alert : message.alerts()) {
      long endsAt = alert.isResolved() ? alert.resolvedAt() : message.expiresAt();
      for (Map<String, String> labels : alert.labelSets()) {
        alerts.add(fields(alert, labels, Instant.ofEpochMilli(endsAt).toString()));
      }
    }
    return PayloadJson.bytes(alerts);
  }

  private static Map<String, Object> fields(
      NotifiedAlert alert, Map<String, String> labels, String endsAt) {
    return PayloadJson.object(
        "labels", labels,
        "annotations", alert.annotations(),
        "startsAt", Instant.ofEpochMilli(alert.startsAt()),
        "generatorURL", alert.generatorUrl(),
        "endsAt", endsAt);
  }

  /** The body of a webhook request. */
  public static byte[] webhook(NotificationMessage message) {
    List<NotifiedAlert> alerts = message.alerts();
    return PayloadJson.bytes(
        PayloadJson.object(
            "version", "4",
            "groupKey", message.groupKey(),
            "truncatedAlerts", Math.max(0, alerts.size() - WEBHOOK_ALERTS_MAX),
            "status", status(message.isResolved()),
            "receiver", "heliograph",
            "groupLabels", message.groupLabels(),
            "commonLabels", message.common(NotifiedAlert::labels),
            "commonAnnotations", message.common(NotifiedAlert::annotations),
            "externalURL", message.pages().externalUrl(),
            "alerts",
                alerts.stream().limit(WEBHOOK_ALERTS_MAX).map(AlertJson::webhookAlert).toList()));
  }

  private static Map<String, Object> webhookAlert(NotifiedAlert alert) {
    String endsAt =
        alert.isResolved() ? Instant.ofEpochMilli(alert.resolvedAt()).toString() : NO_TIME;
    Map<String, Object> webhookAlert = PayloadJson.object("status", status(alert.isResolved()));
    webhookAlert.putAll(fields(alert, alert.labels(), endsAt));
    webhookAlert.put("fingerprint", alert.fingerprint());
    return webhookAlert;
  }

  private static String status(boolean isResolved) {
    return isResolved ? "resolved" : "firing";
  }
}
