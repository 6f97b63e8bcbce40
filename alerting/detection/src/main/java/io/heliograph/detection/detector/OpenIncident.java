package io.heliograph.detection.detector;

import com.google.common.hash.Hashing;
import io.heliograph.detection.Cause;
import io.heliograph.detection.DetectionSignal;
import io.heliograph.detection.Finding;
import io.heliograph.detection.Incident;
import io.heliograph.detection.Operation;
import io.heliograph.detection.ServiceAlert;
import io.heliograph.detection.model.State;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The mutable state of an open incident. */
final class OpenIncident {

  private String id = "";
  private long startUnixSeconds;
  private long openedUnixSeconds;

  /** The root service's alert is first. */
  private final List<ServiceAlert> alerts = new ArrayList<>();

  /**
   * @param origin distinguishes the incidents that open in one step
   */
  OpenIncident(long unixSeconds, String origin) {
    id =
        Hashing.sha256()
            .hashString(unixSeconds + " " + origin, StandardCharsets.UTF_8)
            .toString()
            .substring(0, 16);

    openedUnixSeconds = unixSeconds;
  }

  /** Creates an empty instance for deserialization. */
  OpenIncident() {}

  String id() {
    return id;
  }

  long openedUnixSeconds() {
    return openedUnixSeconds;
  }

  /**
   * Starts with the symptoms of the worst kind. Their median start ignores one that drifted first.
   */
  void estimateStart() {
    int worst = findings().stream().mapToInt(Finding::rank).min().orElse(0);
    long[] starts =
        findings().stream()
            .filter(one -> one.rank() == worst)
            .mapToLong(Finding::startUnixSeconds)
            .sorted()
            .toArray();
    startUnixSeconds = starts.length == 0 ? openedUnixSeconds : starts[starts.length / 2];
  }

  List<Finding> findings() {
    return alerts.stream().flatMap(alert -> alert.findings().stream()).toList();
  }

  Optional<ServiceAlert> openAlert(String service) {
    return alerts.stream()
        .filter(alert -> alert.isOpen() && alert.service().equals(service))
        .findFirst();
  }

  void replace(ServiceAlert old, ServiceAlert alert) {
    alerts.set(alerts.indexOf(old), alert);
  }

  List<ServiceAlert> alerts() {
    return alerts;
  }

  boolean isOpen() {
    return alerts.stream().anyMatch(ServiceAlert::isOpen);
  }

  void add(ServiceAlert alert, CallGraph calls) {
    boolean isRoot =
        alerts.stream()
            .limit(1)
            .allMatch(root ->
                calls.explains(alert.service(), alert.isLoss(), root.service(), root.isLoss()));
    alerts.add(isRoot ? 0 : alerts.size(), alert);
  }

  Incident incident(long unixSeconds) {
    String root = alerts.getFirst().service();
    Cause cause =
        new Cause(
            root.isEmpty() ? Cause.Kind.TELEMETRY : Cause.Kind.SERVICE,
            root,
            findings().stream().map(Finding::signal).findFirst().orElse(DetectionSignal.ERRORS),
            "");
    return new Incident(
        id,
        startUnixSeconds,
        openedUnixSeconds,
        isOpen() ? 0 : unixSeconds,
        alerts,
        cause,
        alerts.stream().map(ServiceAlert::service).distinct().toList(),
        0,
        "");
  }

  OpenIncident transfer(State state) {
    id = state.of(id);
    openedUnixSeconds = state.of(openedUnixSeconds);
    alerts.addAll(
        state.all(
            alerts, () -> new ServiceAlert("", 0, 0, 0, List.of()), one -> transfer(one, state)));
    startUnixSeconds =
        state.hasOnsets()
            ? state.of(startUnixSeconds)
            : findings().stream()
                .mapToLong(Finding::startUnixSeconds)
                .min()
                .orElse(openedUnixSeconds);
    return this;
  }

  private static ServiceAlert transfer(ServiceAlert alert, State state) {
    String service = state.of(alert.service());
    long opened = state.of(alert.openedUnixSeconds());
    long closed = state.of(alert.closedUnixSeconds());
    double evidence = state.of(alert.evidence());
    List<Finding> findings = new ArrayList<>(alert.findings());
    Finding blank =
        new Finding(
            Operation.NONE,
            DetectionSignal.TRAFFIC,
            0,
            0,
            0,
            0,
            0,
            0,
            0,
            0,
            0,
            0,
            "",
            0,
            new Finding.Period(0, 0));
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
        state.of(finding.versionUnixSeconds()),
        state.hasOnsets()
            ? new Finding.Period(
                state.of(finding.latest().startUnixSeconds()),
                state.of(finding.latest().endUnixSeconds()))
            : finding.latest());
  }
}
