package io.heliograph.alerting.notification;

import io.heliograph.alerting.message.NotifiedAlert;
import io.heliograph.alerting.notification.NotificationLog.AlertStatus;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Keeps the incidents firing that a release has sent to an Alertmanager.
 *
 * <p>Releases up to 064b7a6 sent no {@code incident_id}, and kept no receipts for an Alertmanager.
 * If an incident opens at 10:00 and the upgrade follows at 10:30, the old alert would expire at
 * 10:34, as a false all-clear. So an incident that is older than the epoch and has no receipt also
 * fires with the old labels. If no release has sent it, that costs a duplicate.
 */
final class ReleasedIncidents {

  private ReleasedIncidents() {}

  /** Adds the old labels to such an incident's first message. Its receipt then keeps them. */
  static AlertStatus continued(AlertStatus status, long epochStartedAt) {
    AlertSource.ObservedAlert alert = status.alert();
    if (status.known() != null || alert.startsAt() >= epochStartedAt) {
      return status;
    }
    NotifiedAlert current = alert.notified().get();
    SortedMap<String, String> labels = new TreeMap<>(current.labels());
    labels.remove(IncidentNotice.ID_LABEL);
    NotifiedAlert released =
        new NotifiedAlert(labels, current.annotations(), alert.startsAt(), 0, "");
    return new AlertStatus(
        alert.labelledAs(current.continuing(released)),
        status.group(),
        null,
        status.urgency(),
        status.groupInterval());
  }
}
