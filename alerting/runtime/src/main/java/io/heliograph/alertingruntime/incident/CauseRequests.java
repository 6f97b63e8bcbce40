package io.heliograph.alertingruntime.incident;

import io.heliograph.api.v1.FindRootCauseRequest;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.detection.AnalysisRanges;
import io.heliograph.storage.UnixNanos;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides which analysis of an incident is due. A request depends only on the incident and its
 * stage, so any server would make the same one.
 */
final class CauseRequests {

  /** The ages at which an incident is analysed again, with more data. */
  private static final long[] STAGE_NANOS = {
    AnalysisRanges.FINAL_AGE.toNanos(), Duration.ofMinutes(2).toNanos()
  };

  /** A stage starts this late, so that its data has arrived. */
  private static final long EXPORT_DELAY_NANOS = Duration.ofSeconds(10).toNanos();

  /** An incident that closed earlier is history, such as one found in a backlog. */
  private static final long RECENT_NANOS = Duration.ofMinutes(15).toNanos();

  /** A rule does not say when its problem began. The analysis searches this far back. */
  private static final long RULE_LEAD_NANOS = Duration.ofMinutes(5).toNanos();

  private CauseRequests() {}

  /** The request for the incident's current stage; empty if its root cause is final or current. */
  static Optional<FindRootCauseRequest> due(Incident incident, Instant now) {
    long closed = incident.getClosedUnixNano();
    if (incident.hasRootCauseLabel()
        || (closed != 0
            && (incident.hasRootCause() || closed < UnixNanos.of(now) - RECENT_NANOS))) {
      return Optional.empty();
    }
    long end = end(incident, now);
    return incident.getRootCause().getRange().getEndUnixNano() >= end
        ? Optional.empty()
        : Optional.of(request(incident, end));
  }

  private static long end(Incident incident, Instant now) {
    long opened = incident.getOpenedUnixNano();
    long age = UnixNanos.of(now) - EXPORT_DELAY_NANOS - opened;
    long end =
        opened + Arrays.stream(STAGE_NANOS).filter(stage -> stage <= age).findFirst().orElse(0);
    long endedAt =
        incident.getEndUnixNano() != 0 ? incident.getEndUnixNano() : incident.getClosedUnixNano();
    return endedAt == 0 ? end : Math.min(end, Math.max(opened, endedAt));
  }

  private static FindRootCauseRequest request(Incident incident, long end) {
    FindRootCauseRequest.Builder request =
        FindRootCauseRequest.newBuilder().setService(service(incident));
    if (incident.hasRule()) {
      return request.setRange(range(incident.getStartUnixNano() - RULE_LEAD_NANOS, end)).build();
    }
    AnalysisRanges ranges = AnalysisRanges.of(incident.getStartUnixNano(), end);
    return request
        .setRange(range(ranges.start(), ranges.end()))
        .setBaseline(range(ranges.baselineStart(), ranges.baselineEnd()))
        .build();
  }

  /**
   * The service with the worst symptom, or the one that the alert names; empty if there is none.
   */
  private static String service(Incident incident) {
    if (incident.getWorstFinding() < incident.getFindingsCount()) {
      return incident.getFindings(incident.getWorstFinding()).getService();
    }
    Map<String, String> labels = incident.getRule().getLabelsMap();
    return Stream.of("service", "service_name", "service.name", "resource.service.name")
        .map(label -> labels.getOrDefault(label, ""))
        .filter(service -> !service.isEmpty())
        .findFirst()
        .orElse("");
  }

  private static TimeRange range(long startUnixNanos, long endUnixNanos) {
    return TimeRange.newBuilder()
        .setStartUnixNano(Math.max(1, startUnixNanos))
        .setEndUnixNano(endUnixNanos)
        .build();
  }
}
