package io.heliograph.alerting.notification;

import io.heliograph.alerting.message.UiLinks;
import io.heliograph.alerting.notification.CauseLookup.Cause;
import io.heliograph.promql.series.Labels;
import java.util.function.Supplier;

/**
 * The alert of an incident, or of an incident that has merged into it. Both describe the whole
 * fault and end with it. Thread-safe.
 *
 * @param id one of the notice's {@linkplain IncidentNotice#ids IDs}
 * @param labels follows the changes of the silences
 */
record IncidentAlert(
    String id,
    IncidentNotice notice,
    Supplier<IncidentLabels> labels,
    Supplier<Cause> cause,
    UiLinks pages) {

  boolean isMerged() {
    return !id.equals(notice.id());
  }

  /** The alert with one of the incident's label sets. */
  AlertSource.ObservedAlert observed(Labels chosen) {
    return new AlertSource.ObservedAlert(
            chosen,
            notice.openedAt(),
            notice.closedAt(),
            0,
            () -> notice.notified(withId(chosen), pages),
            () -> Cause.UNKNOWN)
        .causedBy(cause);
  }

  Labels withId(Labels chosen) {
    return chosen.with(IncidentNotice.ID_LABEL, id);
  }
}
