package io.heliograph.alertingruntime.detection.incident;

import com.google.common.base.CharMatcher;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentFinding;
import io.heliograph.query.detection.IncidentStates;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * Writes the title of an incident, such as "ledger: 11 % errors in Post since deploy 4.2.1". A
 * title contains no time, so it is the same in every time zone. It does not depend on the
 * root-cause analysis, which may finish after the first notification has been prepared.
 */
public final class IncidentTitle {

  private static final int NAME_CODE_POINTS_MAX = 48;
  private static final int RULE_CODE_POINTS_MAX = 120;

  /** "Since" would be wrong for a deploy that precedes the incident by more than this. */
  private static final long DEPLOY_LEAD_NANOS = Duration.ofMinutes(5).toNanos();

  /** The estimated start of an incident may precede the deploy that caused it by this much. */
  private static final long DEPLOY_LAG_NANOS = Duration.ofMinutes(2).toNanos();

  private IncidentTitle() {}

  public static String of(Incident incident) {
    if (incident.getWorstFinding() >= incident.getFindingsCount()
        || (IncidentStates.isOfState(incident) && !incident.getSummary().isEmpty())) {
      return shortened(incident.getSummary(), RULE_CODE_POINTS_MAX);
    }
    IncidentFinding worst = incident.getFindings(incident.getWorstFinding());
    return name(FindingFormatter.service(worst.getService()))
        + ": "
        + symptom(worst)
        + deploy(incident, worst);
  }

  /** A value that is back within its baseline says nothing about the incident, and is omitted. */
  private static String symptom(IncidentFinding finding) {
    String value = FindingFormatter.value(finding.getSignal(), finding.getSeen());
    boolean hasValue = !finding.getWithinBaseline();
    String errors = hasValue ? value + " errors" : "errors";
    String size = hasValue ? value : "high";
    String part = name(finding.getOperation() + finding.getSubject());
    return switch (finding.getSignal()) {
      case DETECTED_SIGNAL_TRAFFIC -> traffic(finding, value, part);
      case DETECTED_SIGNAL_ERRORS -> errors + joined(" in ", part);
      case DETECTED_SIGNAL_DURATION -> size + " latency" + joined(" in ", part);
      case DETECTED_SIGNAL_TAIL_LATENCY ->
          (hasValue ? value + " of calls" : "calls")
              + " above "
              + FindingFormatter.seconds(finding.getSlowSeconds())
              + joined(" in ", part);
      case DETECTED_SIGNAL_CALL_ERRORS -> errors + " in calls to " + part;
      case DETECTED_SIGNAL_CALL_DURATION -> size + " latency in calls to " + part;
      case DETECTED_SIGNAL_NETWORK_TIME -> size + " network time from " + part;
      case DETECTED_SIGNAL_INSTANCE_ERRORS -> errors + " on " + part;
      case DETECTED_SIGNAL_INSTANCE_DURATION -> size + " latency on " + part;
      case DETECTED_SIGNAL_ERROR_PATTERN ->
          "error \"" + part + "\"" + (hasValue ? " at " + value : "");
      case DETECTED_SIGNAL_CLIMB ->
          part + (hasValue ? " at " + value + " of its limit" : " climbed");
      case DETECTED_SIGNAL_UNSPECIFIED, UNRECOGNIZED -> "anomaly" + joined(" in ", part);
    };
  }

  private static String traffic(IncidentFinding finding, String value, String operation) {
    if (finding.getWithinBaseline()) {
      return "low traffic" + joined(" in ", operation);
    }
    if (finding.getSeen() > 0) {
      return "traffic down to " + value + joined(" in ", operation);
    }
    if (finding.getService().isEmpty()) {
      return "no spans received";
    }
    return (finding.getKind() == SpanKind.SPAN_KIND_CONSUMER ? "no messages" : "no traffic")
        + joined(" in ", operation);
  }

  /** The deploy at the incident's start, of the worst service or of the origin; else empty. */
  private static String deploy(Incident incident, IncidentFinding worst) {
    long start = incident.getStartUnixNano();
    long latest = Math.min(start + DEPLOY_LAG_NANOS, incident.getOpenedUnixNano());
    boolean lasts = worst.getEndUnixNano() == 0 && !worst.getWithinBaseline();
    return Stream.of(worst, incident.getFindings(0))
        .filter(finding ->
            !finding.getVersion().isEmpty()
                && finding.getVersionStartUnixNano() >= start - DEPLOY_LEAD_NANOS
                && finding.getVersionStartUnixNano() <= latest)
        .findFirst()
        .map(finding ->
            (lasts && incident.getClosedUnixNano() == 0 ? " since deploy " : " after deploy ")
                + name(finding.getVersion())
                + (finding.getService().equals(worst.getService())
                    ? ""
                    : " of " + name(finding.getService())))
        .orElse("");
  }

  private static String joined(String preposition, String name) {
    return name.isEmpty() ? "" : preposition + name;
  }

  private static String name(String text) {
    return shortened(text, NAME_CODE_POINTS_MAX);
  }

  /** Text from telemetry or from a rule can have any length, and several lines. */
  private static String shortened(String text, int codePointsMax) {
    String line = CharMatcher.whitespace().trimAndCollapseFrom(text, ' ');
    return line.codePointCount(0, line.length()) <= codePointsMax
        ? line
        : line.substring(0, line.offsetByCodePoints(0, codePointsMax - 1)) + "…";
  }
}
