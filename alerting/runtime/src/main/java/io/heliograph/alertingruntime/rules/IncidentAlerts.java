package io.heliograph.alertingruntime.rules;

import io.heliograph.alerting.evaluation.Alert;
import io.heliograph.alerting.evaluation.AlertListener;
import io.heliograph.alerting.evaluation.RuleAlerts;
import io.heliograph.alerting.message.UiLinks;
import io.heliograph.alerting.notification.Notifier;
import io.heliograph.alerting.notification.Receipts;
import io.heliograph.alerting.notification.TenantNotifier;
import io.heliograph.api.v1.FiredRule;
import io.heliograph.incidents.source.Alerts;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.alert.AlertDocuments;
import java.time.Instant;
import java.util.SortedMap;

/**
 * Reports a tenant's alerts as symptoms, and passes them to its notifier. Another server may
 * determine an alert's ID, so the links to its incident are added at send time. Thread-safe.
 */
final class IncidentAlerts implements AlertListener {
  private final String tenant;
  private final Alerts symptoms;
  private final TenantNotifier notifier;

  IncidentAlerts(
      String tenant, Alerts symptoms, Receipts receipts, Notifier common, UiLinks pages) {
    this.tenant = tenant;
    this.symptoms = symptoms;
    this.notifier =
        new TenantNotifier(
            common,
            pages,
            receipts,
            (alerts, alert) ->
                symptoms
                    .id(tenant, rule(alerts, alert))
                    .map(id -> linked(alert, pages, id))
                    .orElse(alert));
  }

  /** The notifier for these alerts. The caller must close it. */
  TenantNotifier notifier() {
    return notifier;
  }

  @Override
  public void onAlerts(RuleAlerts alerts) {
    Instant evaluatedAt = Instant.ofEpochMilli(alerts.unixMillis());
    for (Alert alert : alerts.alerts()) {
      Instant since = Instant.ofEpochMilli(alert.phase().since());
      if (alert.isFiring()) {
        symptoms.fires(tenant, rule(alerts, alert), since, evaluatedAt);
      } else if (alerts.isNew(alert)) {
        symptoms.resolved(tenant, rule(alerts, alert), since);
      }
    }
    notifier.onAlerts(alerts);
  }

  @Override
  public int receiverCount(Labels alert) {
    return notifier.receiverCount(alert);
  }

  /** Converts an alert to the form stored in its incident. */
  static FiredRule rule(RuleAlerts alerts, Alert alert) {
    String file = alerts.group().file();
    String documents = AlertDocuments.RULE + "/";
    return FiredRule.newBuilder()
        .setGroup(alerts.group().name())
        .setName(alerts.rule().name())
        .setDocument(file.startsWith(documents) ? file.substring(documents.length()) : "")
        .putAllLabels(alert.labels().toMap())
        .putAllAnnotations(alert.annotations())
        .setExpression(alerts.rule().expression().toString())
        .setLanguage(alerts.rule().expression().language().text())
        .setIntervalNanos(alerts.group().interval().toNanos())
        .build();
  }

  /** The alert with links to an incident. */
  private static Alert linked(Alert alert, UiLinks pages, String id) {
    SortedMap<String, String> annotations = pages.incident(id);
    annotations.putAll(alert.annotations());
    return new Alert(alert.labels(), annotations, alert.value(), alert.activeAt(), alert.phase());
  }
}
