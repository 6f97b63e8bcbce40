package io.heliograph.incidents.tracking;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import io.heliograph.alerting.message.NotifiedAlert;
import io.heliograph.alerting.notification.IncidentImpact;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentFinding;
import io.heliograph.api.v1.IncidentPart;
import io.heliograph.incidents.store.Parts;
import io.heliograph.incidents.text.IncidentMessages;
import io.heliograph.query.detection.IncidentStates;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Combines the states of an incident into the next version of their part. Times are Unix
 * nanoseconds.
 */
final class StatesPart {
  /** Each update of the figures is a new version of the document. */
  private static final long REFRESH_NANOS = Duration.ofMinutes(10).toNanos();

  private StatesPart() {}

  /** Empty if the document needs no change. */
  static Optional<Report> of(
      Candidate incident, List<Report> states, Set<Symptom.Source> unread, long now) {
    Incident stored = incident.stored();
    List<Report> found =
        states.stream().filter(one -> Grouping.needsFinding(incident, one)).toList();
    List<IncidentFinding> before = Parts.findings(stored, Parts.STATES).toList();
    List<IncidentFinding> findings = findings(stored, before, found, unread, now);
    Incident first = found.isEmpty() ? stored : found.getFirst().content();
    long end =
        findings.stream().anyMatch(one -> one.getEndUnixNano() == 0)
            ? 0
            : findings.stream().mapToLong(IncidentFinding::getEndUnixNano).max().orElse(0);
    Incident.Builder part =
        Incident.newBuilder()
            .setId(Parts.STATE_ID_PREFIX)
            .setOrigin(stored.getOrigin())
            .setEnvironment(stored.getEnvironment())
            .setSummary(first.getSummary())
            .setStartUnixNano(
                findings.stream().mapToLong(IncidentFinding::getStartUnixNano).min().orElse(now))
            .setOpenedUnixNano(now)
            .setUpdatedUnixNano(now)
            .setEndUnixNano(end)
            .setClosedUnixNano(Grouping.closureOfStates(stored, end, now))
            .addAllFindings(findings)
            .addAllServices(
                Stream.concat(Stream.of(stored), states.stream().map(Report::content))
                    .flatMap(one -> IncidentStates.affected(one).stream())
                    .distinct()
                    .toList());
    found.stream()
        .map(one -> one.content().getSeverity())
        .filter(NotifiedAlert::isCritical)
        .forEach(part::setSeverity);
    return isDue(stored, before, part.build(), now)
        ? Optional.of(new Report(part.build(), Report.Weight.OPENS))
        : Optional.empty();
  }

  /** The current findings with their first starts, and then the earlier ones. */
  private static List<IncidentFinding> findings(
      Incident stored,
      List<IncidentFinding> before,
      List<Report> found,
      Set<Symptom.Source> unread,
      long now) {
    ListMultimap<String, IncidentFinding> earlier = LinkedListMultimap.create();
    before.forEach(one -> earlier.put(one.getService(), one));
    List<IncidentFinding> findings = new ArrayList<>();
    for (Report report : found) {
      IncidentFinding.Builder finding = report.content().getFindings(0).toBuilder();
      List<IncidentFinding> ofService = earlier.get(finding.getService());
      ofService.stream()
          .filter(one -> report.symptom().continues(Symptom.of(stored, one)))
          .findFirst()
          .ifPresent(same -> {
            finding.setStartUnixNano(same.getStartUnixNano());
            ofService.remove(same);
          });
      findings.add(finding.build());
    }
    for (IncidentFinding old : earlier.values()) {
      Symptom symptom = Symptom.of(stored, old);
      boolean isUnread = unread.contains(symptom.source());
      findings.add(
          old.getEndUnixNano() != 0 || isUnread
              ? old
              : old.toBuilder().setEndUnixNano(Grouping.endOfState(stored, symptom, now)).build());
    }
    return findings;
  }

  private static boolean isDue(
      Incident stored, List<IncidentFinding> before, Incident next, long now) {
    if (stored.getOpenedUnixNano() == now
        || next.getServicesCount() > IncidentStates.affected(stored).size()) {
      return true;
    }
    IncidentPart old = Parts.find(stored, Parts.STATES).orElse(IncidentPart.getDefaultInstance());
    return !ongoing(next.getFindingsList()).equals(ongoing(before))
        || (next.getClosedUnixNano() == 0) != (old.getClosedUnixNano() == 0)
        || (NotifiedAlert.isCritical(IncidentMessages.severity(next))
            && !NotifiedAlert.isCritical(stored.getSeverity()))
        || IncidentImpact.isWorse(
            Impacts.of(stored, before), Impacts.of(next, next.getFindingsList()))
        || (!before.isEmpty()
            && next.getEndUnixNano() == 0
            && now - old.getUpdatedUnixNano() >= REFRESH_NANOS);
  }

  private static Set<List<Object>> ongoing(List<IncidentFinding> findings) {
    return findings.stream()
        .filter(one -> one.getEndUnixNano() == 0)
        .map(one ->
            List.<Object>of(
                one.getService(),
                one.getEnvironment(),
                one.getOperation(),
                one.getKind(),
                one.getSignal()))
        .collect(Collectors.toSet());
  }
}
