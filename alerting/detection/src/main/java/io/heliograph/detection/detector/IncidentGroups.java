package io.heliograph.detection.detector;

import io.heliograph.detection.Incident;
import io.heliograph.detection.ServiceAlert;
import io.heliograph.detection.model.State;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Groups the alerts of services that call each other into one incident. */
final class IncidentGroups {

  /** Alerts that open within five minutes of each other can belong together. */
  private static final int JOIN_SECONDS = 300;

  private final CallGraph calls;
  private final List<OpenIncident> open = new ArrayList<>();

  /** The incidents that this step has changed. */
  private final List<OpenIncident> changed = new ArrayList<>();

  IncidentGroups(CallGraph calls) {
    this.calls = calls;
  }

  void open(ServiceAlert alert) {
    for (int i = open.size() - 1; i >= 0; i--) {
      OpenIncident incident = open.get(i);
      if (incident.alerts().stream().anyMatch(other -> belongTogether(alert, other))) {
        incident.add(alert, isRoot(alert, incident.alerts().getFirst()));
        markChanged(incident);
        return;
      }
    }
    OpenIncident incident = new OpenIncident(alert);
    open.add(incident);
    markChanged(incident);
  }

  private boolean belongTogether(ServiceAlert alert, ServiceAlert other) {
    return alert.service().equals(other.service())
        || (alert.openedUnixSeconds() <= other.openedUnixSeconds() + JOIN_SECONDS
            && calls.areRelated(alert.service(), other.service()));
  }

  /**
   * Errors and latency propagate from callee to caller; a traffic drop propagates from caller to
   * callee. Errors can cause a traffic drop, but not the reverse.
   */
  private boolean isRoot(ServiceAlert alert, ServiceAlert root) {
    if (alert.isLoss() != root.isLoss()) {
      return root.isLoss();
    }
    return alert.isLoss()
        ? calls.reaches(alert.service(), root.service())
        : calls.reaches(root.service(), alert.service());
  }

  /**
   * Replaces the open alert of a service.
   *
   * @param isChange whether to report the incident as changed even without new findings
   */
  void update(String service, boolean isChange, UnaryOperator<ServiceAlert> change) {
    for (OpenIncident incident : open) {
      for (int i = 0; i < incident.alerts().size(); i++) {
        ServiceAlert alert = incident.alerts().get(i);
        if (alert.isOpen() && alert.service().equals(service)) {
          ServiceAlert newer = change.apply(alert);
          incident.alerts().set(i, newer);
          if (isChange || newer.findings().size() > alert.findings().size()) {
            markChanged(incident);
          }
        }
      }
    }
  }

  private void markChanged(OpenIncident incident) {
    if (!changed.contains(incident)) {
      changed.add(incident);
    }
  }

  /** Returns the incidents that changed since the last call, and forgets closed ones. */
  List<Incident> takeChanges(long unixSeconds) {
    List<Incident> incidents =
        changed.stream().map(incident -> incident.incident(unixSeconds)).toList();
    changed.clear();
    open.removeIf(incident -> !incident.isOpen());
    return incidents;
  }

  List<Incident> incidents(long unixSeconds) {
    return open.stream().map(incident -> incident.incident(unixSeconds)).toList();
  }

  void transfer(State state) {
    open.addAll(state.all(open, OpenIncident::new, incident -> incident.transfer(state)));
  }
}
