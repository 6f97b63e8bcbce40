package io.heliograph.detection.detector;

import com.google.common.hash.Hashing;
import io.heliograph.detection.DetectionSignal;
import io.heliograph.detection.Finding;
import io.heliograph.detection.Incident;
import io.heliograph.detection.Operation;
import io.heliograph.detection.ServiceAlert;
import io.heliograph.detection.model.State;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** The mutable state of an open incident. */
final class OpenIncident {

  private String id = "";
  private long openedUnixSeconds;

  /** The root service's alert is first. */
  private final List<ServiceAlert> alerts = new ArrayList<>();

  OpenIncident(ServiceAlert first) {
    id = id(first);
    openedUnixSeconds = first.openedUnixSeconds();
    alerts.add(first);
  }

  /** Creates an empty instance for deserialization. */
  OpenIncident() {}

  /** Unique, because a service cannot open two incidents at the same time. */
  private static String id(ServiceAlert first) {
    String content = first.openedUnixSeconds() + " " + first.service();
    return Hashing.sha256().hashString(content, StandardCharsets.UTF_8).toString().substring(0, 16);
  }

  List<ServiceAlert> alerts() {
    return alerts;
  }

  boolean isOpen() {
    return alerts.stream().anyMatch(ServiceAlert::isOpen);
  }

  void add(ServiceAlert alert, boolean isRoot) {
    alerts.add(isRoot ? 0 : alerts.size(), alert);
  }

  Incident incident(long unixSeconds) {
    return new Incident(id, openedUnixSeconds, isOpen() ? 0 : unixSeconds, alerts);
  }

  OpenIncident transfer(State state) {
    id = state.of(id);
    openedUnixSeconds = state.of(openedUnixSeconds);
    alerts.addAll(
        state.all(
            alerts, () -> new ServiceAlert("", 0, 0, 0, List.of()), one -> transfer(one, state)));
    return this;
  }

  private static ServiceAlert transfer(ServiceAlert alert, State state) {
    String service = state.of(alert.service());
    long opened = state.of(alert.openedUnixSeconds());
    long closed = state.of(alert.closedUnixSeconds());
    double evidence = state.of(alert.evidence());
    List<Finding> findings = new ArrayList<>(alert.findings());
    Finding blank =
        new Finding(Operation.NONE, DetectionSignal.TRAFFIC, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, "", 0);
    findings.addAll(state.all(findings, () -> blank, finding -> transfer(finding, state)));
    ServiceAlert read = new ServiceAlert(service, opened, closed, evidence, findings);
    return state.hasSymptoms() || read.isOpen()
        ? read
        : read.close(closed, closed - AlertState.RECOVERY_SECONDS);
  }

  private static Finding transfer(Finding finding, State state) {
    return new Finding(
        state.of(finding.operation()),
        DetectionSignal.valueOf(state.of(finding.signal().name())),
        state.of(finding.deviations()),
        state.of(finding.seen()),
        state.of(finding.baselineLow()),
        state.of(finding.baselineHigh()),
        state.of(finding.calls()),
        state.of(finding.startUnixSeconds()),
        state.hasSymptoms() ? state.of(finding.endUnixSeconds()) : 0,
        state.hasSymptoms() ? state.of(finding.impact()) : 0,
        state.of(finding.smallestFound()),
        state.hasMonitors() ? state.of(finding.seconds()) : 0,
        state.of(finding.version()),
        state.of(finding.versionUnixSeconds()));
  }
}
