package io.heliograph.alerting.notification;

import io.heliograph.alerting.evaluation.Alert;
import io.heliograph.alerting.message.NotifiedAlert;
import io.heliograph.alerting.message.UiLinks;
import io.heliograph.alerting.rulefile.TeamLabel;
import io.heliograph.promql.series.Labels;
import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A receiver that does not accept its notifications. Immutable.
 *
 * @param receiver the name of its document, or its setting and position: {@code alerts.webhooks[0]}
 * @param team the owning team; empty if there is none
 * @param error the last error. It contains no secret, and no text that the receiver sent
 */
public record ReceiverFailure(String receiver, String team, long sinceUnixMillis, String error) {

  static final String ALERT_NAME = "HeliographReceiverFailing";

  private static final String RECEIVER_LABEL = "receiver";

  /** A shorter failure is left to the retries. */
  private static final Duration THRESHOLD = Duration.ofSeconds(30);

  /** Whether labels are those of the alert about a receiver. */
  static boolean isAlertAbout(String receiver, Labels labels) {
    return labels.get(Alert.NAME_LABEL).equals(ALERT_NAME)
        && labels.get(RECEIVER_LABEL).equals(receiver);
  }

  boolean isLasting(long now) {
    return now - sinceUnixMillis >= THRESHOLD.toMillis();
  }

  ReceiverFailure continuing(ReceiverFailure other) {
    return new ReceiverFailure(
        receiver, team, Math.min(sinceUnixMillis, other.sinceUnixMillis), error);
  }

  ReceiverFailure ownedBy(String owner) {
    return new ReceiverFailure(receiver, owner, sinceUnixMillis, error);
  }

  NotifiedAlert toAlert(UiLinks pages) {
    SortedMap<String, String> labels =
        new TreeMap<>(
            Map.of(Alert.NAME_LABEL, ALERT_NAME, RECEIVER_LABEL, receiver, "severity", "critical"));
    if (!team.isEmpty()) {
      labels.put(TeamLabel.NAME, team);
    }
    Map<String, String> annotations =
        Map.of(
            "summary",
            "Notifications to the receiver " + receiver + " fail: " + error,
            "description",
            "Check the receiver's address and secret. Its notifications are retried until it accepts them.");
    return new NotifiedAlert(
        labels, new TreeMap<>(annotations), sinceUnixMillis, 0, pages.alerts());
  }
}
