package io.heliograph.cli.view;

import io.heliograph.api.text.CauseSentence;
import io.heliograph.api.v1.AttachedAlert;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.GetIncidentTimelineRequest;
import io.heliograph.api.v1.GetIncidentTimelineResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentFinding;
import io.heliograph.api.v1.IncidentLabel;
import io.heliograph.api.v1.ListAlertsResponse;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.api.v1.TimelineEntry;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Listing;
import io.heliograph.cli.text.Page;
import io.heliograph.cli.text.Table;
import io.heliograph.client.HeliographClient;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Prints open and closed incidents. */
public final class IncidentView {

  private static final double NANOS_PER_SECOND = 1e9;

  private static final int SERVICES_MAX = 30;

  private IncidentView() {}

  public static Listing list(List<Incident> incidents) {
    Listing list = new Listing("incidents", "ID", "START, UTC", ">DURATION", "LABEL", "~SUMMARY");
    for (Incident incident : incidents) {
      list.row(
          Formats.printable(incident.getId()),
          Formats.timeSeconds(incident.getStartUnixNano()),
          formatDuration(incident),
          label(incident.getLabel()),
          Formats.printable(incident.getTitle()));
    }
    return list;
  }

  /** The same sentence as in notifications. */
  private static String cause(Incident incident) {
    Optional<TimeRange> range =
        incident.hasCauseRange() ? Optional.of(incident.getCauseRange()) : Optional.empty();
    return Formats.printable(new CauseSentence(incident.getCause(), range).inUtc());
  }

  private static String formatDuration(Incident incident) {
    // An incident that a user has resolved has no end while its problem lasts.
    long end =
        incident.getEndUnixNano() != 0 ? incident.getEndUnixNano() : incident.getClosedUnixNano();
    String open = incident.getState() == Incident.State.STATE_RECOVERING ? "recovering" : "open";
    return end == 0 ? open : Formats.duration(Math.max(0, end - incident.getStartUnixNano()));
  }

  private static String label(IncidentLabel label) {
    return label.getVerdict() == IncidentLabel.Verdict.VERDICT_UNSPECIFIED
        ? ""
        : label.getVerdict().name().replaceFirst("^VERDICT_", "").toLowerCase(Locale.ROOT);
  }

  /** Prints one incident with its findings, and reads and prints its timeline. */
  public static void print(GetIncidentResponse found, HeliographClient client, Page page) {
    Incident incident = found.getIncident();
    page.title(Formats.printable(incident.getTitle()));
    if (!incident.getCause().isEmpty()) {
      page.line(cause(incident));
    }
    page.list(list(List.of(incident)));
    if (incident.getClosedUnixNano() == 0
        && incident.getUpdatedUnixNano() != 0
        && !incident.hasReopening()) {
      page.line(
          incident.getEndUnixNano() == 0
              ? "values as of " + Formats.timeSeconds(incident.getUpdatedUnixNano()) + " UTC"
              : "recovered; the incident resolves after five minutes without anomalies");
    }
    if (incident.hasAcknowledgement()) {
      String principal = incident.getAcknowledgement().getPrincipal();
      page.line(
          "acknowledged "
              + (principal.isEmpty() ? "" : "by " + Formats.printable(principal) + " ")
              + "at "
              + Formats.timeSeconds(incident.getAcknowledgement().getTimeUnixNano())
              + " UTC");
    }
    if (!incident.getAssignee().isEmpty()) {
      page.line("assigned to " + Formats.printable(incident.getAssignee()));
    }
    if (incident.hasResolution() && incident.getEndUnixNano() == 0) {
      page.line("resolved by a user; it reopens if a symptom lasts five minutes longer");
    }
    if (incident.hasReopening()) {
      page.line("reopened by a user; it stays open until a user resolves it");
    }
    if (!incident.getSilence().isEmpty()) {
      page.line("notification suppressed by silence " + Formats.printable(incident.getSilence()));
    }
    printExtent(incident, page);
    if (incident.hasRootCause()) {
      RootCauseView.print(incident.getRootCause(), page);
    }
    if (incident.hasRootCauseLabel() && incident.getCause().isEmpty()) {
      page.line(
          "root cause according to a user: "
              + Formats.printable(incident.getRootCauseLabel().getService()));
    }
    if (incident.getFindingsCount() > 0) {
      page.title("anomalies");
      page.list(findings(incident.getFindingsList()));
    }
    if (incident.hasRule()) {
      page.title("rule");
      page.line(Formats.printable(incident.getRule().getExpression()));
    }
    if (incident.getAlertCount() > 0) {
      page.title("alerts: " + incident.getAlertCount());
      page.list(alerts(incident.getAlertsList()));
    }
    GetIncidentTimelineResponse timeline =
        client
            .incidentService()
            .getIncidentTimeline(
                GetIncidentTimelineRequest.newBuilder().setId(incident.getId()).build());
    page.title("timeline");
    print(timeline, page);
  }

  /** Each line of a comment takes a row. */
  public static void print(GetIncidentTimelineResponse timeline, Page page) {
    Table table = new Table("TIME, UTC", "BY", "EVENT");
    for (TimelineEntry entry : timeline.getEntriesList()) {
      boolean isComment = entry.getKind() == TimelineEntry.Kind.KIND_COMMENT;
      String time = Formats.timeSeconds(entry.getTimeUnixNano());
      String author = Formats.printable(entry.getPrincipal());
      // The mark keeps a comment from passing for an event of the server.
      for (String line : entry.getText().lines().toList()) {
        table.row(
            time,
            author,
            (isComment ? "> " : "")
                + Formats.printable(line + pinnedId(entry))
                + (entry.getPending() ? " (pending)" : ""));
        time = "";
        author = "";
      }
    }
    page.table(table);
    timeline.getWarningsList().forEach(warning -> page.line(Formats.printable(warning)));
  }

  private static String pinnedId(TimelineEntry entry) {
    String id =
        entry.getPin().getLogId().isEmpty()
            ? entry.getPin().getTraceId()
            : entry.getPin().getLogId();
    return id.isEmpty() ? "" : " (" + id + ")";
  }

  public static Listing firing(ListAlertsResponse found) {
    Listing list = new Listing("alerts", "ID", "FIRED, UTC", "SILENCE", "~LABELS", "~SUMMARY");
    for (AttachedAlert alert : found.getAlertsList()) {
      list.row(
          Formats.printable(alert.getId()),
          Formats.timeSeconds(alert.getStartUnixNano()),
          Formats.printable(alert.getSilence()),
          labels(alert.getRule().getLabelsMap()),
          Formats.printable(alert.getSummary()));
    }
    return list.withTotal(found.getTotal());
  }

  public static String labels(Map<String, String> labels) {
    return Formats.printable(
        labels.entrySet().stream()
            .map(label -> label.getKey() + "=" + label.getValue())
            .sorted()
            .collect(Collectors.joining(" ")));
  }

  private static Listing alerts(List<AttachedAlert> alerts) {
    Listing list =
        new Listing("alerts", "ID", "FIRED, UTC", "RESOLVED, UTC", "~LABELS", "~SUMMARY");
    for (AttachedAlert alert : alerts) {
      list.row(
          Formats.printable(alert.getId()),
          Formats.timeSeconds(alert.getStartUnixNano()),
          alert.getEndUnixNano() == 0 ? "" : Formats.timeSeconds(alert.getEndUnixNano()),
          labels(alert.getRule().getLabelsMap()),
          Formats.printable(alert.getSummary()));
    }
    return list;
  }

  private static void printExtent(Incident incident, Page page) {
    int count = incident.getServicesCount();
    if (count > 1) {
      String names =
          String.join(", ", incident.getServicesList().subList(0, Math.min(count, SERVICES_MAX)));
      page.line(
          "services: "
              + Formats.printable(names)
              + (count > SERVICES_MAX ? " and " + (count - SERVICES_MAX) + " more" : ""));
    }
    if (incident.getMergedIdsCount() > 0) {
      page.line(
          "includes the merged incidents "
              + Formats.printable(String.join(", ", incident.getMergedIdsList())));
    }
  }

  private static Listing findings(List<IncidentFinding> findings) {
    Listing list =
        new Listing(
            "anomalies",
            "~SERVICE",
            "~OPERATION",
            "SIGNAL",
            ">OBSERVED",
            ">BASELINE FROM",
            ">TO",
            ">CALLS",
            "RECOVERED, UTC");
    for (IncidentFinding finding : findings) {
      list.row(
          Formats.printable(finding.getService()),
          Formats.printable(finding.getOperation() + finding.getSubject()),
          switch (finding.getSignal()) {
            case DETECTED_SIGNAL_TRAFFIC -> "traffic";
            case DETECTED_SIGNAL_ERRORS -> "errors";
            case DETECTED_SIGNAL_DURATION -> "typical latency";
            case DETECTED_SIGNAL_TAIL_LATENCY ->
                "calls slower than "
                    + Formats.duration((long) (finding.getSlowSeconds() * NANOS_PER_SECOND));
            case DETECTED_SIGNAL_CALL_ERRORS -> "failed calls";
            case DETECTED_SIGNAL_CALL_DURATION -> "latency of calls";
            case DETECTED_SIGNAL_NETWORK_TIME -> "network time";
            case DETECTED_SIGNAL_INSTANCE_ERRORS -> "instance errors";
            case DETECTED_SIGNAL_INSTANCE_DURATION -> "instance latency";
            case DETECTED_SIGNAL_ERROR_PATTERN -> "error pattern";
            case DETECTED_SIGNAL_CLIMB -> "steady climb";
            case DETECTED_SIGNAL_REPLICAS -> "available pods";
            case DETECTED_SIGNAL_UNSPECIFIED, UNRECOGNIZED -> "";
          },
          value(finding, finding.getSeen()),
          value(finding, finding.getUsualLow()),
          value(finding, finding.getUsualHigh()),
          Long.toUnsignedString(finding.getCallCount()),
          finding.getEndUnixNano() == 0 ? "" : Formats.timeSeconds(finding.getEndUnixNano()));
    }
    return list;
  }

  private static String value(IncidentFinding finding, double value) {
    return switch (finding.getSignal()) {
      case DETECTED_SIGNAL_TRAFFIC, DETECTED_SIGNAL_ERROR_PATTERN ->
          String.format(Locale.ROOT, "%.2f/s", value);
      case DETECTED_SIGNAL_ERRORS,
          DETECTED_SIGNAL_TAIL_LATENCY,
          DETECTED_SIGNAL_CALL_ERRORS,
          DETECTED_SIGNAL_INSTANCE_ERRORS,
          DETECTED_SIGNAL_REPLICAS,
          DETECTED_SIGNAL_CLIMB ->
          String.format(Locale.ROOT, "%.2f %%", 100 * value);
      case DETECTED_SIGNAL_DURATION,
          DETECTED_SIGNAL_CALL_DURATION,
          DETECTED_SIGNAL_NETWORK_TIME,
          DETECTED_SIGNAL_INSTANCE_DURATION ->
          Formats.duration((long) (value * NANOS_PER_SECOND));
      case DETECTED_SIGNAL_UNSPECIFIED, UNRECOGNIZED -> Formats.number(value);
    };
  }
}
