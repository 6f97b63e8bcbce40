package io.heliograph.incidents.tracking;

import io.heliograph.alerting.message.NotifiedAlert;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentEvent;
import io.heliograph.api.v1.IncidentFinding;
import io.heliograph.api.v1.IncidentPart;
import io.heliograph.incidents.cause.IncidentOrigins;
import io.heliograph.incidents.store.Incidents;
import io.heliograph.incidents.store.Parts;
import io.heliograph.incidents.text.IncidentMessages;
import io.heliograph.incidents.text.StoredFindings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Computes the next version of an incident's document. Applying a report twice changes nothing, so
 * replicas and replays can repeat it.
 *
 * <p>A report replaces only the findings of its {@linkplain Parts part}. The <i>leading</i> part
 * also gives the summary, and its findings come first. That is the oldest open anomaly, or else the
 * states.
 */
final class Revisions {
  private Revisions() {}

  static GetIncidentResponse of(GetIncidentResponse known, String id, List<Report> reports) {
    GetIncidentResponse changed = known;
    for (Report report : reports) {
      Incident old = changed.getIncident();
      if (!isStale(old, report)) {
        Incident next = with(old, id, report);
        List<IncidentEvent> events = new ArrayList<>(new History(old, next, report).events());
        events.removeAll(changed.getEventsList());
        changed = Incidents.with(changed, next, events);
      }
    }
    return changed;
  }

  /** Only the leader reports states, and never twice. */
  private static boolean isStale(Incident old, Report report) {
    return old.getClosedUnixNano() != 0
        || Parts.anomalies(old).stream()
            .filter(one -> one.getId().equals(report.part()))
            .anyMatch(one ->
                one.getClosedUnixNano() != 0
                    || (report.content().getClosedUnixNano() == 0
                        && one.getUpdatedUnixNano() >= report.unixNanos()));
  }

  private static Incident with(Incident old, String id, Report report) {
    Incident found = report.content();
    String part = report.part();
    boolean isOfStates = part.equals(Parts.STATES);
    Incident.Builder next = old.getId().isEmpty() ? found.toBuilder().setId(id) : old.toBuilder();
    if (isOfStates && found.getFindingsCount() == 0) {
      return withServices(next, old, found).build();
    }
    boolean leads = leads(old, report);
    List<IncidentFinding> own =
        isOfStates || (leads && part.equals(id))
            ? found.getFindingsList()
            : tagged(found.getFindingsList().stream(), part, leads);
    List<IncidentFinding> others =
        old.getFindingsList().stream().filter(one -> !Parts.of(old, one).equals(part)).toList();
    next.clearFindings().addAllFindings(leads ? own : others).addAllFindings(leads ? others : own);
    if (leads) {
      next.setSummary(found.getSummary()).setWorstFinding(found.getWorstFinding());
    }
    if (leads && !isOfStates) {
      next.setOrigin(found.getOrigin()).setEnvironment(found.getEnvironment());
    }
    if (found.getEntryRequestRatio() > old.getEntryRequestRatio()) {
      next.setEntryRequestRatio(found.getEntryRequestRatio());
    }
    next.setUpdatedUnixNano(Math.max(old.getUpdatedUnixNano(), report.unixNanos()));
    boolean isFirst = leads && !isOfStates;
    withServices(next, isFirst ? found : old, isFirst ? old : found);
    return withParts(next, Parts.of(old), Parts.of(found)).build();
  }

  /** States take over from a closed anomaly only if they outlast it. */
  private static boolean leads(Incident old, Report report) {
    return Parts.openAnomalies(old).stream()
        .findFirst()
        .map(report.part()::equals)
        .orElse(
            !Parts.hasAnomaly(old)
                || report.content().getEndUnixNano() == 0
                || Parts.isLedByState(old));
  }

  /** The findings of one wide anomaly can fill most of a document. */
  private static List<IncidentFinding> tagged(
      Stream<IncidentFinding> findings, String part, boolean keepsAll) {
    return findings
        .limit(keepsAll ? Long.MAX_VALUE : StoredFindings.DETAILED_MAX)
        .map(one -> one.toBuilder().setPart(part).build())
        .toList();
  }

  /** The severity never decreases, and no service leaves. */
  private static Incident.Builder withServices(
      Incident.Builder next, Incident first, Incident second) {
    List<String> services = IncidentOrigins.notifiedServices(first, second);
    Incident worse = NotifiedAlert.isCritical(IncidentMessages.severity(first)) ? first : second;
    return next.clearServices()
        .addAllServices(services)
        .setSeverity(IncidentMessages.severity(worse));
  }

  static Incident.Builder withParts(
      Incident.Builder next, List<IncidentPart> old, List<IncidentPart> changed) {
    Map<String, IncidentPart> byId = new LinkedHashMap<>();
    Stream.concat(old.stream(), changed.stream()).forEach(one -> byId.put(one.getId(), one));
    List<IncidentPart> parts = List.copyOf(byId.values());
    return next.clearParts()
        .addAllParts(parts)
        .setEndUnixNano(Grouping.end(parts))
        .setClosedUnixNano(Grouping.closure(parts));
  }

  /**
   * An incident in which a part has closed without a last report. Its findings stay as they are.
   */
  static Incident closing(Incident old, String part, long unixNanos) {
    List<IncidentPart> closed =
        Parts.find(old, part).stream()
            .map(one -> one.toBuilder().setClosedUnixNano(unixNanos).build())
            .toList();
    return withParts(old.toBuilder(), Parts.of(old), closed).build();
  }

  /** An incident without an anomaly, whose findings another part now reports. */
  static Incident without(Incident old, String part) {
    List<IncidentPart> parts =
        Parts.of(old).stream().filter(one -> !one.getId().equals(part)).toList();
    List<IncidentFinding> findings =
        old.getFindingsList().stream().filter(one -> !Parts.of(old, one).equals(part)).toList();
    if (parts.stream().allMatch(one -> one.getClosedUnixNano() != 0)) {
      return old;
    }
    int worst =
        old.getFindingsCount() == 0 ? 0 : findings.indexOf(old.getFindings(old.getWorstFinding()));
    return withParts(old.toBuilder(), parts, List.of())
        .clearFindings()
        .addAllFindings(findings)
        .setWorstFinding(Math.max(0, worst))
        .build();
  }

  /** An open incident with the open parts of one that has merged into it. */
  static Incident.Builder adopting(Incident old, Incident merged) {
    Incident.Builder next =
        withServices(old.toBuilder(), old, merged)
            .addAllDetached(merged.getDetachedList())
            .addAllDetachedFrom(merged.getDetachedFromList());
    boolean isOpen = old.getClosedUnixNano() == 0 || old.hasReopening();
    // Only a detachment puts one anomaly into two incidents, or closes a part before its anomaly.
    boolean isDivided = next.getDetachedCount() + next.getDetachedFromCount() > 0;
    if (isDivided) {
      next = knowing(next.build(), merged).toBuilder();
    }
    List<IncidentPart> parts =
        Parts.of(merged).stream()
            .filter(one -> one.getClosedUnixNano() == 0 && isOpen)
            .filter(one ->
                isDivided
                    || one.getId().equals(Parts.STATES)
                    || Parts.find(old, one.getId()).isEmpty())
            .toList();
    if (parts.isEmpty()) {
      return next;
    }
    for (IncidentPart part : parts) {
      boolean isOfStates = part.getId().equals(Parts.STATES);
      Stream<IncidentFinding> findings =
          Parts.findings(merged, part.getId())
              .map(one ->
                  isOfStates
                      ? one.toBuilder()
                          .setEnvironment(Symptom.of(merged, one).environment())
                          .build()
                      : one);
      next.addAllFindings(tagged(findings, part.getId(), isOfStates));
    }
    return withParts(
        next,
        Parts.of(next.build()),
        parts.stream()
            .filter(one -> one.getEndUnixNano() == 0 || !lasts(old, one.getId()))
            .toList());
  }

  private static boolean lasts(Incident incident, String part) {
    return Parts.find(incident, part)
        .filter(one -> one.getEndUnixNano() == 0 && one.getClosedUnixNano() == 0)
        .isPresent();
  }

  /**
   * An incident with the closed anomalies of one that merges into it. Without them, a server would
   * conclude that the detector has absorbed those, and report them under the survivor's name.
   */
  static Incident knowing(Incident old, Incident merged) {
    List<IncidentPart> closed =
        Parts.anomalies(merged).stream()
            .filter(one -> one.getClosedUnixNano() != 0 && Parts.find(old, one.getId()).isEmpty())
            .toList();
    return closed.isEmpty() ? old : withParts(old.toBuilder(), Parts.of(old), closed).build();
  }
}
