package io.heliograph.detection.detector;

import io.heliograph.detection.Finding;
import io.heliograph.detection.Incident;
import io.heliograph.detection.ServiceAlert;
import io.heliograph.detection.Step;
import io.heliograph.detection.model.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Groups the alerts of services into one incident per fault.
 *
 * <p>A fault makes several services alert, but two unrelated faults can also overlap in time. An
 * alert therefore joins an incident only if one of the services calls the other, directly or
 * indirectly, and the times fit. Its symptoms must start at most 5 min after the other alert
 * opened, and at most 1 min after that alert's symptoms ended.
 *
 * <p>Example: web calls checkout and search, and checkout calls ledger. Ledger's alert opens at
 * 12:00:20. Web's errors start at 12:00:10, so its alert joins the incident. Ledger stays the root,
 * because errors pass from callee to caller. A batch service that calls none of them, and fails in
 * the same minute, gets its own incident. So does a slowdown of search that starts at 12:10.
 *
 * <p>An entry service such as web has the symptoms of most faults, and its alert can stay open from
 * one fault to the next. Each step therefore looks for a {@link FaultBoundary} in each incident,
 * and moves the later symptoms to another one. A service then has an alert in each incident that
 * has some of its symptoms.
 */
final class IncidentGroups {

  /** An anomaly that ended this long before another began is neither its cause nor its effect. */
  private static final int GAP_SECONDS = 60;

  private final CallGraph calls;
  private final List<OpenIncident> open = new ArrayList<>();

  /** The incidents that this step has changed. */
  private final List<OpenIncident> changed = new ArrayList<>();

  IncidentGroups(CallGraph calls) {
    this.calls = calls;
  }

  void open(ServiceAlert alert) {
    add(alert, other -> belongTogether(alert, other));
  }

  /** Adds an alert to the incident in which another service has an open alert. */
  void join(ServiceAlert alert, String service) {
    add(alert, other -> other.isOpen() && other.service().equals(service));
  }

  private void add(ServiceAlert alert, Predicate<ServiceAlert> isRelated) {
    OpenIncident incident =
        open.reversed().stream()
            .filter(one -> one.alerts().stream().anyMatch(isRelated))
            .findFirst()
            .orElseGet(() -> create(alert.openedUnixSeconds(), alert.service()));
    incident.add(alert, calls);
    markChanged(incident);
  }

  private OpenIncident create(long unixSeconds, String origin) {
    open.add(new OpenIncident(unixSeconds, origin));
    return open.getLast();
  }

  private boolean belongTogether(ServiceAlert alert, ServiceAlert other) {
    return alert.service().equals(other.service())
        || (alert.startUnixSeconds()
                <= Math.max(other.openedUnixSeconds(), other.startUnixSeconds())
                    + FaultBoundary.REACH_SECONDS
            && !hasEndedBy(other, alert.startUnixSeconds() - GAP_SECONDS)
            && calls.areRelated(alert.service(), other.service()));
  }

  private static boolean hasEndedBy(ServiceAlert alert, long unixSeconds) {
    return alert.isRecovered()
        && alert.findings().stream().allMatch(finding -> finding.endUnixSeconds() < unixSeconds);
  }

  /** Gives each alert of a service its current findings. New ones go to the newest incident. */
  void report(String service, long unixSeconds, double evidence, List<Finding> findings) {
    List<OpenIncident> involved = withAlertOf(service);
    List<Finding> remaining = new ArrayList<>(findings);
    for (OpenIncident incident : involved) {
      ServiceAlert alert = incident.openAlert(service).orElseThrow();
      List<Finding> own =
          remaining.stream()
              .filter(one ->
                  incident.equals(involved.getLast())
                      || alert.findings().stream().anyMatch(one::isSameAnomaly))
              .toList();
      remaining.removeAll(Set.copyOf(own));
      replace(incident, alert, alert.with(unixSeconds, evidence, own));
    }
  }

  /** Whether a symptom was anomalous in one of the last two steps, of which one may be partial. */
  boolean hasOngoingFault(long unixSeconds) {
    return open.stream()
        .flatMap(incident -> incident.findings().stream())
        .anyMatch(one ->
            one.isAnomalous() && one.latest().endUnixSeconds() >= unixSeconds - Step.SECONDS);
  }

  private List<OpenIncident> withAlertOf(String service) {
    return open.stream().filter(incident -> incident.openAlert(service).isPresent()).toList();
  }

  /** Replaces the open alerts of a service. */
  void update(String service, UnaryOperator<ServiceAlert> change) {
    for (OpenIncident incident : open) {
      incident.openAlert(service).ifPresent(alert -> replace(incident, alert, change.apply(alert)));
    }
  }

  /** The incident counts as changed if the alert gains a finding, recovers, relapses or closes. */
  private void replace(OpenIncident incident, ServiceAlert alert, ServiceAlert newer) {
    incident.replace(alert, newer);
    if (!newer.isOpen()
        || newer.isRecovered() != alert.isRecovered()
        || newer.findings().size() > alert.findings().size()) {
      markChanged(incident);
    }
  }

  /**
   * Moves the symptoms of a later fault out of each incident.
   *
   * @param divide see {@link ServiceDetector#divide}
   */
  void separateFaults(long unixSeconds, Function<Finding, List<Finding>> divide) {
    for (OpenIncident incident : List.copyOf(open)) {
      for (FaultBoundary boundary : boundaries(incident, unixSeconds)) {
        Optional<OpenIncident> known =
            open.stream()
                .filter(other -> !other.equals(incident) && hasFaultOf(other, boundary))
                .findFirst();
        if (known.isPresent() || boundary.isNewFault(calls)) {
          OpenIncident target = known.orElseGet(() -> create(unixSeconds, incident.id()));
          boundary
              .ofLaterFault(incident.findings(), calls)
              .forEach(
                  finding -> move(finding, divide.apply(finding), incident, target, unixSeconds));
          break;
        }
      }
    }
  }

  private List<FaultBoundary> boundaries(OpenIncident incident, long unixSeconds) {
    List<Finding> findings = incident.findings();
    long earliest =
        Math.max(incident.openedUnixSeconds(), unixSeconds - FaultBoundary.REACH_SECONDS);
    return findings.stream()
        .map(finding -> finding.latest().startUnixSeconds())
        .filter(start -> start > earliest)
        .distinct()
        .sorted()
        .flatMap(start -> FaultBoundary.at(start, findings, calls).stream())
        .filter(boundary -> !boundary.isRelapse())
        .toList();
  }

  /** Symptoms that would otherwise open an incident may be further from the start of this one. */
  private boolean hasFaultOf(OpenIncident incident, FaultBoundary boundary) {
    return FaultBoundary.lead(incident.findings(), calls)
        .filter(lead ->
            lead.isAnomalous()
                && Math.abs(
                        lead.latest().startUnixSeconds()
                            - boundary.after().latest().startUnixSeconds())
                    <= (boundary.isNewFault(calls) ? GAP_SECONDS : FaultBoundary.SPREAD_SECONDS)
                && calls.areRelated(lead.service(), boundary.after().service()))
        .isPresent();
  }

  /** Moves the last part of a finding. An earlier part stays. */
  private void move(
      Finding finding, List<Finding> parts, OpenIncident from, OpenIncident to, long unixSeconds) {
    ServiceAlert source = from.openAlert(finding.service()).orElseThrow();
    List<Finding> kept = new ArrayList<>(source.findings());
    kept.remove(finding);
    kept.addAll(parts.subList(0, parts.size() - 1));
    if (kept.isEmpty()) {
      from.alerts().remove(source);
    } else {
      from.replace(source, source.withOnly(kept));
    }
    List<Finding> moved = List.of(parts.getLast());
    to.openAlert(finding.service())
        .ifPresentOrElse(
            alert ->
                to.replace(
                    alert,
                    alert.with(
                        unixSeconds,
                        0,
                        Stream.concat(alert.findings().stream(), moved.stream()).toList())),
            () -> to.add(source.withOnly(moved), calls));
    markChanged(from);
    markChanged(to);
  }

  /** Closes the recovered alerts of services that still alert in another incident. */
  void closeRecovered(long unixSeconds, Consumer<Finding> forget) {
    long recovered = unixSeconds - AlertState.RECOVERY_SECONDS;
    for (OpenIncident incident : open) {
      for (ServiceAlert alert : List.copyOf(incident.alerts())) {
        if (alert.isOpen()
            && alert.findings().stream()
                .allMatch(one -> !one.isAnomalous() && one.latest().endUnixSeconds() <= recovered)
            && withAlertOf(alert.service()).size() > 1) {
          alert.findings().forEach(forget);
          replace(incident, alert, alert.close(unixSeconds, recovered));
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
    for (OpenIncident incident : changed) {
      if (incident.openedUnixSeconds() == unixSeconds) {
        incident.estimateStart();
      }
    }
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
