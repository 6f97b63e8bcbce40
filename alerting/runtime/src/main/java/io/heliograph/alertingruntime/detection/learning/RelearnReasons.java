package io.heliograph.alertingruntime.detection.learning;

import io.heliograph.alertingruntime.detection.decision.Decisions;
import io.heliograph.alertingruntime.detection.incident.Sentences;
import io.heliograph.alertingruntime.detection.step.StoredSteps;
import io.heliograph.alertingruntime.incident.Incidents;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentLabel.Verdict;
import io.heliograph.detection.Strain;
import io.heliograph.detection.detector.Detector;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Why services should learn anew. Confined to one thread. */
final class RelearnReasons {

  private static final long NANOS = StoredSteps.NANOS_PER_SECOND;
  private static final long WEEK_SECONDS = Duration.ofDays(7).toSeconds();
  private static final long DAYS_SECONDS = Duration.ofDays(3).toSeconds();

  /** Part of the last days in which a service was worth an alert: five hours of three days. */
  private static final double UNUSUAL = 0.07;

  /** How many times as unlikely steps are as they were two weeks ago. */
  private static final double RISEN = 1.5;

  /** Incidents of two weeks that were called noise. */
  private static final int NOISE = 2;

  private final Incidents incidents;
  private final Decisions decisions;

  RelearnReasons(Incidents incidents, Decisions decisions) {
    this.incidents = incidents;
    this.decisions = decisions;
  }

  /**
   * By service, a sentence. One that has learned anew in the last week has none, and neither has
   * one that knows no more than it would then, or that had a problem in the last days.
   */
  Map<String, String> of(String tenant, Detector detector, long nextUnixSeconds) {
    long learnedFrom = nextUnixSeconds - Relearning.HISTORY_SECONDS;
    List<Incident> recent =
        incidents.stream(tenant)
            .filter(incident -> incident.getOpenedUnixNano() >= learnedFrom * NANOS)
            .toList();
    Map<String, String> reasons = new LinkedHashMap<>();
    for (Strain strain : detector.strains()) {
      String service = strain.service();
      long relearned = decisions.relearnedUnixSeconds(tenant, service);
      boolean isNew =
          strain.learnedSinceUnixSeconds() >= learnedFrom
              || relearned + WEEK_SECONDS > nextUnixSeconds;
      if (!isNew
          && of(recent, service, Verdict.VERDICT_PROBLEM, nextUnixSeconds - DAYS_SECONDS) == 0) {
        String reason = reason(strain, of(recent, service, Verdict.VERDICT_NOISE, relearned));
        if (!reason.isEmpty()) {
          reasons.put(service, reason);
        }
      }
    }
    return reasons;
  }

  /** How many there are of a service that people have called so. */
  private static long of(
      List<Incident> incidents, String service, Verdict verdict, long sinceUnixSeconds) {
    return incidents.stream()
        .filter(incident -> incident.getLabel().getVerdict() == verdict)
        .filter(incident -> incident.getOpenedUnixNano() >= sinceUnixSeconds * NANOS)
        .filter(incident -> Incidents.services(incident).contains(service))
        .count();
  }

  private static String reason(Strain strain, long noise) {
    if (noise >= NOISE) {
      return noise + " incidents of the last two weeks were called noise";
    }
    if (strain.unusual() >= UNUSUAL) {
      return "it was unusual for "
          + Sentences.number(100 * strain.unusual())
          + " % of the last three days";
    }
    return strain.earlierLoss() > 0 && strain.loss() >= RISEN * strain.earlierLoss()
        ? "it is harder to foresee than two weeks ago"
        : "";
  }
}
