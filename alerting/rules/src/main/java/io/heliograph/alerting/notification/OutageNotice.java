package io.heliograph.alerting.notification;

import io.heliograph.alerting.evaluation.Alert;
import io.heliograph.alerting.message.NotifiedAlert;
import io.heliograph.alerting.message.UiLinks;
import java.util.Map;
import java.util.TreeMap;

/**
 * A built-in alert about the cluster itself.
 *
 * @param subject the name of the server, or the number of the shard
 * @param startsAt the start time in unix milliseconds
 * @param resolvedAt the resolution time in unix milliseconds; 0 during the outage
 */
public record OutageNotice(Kind kind, String subject, long startsAt, long resolvedAt) {

  /** The part of the cluster that is unavailable. */
  public enum Kind {
    KAFKA(
        "HeliographKafkaUnavailable",
        "server",
        "cannot write to Kafka",
        "The server rejects telemetry, and its rules see no new data. Check the brokers and the server's /readyz."),
    SHARD(
        "HeliographShardUnavailable",
        "shard",
        "has no ready replica",
        "Query results are incomplete, rules fail and anomaly detection waits. Check the shard's servers on the Servers page.");

    final String alertName;
    private final String label;
    private final String problem;
    private final String description;

    Kind(String alertName, String label, String problem, String description) {
      this.alertName = alertName;
      this.label = label;
      this.problem = problem;
      this.description = description;
    }
  }

  NotifiedAlert notified(UiLinks pages) {
    return new NotifiedAlert(
        new TreeMap<>(
            Map.of(Alert.NAME_LABEL, kind.alertName, kind.label, subject, "severity", "critical")),
        new TreeMap<>(
            Map.of(
                "summary",
                String.join(" ", "Heliograph", kind.label, subject, kind.problem),
                "description",
                kind.description)),
        startsAt,
        resolvedAt,
        pages.alerts());
  }
}
