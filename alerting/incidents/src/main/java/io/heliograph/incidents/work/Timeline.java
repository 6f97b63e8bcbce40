package io.heliograph.incidents.work;

import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.GetIncidentTimelineResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentChange;
import io.heliograph.api.v1.IncidentEvent;
import io.heliograph.api.v1.IncidentFinding;
import io.heliograph.api.v1.ResponseTimes;
import io.heliograph.api.v1.TimelineEntry;
import io.heliograph.api.v1.TimelineEntry.Kind;
import io.heliograph.incidents.store.Deliveries;
import io.heliograph.incidents.store.Incidents;
import io.heliograph.incidents.store.WorkDocuments;
import io.heliograph.incidents.text.FindingFormatter;
import io.heliograph.incidents.tracking.Grouping;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the timeline of an incident for one caller. The UI, the command line, MCP and the export
 * all show this one. Confined to the thread of a request.
 */
final class Timeline {
  private static final long MINUTE = Duration.ofMinutes(1).toNanos();

  /** More alerts of one rule in a minute share an entry. */
  private static final int SEPARATE_ALERTS_MAX = 3;

  private static final int SYMPTOMS_MAX = 20;

  /** Begins an event that was copied from a merged incident, which a scope may not include. */
  private static final Pattern COPIED = Pattern.compile("^(?:incident [\\w.-]+: )+");

  /** The order of entries with one time. A deploy precedes its symptom, and that its message. */
  private static final Comparator<TimelineEntry.Builder> ORDER =
      Comparator.comparingLong(TimelineEntry.Builder::getTimeUnixNano)
          .thenComparing(one -> one.getKind() != Kind.KIND_DEPLOY)
          .thenComparing(one -> one.getKind() == Kind.KIND_NOTIFICATION);

  private final Dossier dossier;
  private final Incident incident;
  private final Predicate<String> seesReceiver;
  private final List<TimelineEntry.Builder> entries = new ArrayList<>();

  Timeline(Dossier dossier, Predicate<String> seesReceiver) {
    Map<String, Boolean> seen = new HashMap<>();
    this.dossier = dossier;
    this.incident = dossier.incident();
    this.seesReceiver = name -> seen.computeIfAbsent(name, seesReceiver::test);
  }

  static TimelineEntry.Builder entry(long unixNanos, Kind kind, String text) {
    return TimelineEntry.newBuilder()
        .setTimeUnixNano(unixNanos)
        .setKind(kind)
        .setText(UserText.flattened(text));
  }

  /**
   * @param pins completes the entries of pins
   */
  GetIncidentTimelineResponse.Builder build(
      Consumer<List<TimelineEntry.Builder>> pins, List<TimelineEntry> silences) {
    entries.addAll(RelatedDeploys.of(incident, dossier.stored().getEventsList()));
    if (dossier.scope().isAll()) {
      addHistory();
    } else {
      addRestrictedHistory();
    }
    addAlerts();
    addNotifications();
    silences.forEach(
        one -> entries.add(one.toBuilder().setText(UserText.flattened(one.getText()))));
    dossier.visibleChanges().forEach(one -> entries.add(entry(one.change())));
    pins.accept(entries.stream().filter(one -> one.hasPin()).toList());
    entries.sort(ORDER);
    GetIncidentTimelineResponse.Builder response =
        GetIncidentTimelineResponse.newBuilder().setTimes(times()).addAllWarnings(warnings());
    entries.forEach(response::addEntries);
    return response;
  }

  private static TimelineEntry.Builder entry(IncidentEvent event) {
    return entry(event.getTimeUnixNano(), kind(event), event.getText())
        .setPrincipal(event.getPrincipal());
  }

  private static Kind kind(IncidentEvent event) {
    return switch (event.getKind()) {
      case KIND_DEPLOY -> Kind.KIND_DEPLOY;
      case KIND_SYMPTOM -> Kind.KIND_SYMPTOM;
      case KIND_ALERT -> Kind.KIND_ALERT;
      case KIND_VERDICT -> Kind.KIND_VERDICT;
      case KIND_NOTIFIED, KIND_NOTIFICATION_FAILED -> Kind.KIND_NOTIFICATION;
      case KIND_ACKNOWLEDGED, KIND_ACKNOWLEDGEMENT_WITHDRAWN -> Kind.KIND_ACKNOWLEDGEMENT;
      case KIND_RECOVERY -> Kind.KIND_RECOVERY;
      case KIND_RESOLVED, KIND_CLOSED, KIND_RESOLVED_BY_USER -> Kind.KIND_RESOLVED;
      case KIND_REOPENED, KIND_REOPENED_BY_USER -> Kind.KIND_REOPENED;
      case KIND_MERGED -> Kind.KIND_MERGED;
      case KIND_DETACHED -> Kind.KIND_DETACHED;
      case KIND_LABEL, KIND_UNSPECIFIED, UNRECOGNIZED -> Kind.KIND_UNSPECIFIED;
    };
  }

  private static boolean namesNoService(IncidentEvent event) {
    return switch (event.getKind()) {
      case KIND_ACKNOWLEDGED, KIND_ACKNOWLEDGEMENT_WITHDRAWN, KIND_RESOLVED, KIND_REOPENED -> true;
      default -> false;
    };
  }

  /** Whether the event only repeats a change in the document of users' work. */
  private static boolean repeatsChange(IncidentEvent event) {
    return event.getKind() == IncidentEvent.Kind.KIND_RESOLVED_BY_USER
        || event.getKind() == IncidentEvent.Kind.KIND_REOPENED_BY_USER;
  }

  private void addHistory() {
    List<String> mergedByUsers =
        dossier.changes().stream()
            .map(one -> "incident " + one.change().getMergedId() + " has")
            .toList();
    for (IncidentEvent event : dossier.stored().getEventsList()) {
      TimelineEntry.Builder entry = entry(event);
      if (entry.getKind() != Kind.KIND_DEPLOY
          && entry.getKind() != Kind.KIND_NOTIFICATION
          && !repeatsChange(event)
          && mergedByUsers.stream().noneMatch(event.getText()::startsWith)) {
        entries.add(entry);
      }
    }
    dossier.merged().stream()
        .limit(SYMPTOMS_MAX)
        .forEach(one ->
            entries.add(
                entry(
                    one.getIncident().getOpenedUnixNano(),
                    Kind.KIND_SYMPTOM,
                    "incident %s: detected: %s"
                        .formatted(one.getIncident().getId(), firstSymptom(one.getIncident())))));
  }

  private static String firstSymptom(Incident incident) {
    return incident.getFindingsCount() == 0
        ? incident.getSummary()
        : FindingFormatter.withoutTimes(incident.getFindings(0));
  }

  /** Most stored events are sentences about any service, so the visible fields replace them. */
  private void addRestrictedHistory() {
    long opened = incident.getOpenedUnixNano();
    String name = incident.getRule().getName();
    entries.add(
        incident.hasRule()
            ? entry(opened, Kind.KIND_ALERT, name + " fired")
            : entry(opened, Kind.KIND_SYMPTOM, "detected"));
    Set<String> services = new HashSet<>();
    for (IncidentFinding finding : incident.getFindingsList()) {
      if (services.size() < SYMPTOMS_MAX && services.add(finding.getService())) {
        String text = "began: " + FindingFormatter.withoutTimes(finding);
        entries.add(entry(finding.getStartUnixNano(), Kind.KIND_SYMPTOM, text));
      }
    }
    if (!incident.getCause().isEmpty()) {
      long analysed = Math.max(opened, incident.getCauseRange().getEndUnixNano());
      entries.add(entry(analysed, Kind.KIND_VERDICT, incident.getCause()));
    }
    if (measuredEnd() != 0) {
      entries.add(
          incident.hasRule()
              ? entry(measuredEnd(), Kind.KIND_ALERT, name + " resolved")
              : entry(measuredEnd(), Kind.KIND_RECOVERY, "recovered"));
    }
    dossier.stored().getEventsList().stream()
        .filter(Timeline::namesNoService)
        .forEach(
            one -> entries.add(entry(one).setText(COPIED.matcher(one.getText()).replaceFirst(""))));
  }

  private record AlertGroup(String rule, String verb, long minute) {}

  private void addAlerts() {
    Map<AlertGroup, List<Map.Entry<Long, Incident>>> groups = new LinkedHashMap<>();
    for (GetIncidentResponse document : dossier.alerts()) {
      Incident alert = Grouping.asReported(document.getIncident());
      for (var change :
          List.of(
              Map.entry("fired", alert.getStartUnixNano()),
              Map.entry("resolved", alert.getClosedUnixNano()))) {
        if (change.getValue() != 0) {
          groups
              .computeIfAbsent(
                  new AlertGroup(
                      alert.getRule().getName(), change.getKey(), change.getValue() / MINUTE),
                  _ -> new ArrayList<>())
              .add(Map.entry(change.getValue(), alert));
        }
      }
      // It may have been acknowledged while it was an incident by itself.
      document.getEventsList().stream()
          .filter(one -> kind(one) == Kind.KIND_ACKNOWLEDGEMENT)
          .forEach(one -> entries.add(entry(one)));
    }
    groups.forEach((group, alerts) -> {
      String text = group.rule + " " + group.verb;
      if (alerts.size() > SEPARATE_ALERTS_MAX) {
        long first = alerts.stream().mapToLong(Map.Entry::getKey).min().orElseThrow();
        entries.add(entry(first, Kind.KIND_ALERT, alerts.size() + " alerts of " + text));
      } else {
        alerts.forEach(one ->
            entries.add(entry(one.getKey(), Kind.KIND_ALERT, text + labels(one.getValue()))));
      }
    });
  }

  private static String labels(Incident alert) {
    String labels =
        alert.getRule().getLabelsMap().entrySet().stream()
            .filter(one -> !one.getKey().equals("alertname"))
            .map(one -> one.getKey() + "=" + one.getValue())
            .sorted()
            .collect(Collectors.joining(", "));
    return labels.isEmpty() ? "" : " (" + labels + ")";
  }

  private record Message(String text, String rule, long minute) {}

  /** One message can have 1,000 alerts, each of which has recorded it. */
  private void addNotifications() {
    Set<Message> messages = new HashSet<>();
    dossier
        .documents()
        .forEach(document -> {
          boolean isAttached = document.getIncident().hasRule() && !isOwn(document);
          String rule = isAttached ? " (" + document.getIncident().getRule().getName() + ")" : "";
          for (IncidentEvent event : document.getEventsList()) {
            long time = event.getTimeUnixNano();
            if (Deliveries.receiver(event).filter(seesReceiver).isPresent()
                && messages.add(
                    new Message(event.getText(), rule, isAttached ? time / MINUTE : time))) {
              entries.add(
                  entry(time, Kind.KIND_NOTIFICATION, event.getText() + rule)
                      .setFailed(event.getKind() == IncidentEvent.Kind.KIND_NOTIFICATION_FAILED));
            }
          }
        });
  }

  private boolean isOwn(GetIncidentResponse document) {
    return document.getIncident().getId().equals(incident.getId());
  }

  private TimelineEntry.Builder entry(IncidentChange change) {
    TimelineEntry.Builder entry =
        entry(change.getTimeUnixNano(), change.getKind(), text(change))
            .setId(change.getId())
            .setPrincipal(change.getPrincipal())
            .setPending(change.getPending())
            .setRemovable(WorkDocuments.isNote(change) && IncidentChanges.mayRemove(change));
    if (!change.getRefusal().isEmpty()) {
      return entry
          .setKind(Kind.KIND_UNSPECIFIED)
          .setText("not " + entry.getText() + ", because " + change.getRefusal());
    }
    return switch (change.getKind()) {
      case KIND_COMMENT -> entry.setText(change.getText());
      case KIND_PIN -> entry.setPin(change.getPin());
      case KIND_DETACHED -> entry.setLink(Links.incident(change.getDetached().getIncidentId()));
      default -> entry;
    };
  }

  private static String text(IncidentChange change) {
    var detached = change.getDetached();
    return switch (change.getKind()) {
      case KIND_ASSIGNMENT ->
          change.getAssignee().isEmpty() ? "unassigned" : "assigned to " + change.getAssignee();
      case KIND_RESOLVED -> "resolved";
      case KIND_REOPENED -> "reopened";
      case KIND_MERGED -> "merged incident " + change.getMergedId() + " into this one";
      case KIND_DETACHED ->
          "detached %s into incident %s"
              .formatted(
                  detached.getService().isEmpty()
                      ? "an alert"
                      : detached.getService() + " " + detached.getOperation(),
                  detached.getIncidentId());
      default -> "";
    };
  }

  /** 0 if the problem lasts, or if its incident closed without that being seen. */
  private long measuredEnd() {
    Incident reported = Grouping.asReported(dossier.stored().getIncident());
    return reported.hasRule() ? reported.getClosedUnixNano() : reported.getEndUnixNano();
  }

  private ResponseTimes times() {
    long start = incident.getStartUnixNano();
    // A merged incident or an alert can be the first sign of the fault.
    long detected =
        dossier
            .documents()
            .mapToLong(one -> one.getIncident().getOpenedUnixNano())
            .filter(opened -> opened >= start)
            .min()
            .orElse(incident.getOpenedUnixNano());
    ResponseTimes.Builder times = ResponseTimes.newBuilder();
    boolean wasDetached = dossier.stored().getIncident().getDetachedFromCount() > 0;
    if (!incident.hasRule() && !wasDetached && start != 0 && detected >= start) {
      times.setDetectNanos(detected - start);
    }
    Stream.concat(Stream.of(dossier.stored()), dossier.alerts().stream())
        .flatMap(one -> one.getEventsList().stream())
        .filter(one -> one.getKind() == IncidentEvent.Kind.KIND_ACKNOWLEDGED)
        .map(IncidentEvent::getTimeUnixNano)
        .min(Comparator.naturalOrder())
        .filter(first -> first >= detected)
        .ifPresent(first -> times.setAcknowledgeNanos(first - detected));
    if (start != 0 && measuredEnd() >= start) {
      times.setRecoverNanos(measuredEnd() - start);
    }
    return times.build();
  }

  private List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    List<IncidentEvent> history = dossier.stored().getEventsList();
    if (!dossier.isWhole()) {
      warnings.add(
          "The incident also affects services outside your scope, so other users' comments and pins appear only if they are for all teams.");
    }
    if (history.size() >= Incidents.EVENTS_MAX) {
      warnings.add("The history is full, so its oldest symptoms and notifications are missing.");
    } else if (history.stream().filter(one -> Deliveries.receiver(one).isPresent()).count()
        >= Deliveries.EVENTS_MAX) {
      warnings.add("Only the first " + Deliveries.EVENTS_MAX + " notifications are recorded.");
    }
    if (dossier.scope().isAll() && dossier.merged().size() > SYMPTOMS_MAX) {
      warnings.add("Only the first " + SYMPTOMS_MAX + " merged incidents are listed.");
    } else if (!dossier.scope().isAll()
        && incident.getFindingsList().stream().map(IncidentFinding::getService).distinct().count()
            > SYMPTOMS_MAX) {
      warnings.add("Only the symptoms of the first " + SYMPTOMS_MAX + " services are listed.");
    }
    return warnings;
  }
}
