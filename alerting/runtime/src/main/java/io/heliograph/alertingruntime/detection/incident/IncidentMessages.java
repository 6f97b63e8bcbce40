package io.heliograph.alertingruntime.detection.incident;

import io.heliograph.alertingruntime.detection.step.StoredSteps;
import io.heliograph.api.v1.DetectedSignal;
import io.heliograph.api.v1.IncidentFinding;
import io.heliograph.api.v1.IncidentOrBuilder;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.detection.DetectionSignal;
import io.heliograph.detection.Finding;
import io.heliograph.detection.Incident;
import io.heliograph.detection.Operation.Role;
import io.heliograph.detection.ServiceAlert;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Converts a detector's incidents and findings to API messages. */
public final class IncidentMessages {

  private static final long NANOS = StoredSteps.NANOS_PER_SECOND;

  /** More findings would not help a reader. */
  private static final int FINDINGS_MAX = 50;

  /** The error ratio at which an incident is critical. */
  private static final double CRITICAL_ERRORS = 0.1;

  private static final String CRITICAL = "critical";

  private IncidentMessages() {}

  /** Converts an incident. The result lacks data from other sources, such as the feedback label. */
  static io.heliograph.api.v1.Incident incident(Incident found) {
    List<Finding> shown = shown(found);
    List<IncidentFinding> findings = shown.stream().map(IncidentMessages::finding).toList();
    int worst = found.worst().map(shown::indexOf).orElse(0);
    List<String> services = found.alerts().stream().map(ServiceAlert::service).distinct().toList();
    return io.heliograph.api.v1.Incident.newBuilder()
        .setId(found.id())
        .setSummary(
            findings.isEmpty()
                ? found.root() + ": anomalous"
                : FindingFormatter.summary(findings.get(worst), findings, services))
        .setStartUnixNano(found.startUnixSeconds() * NANOS)
        .setOpenedUnixNano(found.openedUnixSeconds() * NANOS)
        .setEndUnixNano(found.endUnixSeconds() * NANOS)
        .setClosedUnixNano(found.closedUnixSeconds() * NANOS)
        .addAllFindings(findings)
        .setWorstFinding(worst)
        .build();
  }

  /** If there are too many findings, the worst of each service and signal have priority. */
  private static List<Finding> shown(Incident found) {
    List<Finding> all = found.findings();
    Set<Finding> chosen = new LinkedHashSet<>();
    found.worst().ifPresent(chosen::add);
    Set<List<Object>> symptoms = new HashSet<>();
    for (Finding finding : all) {
      if (symptoms.add(List.of(finding.operation().service(), signal(finding)))) {
        chosen.add(finding);
      }
    }
    chosen.addAll(all);
    Set<Finding> kept = chosen.stream().limit(FINDINGS_MAX).collect(Collectors.toSet());
    return all.stream().filter(kept::contains).toList();
  }

  /** An incident is critical once many calls have failed or traffic has stopped. */
  public static String severity(IncidentOrBuilder incident) {
    boolean isCritical =
        incident.getSeverity().equals(CRITICAL)
            || incident.getFindingsList().stream().anyMatch(IncidentMessages::isCritical);
    return isCritical ? CRITICAL : "warning";
  }

  private static boolean isCritical(IncidentFinding finding) {
    return finding.getSignal() == DetectedSignal.DETECTED_SIGNAL_ERRORS
        ? finding.getSeen() >= CRITICAL_ERRORS
        : finding.getSignal() == DetectedSignal.DETECTED_SIGNAL_TRAFFIC && finding.getSeen() == 0;
  }

  static IncidentFinding finding(Finding found) {
    boolean isOperation = found.operation().role() == Role.SPANS;
    return IncidentFinding.newBuilder()
        .setService(found.operation().service())
        .setOperation(isOperation ? found.operation().name() : "")
        .setSubject(isOperation ? "" : found.operation().name())
        .setSlowSeconds(found.signal() == DetectionSignal.TAIL ? found.seconds() : 0)
        .setSecondsToLimit(found.signal() == DetectionSignal.CLIMB ? found.seconds() : 0)
        .setQuery(FindingQueries.of(found))
        .setKind(kind(found.operation().kind()))
        .setSignal(signal(found))
        .setSeen(found.seen())
        .setUsualLow(found.baselineLow())
        .setUsualHigh(found.baselineHigh())
        .setCallCount(found.calls())
        .setStartUnixNano(found.startUnixSeconds() * NANOS)
        .setEndUnixNano(found.endUnixSeconds() * NANOS)
        .setLatestRange(
            TimeRange.newBuilder()
                .setStartUnixNano(found.latest().startUnixSeconds() * NANOS)
                .setEndUnixNano(found.latest().endUnixSeconds() * NANOS))
        .setWithinBaseline(found.isWithinBaseline())
        .setSmallestFound(found.smallestFound())
        .setVersion(found.version())
        .setVersionStartUnixNano(found.versionUnixSeconds() * NANOS)
        .build();
  }

  static SpanKind kind(String name) {
    return Arrays.stream(SpanKind.values())
        .filter(kind -> kind.name().equals(name))
        .findFirst()
        .orElse(SpanKind.SPAN_KIND_UNSPECIFIED);
  }

  private static DetectedSignal signal(Finding finding) {
    Role role = finding.operation().role();
    return switch (finding.signal()) {
      case TRAFFIC -> DetectedSignal.DETECTED_SIGNAL_TRAFFIC;
      case ERRORS ->
          switch (role) {
            case CALL -> DetectedSignal.DETECTED_SIGNAL_CALL_ERRORS;
            case INSTANCE -> DetectedSignal.DETECTED_SIGNAL_INSTANCE_ERRORS;
            default -> DetectedSignal.DETECTED_SIGNAL_ERRORS;
          };
      case DURATION ->
          switch (role) {
            case CALL -> DetectedSignal.DETECTED_SIGNAL_CALL_DURATION;
            case NETWORK -> DetectedSignal.DETECTED_SIGNAL_NETWORK_TIME;
            case INSTANCE -> DetectedSignal.DETECTED_SIGNAL_INSTANCE_DURATION;
            default -> DetectedSignal.DETECTED_SIGNAL_DURATION;
          };
      case TAIL -> DetectedSignal.DETECTED_SIGNAL_TAIL_LATENCY;
      case SURGE -> DetectedSignal.DETECTED_SIGNAL_ERROR_PATTERN;
      case CLIMB -> DetectedSignal.DETECTED_SIGNAL_CLIMB;
    };
  }
}
