package io.heliograph.detection.incident;

import io.heliograph.detection.Cause;
import io.heliograph.detection.DetectionSignal;
import io.heliograph.detection.Finding;
import io.heliograph.detection.Finding.Period;
import io.heliograph.detection.Operation;
import io.heliograph.detection.attribution.Attribution;
import io.heliograph.detection.attribution.Origin;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/** Finds the services and the entry requests that an ongoing incident affects. */
record Impact(Attribution attribution, SymptomSource source) {

  /** Adds the services whose excess leads to the cause, although it is too small for an alert. */
  void addServices(OpenIncident incident, Period period) {
    attribution
        .withExcess(incident.measure(), period)
        .filter(service -> !incident.services.contains(service))
        .filter(service -> isOf(incident, attribution.of(service, incident.measure(), period)))
        .toList()
        .forEach(incident.services::add);
  }

  private static boolean isOf(OpenIncident incident, Origin origin) {
    return incident.cause().isSamePlace(origin.cause())
        || (incident.cause().kind() == Cause.Kind.UNKNOWN
            && incident.sites.contains(origin.site()));
  }

  /** Counts only operations with a symptom, so the share is a lower bound. */
  void updateEntryShare(OpenIncident incident) {
    Map<String, Double> entries = attribution.graph().entryRates();
    Map<Operation, Double> affected = new LinkedHashMap<>();
    incident
        .members()
        .map(Member::finding)
        .filter(one ->
            one.isAnomalous()
                && entries.containsKey(one.service())
                && one.operation().role() == Operation.Role.SPANS)
        .forEach(one -> affected.merge(one.operation(), affectedPerSecond(one), Math::max));
    if (!affected.isEmpty()) {
      incident.entryShare =
          Math.clamp(sum(affected.values()) / sum(entries.values()), incident.entryShare, 1);
    }
  }

  /** A slowdown of the typical request affects all, and a small one in proportion to its size. */
  private double affectedPerSecond(Finding finding) {
    return finding.signal() == DetectionSignal.DURATION
        ? Math.min(finding.impact(), source.callsPerSecond(finding.operation()))
        : finding.impact();
  }

  private static double sum(Collection<Double> values) {
    return values.stream().mapToDouble(Double::doubleValue).sum();
  }
}
