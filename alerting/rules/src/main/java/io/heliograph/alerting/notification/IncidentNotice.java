package io.heliograph.alerting.notification;

import io.heliograph.alerting.evaluation.Alert;
import io.heliograph.alerting.message.NotifiedAlert;
import io.heliograph.alerting.message.UiLinks;
import io.heliograph.promql.series.Labels;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An incident from anomaly detection, as it is sent to recipients.
 *
 * @param id its page is {@code /incidents/ID}
 * @param title the annotation {@code summary}. Its figure changes, so it does not identify the
 *     alert
 * @param description all symptoms, with their baselines and times
 * @param symptoms the affected services and signals; receivers are notified again when it changes
 * @param openedAt the time it was opened, in unix milliseconds
 * @param closedAt the time it was closed, in unix milliseconds; 0 while it is open
 * @param environment empty unless the incident is limited to one
 */
public record IncidentNotice(
    String id,
    String service,
    String severity,
    String title,
    String description,
    String symptoms,
    long openedAt,
    long closedAt,
    String namespace,
    String environment) {

  /** The notice with the labels {@code service} and {@code service_namespace} of a map. */
  public IncidentNotice labelled(Map<String, String> labels) {
    return new IncidentNotice(
        id,
        labels.getOrDefault("service", service),
        severity,
        title,
        description,
        symptoms,
        openedAt,
        closedAt,
        labels.getOrDefault("service_namespace", ""),
        environment);
  }

  /** The alert name of all incidents in silences, routes and Alertmanagers. */
  public static final String ALERT_NAME = NotifiedAlert.INCIDENT_NAME;

  /** The same label as in span metrics and in the alerts of SLOs. */
  public static final String ENVIRONMENT_LABEL = "deployment_environment_name";

  /** Keeps two incidents of one service apart in an Alertmanager. */
  public static final String ID_LABEL = "incident_id";

  private static final String SEVERITY = "severity";
  private static final String SYMPTOMS = "symptoms";

  /** Whether an incident has changed its severity since an earlier notification. */
  static boolean hasNewSeverity(NotifiedAlert sent, NotifiedAlert current) {
    return differs(SEVERITY, sent.labels(), current.labels());
  }

  /** Whether an incident has changed its symptoms since an earlier notification. */
  static boolean hasNewSymptoms(NotifiedAlert sent, NotifiedAlert current) {
    return differs(SYMPTOMS, sent.annotations(), current.annotations());
  }

  /** A receipt that lacks the value proves no change. */
  private static boolean differs(
      String key, Map<String, String> sent, Map<String, String> current) {
    return sent.containsKey(key) && !sent.get(key).equals(current.get(key));
  }

  boolean isClosed() {
    return closedAt > 0;
  }

  IncidentNotice closed(long unixMillis) {
    return new IncidentNotice(
        id,
        service,
        severity,
        title,
        description,
        symptoms,
        openedAt,
        unixMillis,
        namespace,
        environment);
  }

  Labels labels() {
    return Labels.of(
        Map.of(
            Alert.NAME_LABEL,
            ALERT_NAME,
            ID_LABEL,
            id,
            "service",
            service,
            "service_namespace",
            namespace,
            ENVIRONMENT_LABEL,
            environment,
            SEVERITY,
            severity));
  }

  NotifiedAlert notified(UiLinks pages) {
    SortedMap<String, String> annotations = pages.incident(id);
    annotations.put("summary", title);
    annotations.put("description", description);
    annotations.put(SYMPTOMS, symptoms);
    return new NotifiedAlert(
        new TreeMap<>(labels().toMap()),
        annotations,
        openedAt,
        closedAt,
        String.valueOf(annotations.get("link")));
  }
}
