package io.heliograph.incidents.text;

import com.google.common.base.CharMatcher;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentFinding;
import io.heliograph.api.v1.IncidentOrigin;
import io.heliograph.base.tenant.Production;
import io.heliograph.base.text.ShortText;
import io.heliograph.incidents.cause.IncidentOrigins;
import io.heliograph.incidents.store.Parts;
import io.heliograph.query.detection.IncidentStates;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Writes the title of an incident, such as "ledger: 11 % errors in Post since deploy 4.2.1". A
 * fault that reaches beyond its origin gets its cause and impact instead: "customer-db is slow: 74
 * services and at least 31 % of entry requests affected". A title contains no time, so it is the
 * same in every time zone.
 */
public final class IncidentTitle {

  private static final int NAME_CODE_POINTS_MAX = 48;
  private static final int CAUSE_CODE_POINTS_MAX = 72;
  private static final int RULE_CODE_POINTS_MAX = 120;

  /** "Since" would be wrong for a deploy that precedes the incident by more than this. */
  private static final long DEPLOY_LEAD_NANOS = Duration.ofMinutes(5).toNanos();

  /** The estimated start of an incident may precede the deploy that caused it by this much. */
  private static final long DEPLOY_LAG_NANOS = Duration.ofMinutes(2).toNanos();

  private IncidentTitle() {}

  public static String of(Incident incident) {
    List<String> services = IncidentStates.affected(incident);
    if (!leadsWithOrigin(incident, services)) {
      return ofSymptom(incident, environment(incident));
    }
    return (isWorstInOrigin(incident) ? ofSymptom(incident, "") + "; " : cause(incident) + ": ")
        + impact(incident, services);
  }

  private static boolean isWorstInOrigin(Incident incident) {
    return IncidentOrigins.isService(incident)
        && !incident.getOrigin().getCausesOverload()
        && !Parts.isLedByState(incident)
        && incident.getWorstFinding() < incident.getFindingsCount()
        && incident
            .getFindings(incident.getWorstFinding())
            .getService()
            .equals(incident.getOrigin().getName());
  }

  private static boolean leadsWithOrigin(Incident incident, List<String> services) {
    return switch (incident.getOrigin().getKind()) {
      case KIND_TELEMETRY -> services.stream().anyMatch(service -> !service.isEmpty());
      case KIND_SERVICE, KIND_UNSPECIFIED ->
          incident.hasOrigin() && (services.size() > 1 || incident.getFindingsCount() == 0);
      default -> true;
    };
  }

  private static String cause(Incident incident) {
    IncidentOrigin origin = incident.getOrigin();
    String subject = shortened(IncidentOrigins.subject(origin), CAUSE_CODE_POINTS_MAX);
    if (origin.getKind() == IncidentOrigin.Kind.KIND_OUTSIDE_SCOPE) {
      return "Fault outside your scope";
    }
    if (origin.getKind() == IncidentOrigin.Kind.KIND_TELEMETRY) {
      return "Missing telemetry" + joined(" from ", name(origin.getName()));
    }
    if (subject.isEmpty()) {
      return "Fault of unknown cause";
    }
    boolean lasts = incident.getEndUnixNano() == 0 && incident.getClosedUnixNano() == 0;
    String state =
        switch (origin.getSignal()) {
          case DETECTED_SIGNAL_ERRORS -> "failing";
          case DETECTED_SIGNAL_DURATION, DETECTED_SIGNAL_TAIL_LATENCY -> "slow";
          case DETECTED_SIGNAL_TRAFFIC -> "losing traffic";
          case DETECTED_SIGNAL_REPLICAS -> "losing pods";
          default -> "anomalous";
        };
    String deploy =
        incident.getFindingsList().stream()
            .filter(one -> one.getService().equals(origin.getName()))
            .findFirst()
            .map(own -> deploy(incident, own, own))
            .orElse("");
    if (origin.getCausesOverload()) {
      return subject + (lasts ? " is causing" : " caused") + " an overload";
    }
    return switch (origin.getKind()) {
      case KIND_ERROR -> "Requests " + (lasts ? "fail" : "failed") + " with " + subject;
      case KIND_ATTRIBUTE -> "Requests with " + subject + (lasts ? " are " : " were ") + state;
      default -> subject + (lasts ? " is " : " was ") + state + deploy;
    };
  }

  private static String impact(Incident incident, List<String> services) {
    String affected =
        services.size() == 1 ? name(services.getFirst()) : services.size() + " services";
    // A smaller ratio would be rounded to zero.
    String requests =
        incident.getEntryRequestRatio() < 1e-4
            ? ""
            : " and at least "
                + FindingFormatter.number(100 * incident.getEntryRequestRatio())
                + " % of entry requests";
    return affected + requests + " affected" + environment(incident);
  }

  private static String environment(Incident incident) {
    return Production.includes(incident.getEnvironment())
        ? ""
        : joined(" in ", name(incident.getEnvironment()));
  }

  private static String ofSymptom(Incident incident, String environment) {
    if (incident.getWorstFinding() >= incident.getFindingsCount()
        || (Parts.isLedByState(incident) && !incident.getSummary().isEmpty())) {
      return shortened(incident.getSummary(), RULE_CODE_POINTS_MAX);
    }
    IncidentFinding worst = incident.getFindings(incident.getWorstFinding());
    return name(FindingFormatter.service(worst.getService()))
        + environment
        + ": "
        + symptom(worst)
        + deploy(incident, worst, incident.getFindings(0));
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
      case DETECTED_SIGNAL_REPLICAS -> "unavailable pods" + joined(" in ", part);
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
  private static String deploy(Incident incident, IncidentFinding worst, IncidentFinding first) {
    boolean lasts = worst.getEndUnixNano() == 0 && !worst.getWithinBaseline();
    return Stream.of(worst, first)
        .filter(finding -> followsDeploy(incident, finding))
        .findFirst()
        .map(finding ->
            (lasts && incident.getClosedUnixNano() == 0 ? " since deploy " : " after deploy ")
                + name(finding.getVersion())
                + (finding.getService().equals(worst.getService())
                    ? ""
                    : " of " + name(finding.getService())))
        .orElse("");
  }

  /** Whether a finding's version was deployed at the start of its incident. */
  public static boolean followsDeploy(Incident incident, IncidentFinding finding) {
    long start = incident.getStartUnixNano();
    return !finding.getVersion().isEmpty()
        && finding.getVersionStartUnixNano() >= start - DEPLOY_LEAD_NANOS
        && finding.getVersionStartUnixNano()
            <= Math.min(start + DEPLOY_LAG_NANOS, incident.getOpenedUnixNano());
  }

  private static String joined(String preposition, String name) {
    return name.isEmpty() ? "" : preposition + name;
  }

  private static String name(String text) {
    return shortened(text, NAME_CODE_POINTS_MAX);
  }

  /** Text from telemetry or from a rule can have any length, and several lines. */
  private static String shortened(String text, int codePointsMax) {
    return ShortText.of(CharMatcher.whitespace().trimAndCollapseFrom(text, ' '), codePointsMax - 1);
  }
}
