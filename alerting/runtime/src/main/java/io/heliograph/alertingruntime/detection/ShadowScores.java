package io.heliograph.alertingruntime.detection;

import io.heliograph.alertingruntime.detection.decision.Model;
import io.heliograph.alertingruntime.detection.scoring.Shadow;
import io.heliograph.alertingruntime.detection.scoring.TenantDetection;
import io.heliograph.alertingruntime.detection.step.StoredSteps;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentLabel.Verdict;
import io.heliograph.api.v1.ModelScore;
import io.heliograph.api.v1.ModelTrial;
import io.heliograph.detection.ServiceHealth;
import io.heliograph.detection.ServiceSettings;
import io.heliograph.detection.detector.Detector;
import io.heliograph.incidents.store.Incidents;
import io.heliograph.incidents.store.Parts;
import io.heliograph.incidents.tracking.Symptom;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;

/**
 * Counts the incidents of the active model and of a candidate since the trial entered its current
 * stage. An incident found in shadow mode has no feedback label of its own: it takes the label of
 * an overlapping incident of the same service. Thread-safe.
 */
final class ShadowScores {

  private static final long NANOS = StoredSteps.NANOS_PER_SECOND;
  private static final double WEEK_SECONDS = Duration.ofDays(7).toSeconds();

  private final Incidents incidents;

  ShadowScores(Incidents incidents) {
    this.incidents = incidents;
  }

  /** An incident's services and period, with its feedback label. */
  private record Labelled(Shadow.Found subject, Verdict verdict) {

    boolean coincidesWith(Shadow.Found other) {
      return startsBeforeEndOf(subject, other)
          && startsBeforeEndOf(other, subject)
          && !Collections.disjoint(subject.services(), other.services());
    }

    private static boolean startsBeforeEndOf(Shadow.Found one, Shadow.Found other) {
      return other.closedUnixSeconds() == 0 || one.startUnixSeconds() <= other.closedUnixSeconds();
    }
  }

  ModelComparison compare(String tenant, TenantDetection detection, Model model) {
    List<Incident> all =
        incidents.stream(tenant)
            .filter(incident ->
                incident.getClosedUnixNano() == 0
                    || incident.getClosedUnixNano() >= model.unixSeconds() * NANOS)
            .toList();
    List<Labelled> labels = all.stream().map(ShadowScores::labelled).toList();
    List<Shadow.Found> notified =
        all.stream()
            .filter(Parts::hasAnomaly)
            .filter(incident -> incident.getOpenedUnixNano() >= model.unixSeconds() * NANOS)
            .map(ShadowScores::found)
            .toList();
    List<ServiceHealth> services = detection.read(Detector::health);
    long scored = detection.scoredUnixSeconds();
    if (model.hasShadow()) {
      double weeks = weeks(services, model, scored, service -> true);
      return new ModelComparison(
          score(notified, labels, weeks),
          score(detection.readAll(both -> both.shadowIncidents(model)), labels, weeks));
    }
    Predicate<String> isCandidates = ServiceSettings::isCandidates;
    return new ModelComparison(
        score(
            of(notified, isCandidates.negate()),
            labels,
            weeks(services, model, scored, isCandidates.negate())),
        score(of(notified, isCandidates), labels, weeks(services, model, scored, isCandidates)));
  }

  ModelTrial trial(String tenant, TenantDetection detection, Model model) {
    ModelComparison compared = compare(tenant, detection, model);
    return ModelTrial.newBuilder()
        .setName(model.candidate().text())
        .setStage(model.hasShadow() ? "shadow" : "split")
        .setStartUnixNano(model.choice().getTimeUnixNano())
        .setPresent(compared.active())
        .setCandidate(compared.candidate())
        .setServiceWeeksNeeded(compared.serviceWeeksNeeded())
        .build();
  }

  private static Shadow.Found found(Incident incident) {
    List<String> services = Symptom.of(incident).stream().map(Symptom::service).distinct().toList();
    return new Shadow.Found(
        services, incident.getStartUnixNano() / NANOS, incident.getClosedUnixNano() / NANOS);
  }

  /** A firing rule counts as a confirmed problem, unless a user has labelled it otherwise. */
  private static Labelled labelled(Incident incident) {
    Verdict verdict = incident.getLabel().getVerdict();
    boolean isUnlabelledRule =
        Parts.of(incident).isEmpty() && verdict == Verdict.VERDICT_UNSPECIFIED;
    return new Labelled(found(incident), isUnlabelledRule ? Verdict.VERDICT_PROBLEM : verdict);
  }

  /** The incidents that involve one of the services. */
  private static List<Shadow.Found> of(List<Shadow.Found> found, Predicate<String> services) {
    return found.stream().filter(one -> one.services().stream().anyMatch(services)).toList();
  }

  /** The weeks in which services could alert, summed over the services. */
  private static double weeks(
      List<ServiceHealth> services, Model model, long scored, Predicate<String> serviceFilter) {
    long learning = model.active().learningSeconds();
    return services.stream()
        .filter(service -> serviceFilter.test(service.service()))
        .mapToLong(service ->
            scored - Math.max(model.unixSeconds(), service.learnedSinceUnixSeconds() + learning))
        .mapToDouble(seconds -> Math.max(0, seconds) / WEEK_SECONDS)
        .sum();
  }

  private static ModelScore score(List<Shadow.Found> found, List<Labelled> labels, double weeks) {
    int confirmed = 0;
    int noise = 0;
    for (Shadow.Found one : found) {
      List<Verdict> verdicts =
          labels.stream().filter(label -> label.coincidesWith(one)).map(Labelled::verdict).toList();
      if (verdicts.contains(Verdict.VERDICT_PROBLEM)) {
        confirmed++;
      } else if (verdicts.contains(Verdict.VERDICT_NOISE)) {
        noise++;
      }
    }
    return ModelScore.newBuilder()
        .setServiceWeeks(weeks)
        .setIncidentCount(found.size())
        .setConfirmedCount(confirmed)
        .setNoiseCount(noise)
        .build();
  }
}
