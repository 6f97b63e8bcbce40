package io.heliograph.alertingruntime.rules;

import io.heliograph.alerting.evaluation.Alert;
import io.heliograph.alerting.evaluation.AlertListener;
import io.heliograph.alerting.evaluation.RuleAlerts;
import io.heliograph.alerting.message.UiLinks;
import io.heliograph.alertingruntime.incident.IncidentRecorder;
import io.heliograph.api.v1.FiredRule;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.alert.AlertDocuments;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Creates incidents for a tenant's firing alerts, and adds incident links to the alerts before
 * notification. Thread-safe.
 */
final class IncidentAlerts implements AlertListener {

  /** How often a firing alert is reported again, so that its incident is not closed. */
  private static final Duration REPORT_INTERVAL = Duration.ofMinutes(1);

  private final String tenant;
  private final IncidentRecorder recorder;
  private final UiLinks pages;
  private final AlertListener next;

  /** IDs of open incidents by rule and alert. */
  private final Map<String, Map<Labels, String>> incidents = new ConcurrentHashMap<>();

  IncidentAlerts(String tenant, IncidentRecorder recorder, UiLinks pages, AlertListener next) {
    this.tenant = tenant;
    this.recorder = recorder;
    this.pages = pages;
    this.next = next;
  }

  @Override
  public void onAlerts(RuleAlerts alerts) {
    Map<Labels, String> known = incidents.getOrDefault(alerts.ruleKey(), Map.of());
    Map<Labels, String> open = new HashMap<>();
    List<Alert> linked =
        alerts.alerts().stream()
            .map(alert -> {
              String id = incident(alerts, alert, known.getOrDefault(alert.labels(), ""));
              if (alert.isFiring()) {
                open.put(alert.labels(), id);
              }
              return id.isEmpty() ? alert : linked(alert, pages, id);
            })
            .toList();
    if (open.isEmpty()) {
      incidents.remove(alerts.ruleKey());
    } else {
      incidents.put(alerts.ruleKey(), open);
    }
    next.onAlerts(alerts.with(linked));
  }

  @Override
  public void onQuiet(RuleAlerts none) {
    next.onQuiet(none);
  }

  /** The ID of the alert's incident; empty if it is not known any more. */
  private String incident(RuleAlerts alerts, Alert alert, String known) {
    Instant since = Instant.ofEpochMilli(alert.phase().since());
    if (alert.isResolved()) {
      if (alerts.isNew(alert)) {
        recorder.resolved(tenant, rule(alerts, alert), since);
      }
      return known;
    }
    return known.isEmpty() || alerts.isDue(alert, REPORT_INTERVAL)
        ? recorder.fired(tenant, rule(alerts, alert), since)
        : known;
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
  static Alert linked(Alert alert, UiLinks pages, String id) {
    SortedMap<String, String> annotations = pages.incident(id);
    annotations.putAll(alert.annotations());
    return new Alert(alert.labels(), annotations, alert.value(), alert.activeAt(), alert.phase());
  }
}
