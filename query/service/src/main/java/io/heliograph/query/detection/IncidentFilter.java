package io.heliograph.query.detection;

import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.ListIncidentsRequest;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.query.call.ApiErrors;

/**
 * The filter of a request for incidents.
 *
 * @param startUnixNanos the start of the range in which the incidents were open; 0 for unbounded
 * @param endUnixNanos exclusive; 0 for unbounded
 * @param service empty for any
 * @param isOpen whether to match only incidents that are open now
 */
record IncidentFilter(long startUnixNanos, long endUnixNanos, String service, boolean isOpen) {

  static IncidentFilter of(ListIncidentsRequest request) {
    TimeRange range = request.getRange();
    if (range.getEndUnixNano() != 0 && range.getEndUnixNano() <= range.getStartUnixNano()) {
      throw ApiErrors.invalid("range", "the end must be after the start");
    }
    return new IncidentFilter(
        range.getStartUnixNano(), range.getEndUnixNano(), request.getService(), request.getOpen());
  }

  /** Whether an incident concerns a namespace or team. Missing telemetry concerns all of them. */
  static boolean concerns(Incident incident, ServiceScope group, ServiceNames names) {
    return group.isAll()
        || isOfOwnRule(incident, group)
        || incident.getFindingsList().stream().anyMatch(one -> one.getService().isEmpty())
        || IncidentStates.services(incident, names).stream()
            .anyMatch(IncidentServices.scope(incident, group)::contains);
  }

  /** A namespace filter has the caller's teams too, but does not select their rules. */
  private static boolean isOfOwnRule(Incident incident, ServiceScope group) {
    return group.namespace().isEmpty() && IncidentServices.isOfTeamRule(incident, group);
  }

  long earliestResolution() {
    return isOpen ? Long.MAX_VALUE : startUnixNanos;
  }

  boolean has(Incident incident, ServiceNames names) {
    return IncidentStates.wasOpenAfter(incident, earliestResolution())
        && (endUnixNanos == 0 || incident.getStartUnixNano() < endUnixNanos)
        && (service.isEmpty()
            || IncidentStates.services(incident, names).stream()
                .anyMatch(IncidentServices.selectedBy(service, incident, names)));
  }
}
