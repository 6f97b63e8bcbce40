package io.heliograph.incidents.tracking;

import io.heliograph.analysis.slo.objective.BurnRules;
import io.heliograph.api.v1.DetachedSymptom;
import io.heliograph.api.v1.DetectedSignal;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentFinding;
import io.heliograph.api.v1.IncidentOrigin;
import io.heliograph.api.v1.IncidentPart;
import io.heliograph.base.tenant.Production;
import io.heliograph.detection.detector.Detector;
import io.heliograph.incidents.cause.IncidentOrigins;
import io.heliograph.incidents.store.Incidents;
import io.heliograph.incidents.store.Parts;
import io.heliograph.incidents.tracking.Symptom.Source;
import io.heliograph.incidents.tracking.Symptom.Work;
import io.heliograph.query.team.Teams;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The rule for which symptoms are one incident, and for when it ends. It reads only reports and
 * documents, so every leader decides the same. Times are Unix nanoseconds.
 *
 * <p>A source gives each symptom a cause, and <b>an incident is the symptoms of one cause</b>. The
 * detector reports the findings of a cause together, as an anomaly.
 *
 * <ol>
 *   <li><b>Joining.</b> A state or workload stays in the incident that has it. A new one joins the
 *       incident that explains it, or opens one. An anomaly opens one. An alert attaches to the
 *       incident that still affects its service.
 *   <li><b>Merging.</b> Two incidents merge if they began together and prove to have one cause, or
 *       if one only repeats symptoms of the other.
 *   <li><b>Ending.</b> An incident ends with its last finding, and is resolved five minutes later.
 *       An alert does not keep it open, but becomes an incident again if its problem outlasts it.
 *   <li><b>Users</b> overrule all three. Their resolution holds until a symptom outlasts it by five
 *       minutes, or a new one begins. An incident that they reopen without a symptom stays open
 *       until they resolve it. A symptom that they detach never joins or merges back.
 * </ol>
 *
 * <p>Example: the job {@code export} of shop has failed since 03:00, and has an incident. At 12:00,
 * a database becomes slow. The detector's anomaly opens a second incident, and shop's slow requests
 * are in it. At 12:04 an SLO of shop burns, and its alert attaches to the second. At 12:06 a quiet
 * service is slow in its calls to the database, and joins the second too. The database recovers at
 * 12:20, so that incident is resolved at 12:25. The job's stays open.
 */
public final class Grouping {
  /** The sources' estimates for the start of one fault differ by up to this time. */
  private static final long TOGETHER = Duration.ofMinutes(5).toNanos();

  /** A relapse within this time continues an incident. */
  public static final long RESOLVE_DELAY = Detector.RESOLVE_DELAY.toNanos();

  /** A job's symptom explains only the alerts that fire this soon after it was found. */
  private static final long JOB_ALERT_DELAY_MAX = Duration.ofMinutes(30).toNanos();

  private Grouping() {}

  // Joining

  /** The incident of a state or a workload. */
  static Optional<Candidate> incidentOf(Report report, List<Candidate> open) {
    Symptom symptom = report.symptom();
    return open.stream()
        .filter(one -> has(one, symptom))
        .findFirst()
        .or(() ->
            open.stream()
                .filter(one -> report.weight() != Report.Weight.CONTINUES && explains(one, report))
                .findFirst());
  }

  /** A symptom that has ended while its incident went on needs a cause again. */
  private static boolean has(Candidate incident, Symptom symptom) {
    return incident.symptoms(symptom.service()).stream()
        .anyMatch(one -> symptom.continues(one) && (one.isOngoing() || !incident.isOngoing()));
  }

  private static boolean explains(Candidate incident, Report report) {
    Symptom symptom = report.symptom();
    IncidentOrigin cause = report.content().getOrigin();
    if (!incident.includes(symptom.environment())
        || beganAfterResolution(incident.stored(), symptom)
        || hasDetached(incident.stored(), symptom)) {
      return false;
    }
    if (isDetected(incident, symptom)) {
      return true;
    }
    if (report.weight() == Report.Weight.FOLLOWS_OR_OPENS
        && incident.affects(symptom.service())
        && symptom.start() >= incident.start() - TOGETHER) {
      return true;
    }
    if (cause.getSignal() == DetectedSignal.DETECTED_SIGNAL_REPLICAS
        && incident.blames(symptom.service())) {
      return true;
    }
    return incident.hasCause(cause) && !isOtherWork(incident, symptom);
  }

  private static boolean isDetected(Candidate incident, Symptom symptom) {
    return incident.symptoms(symptom.service()).stream()
        .anyMatch(one ->
            one.source() == Source.DETECTOR && symptom.isAlso(one) && symptom.start() <= one.end());
  }

  /**
   * A service is too coarse a cause for its jobs. One that has failed since 03:00 does not explain
   * failing requests at noon, and a slow endpoint does not explain a failing job.
   */
  private static boolean isOtherWork(Candidate incident, Symptom symptom) {
    List<Symptom> known = incident.symptoms(symptom.service());
    if (!incident.blames(symptom.service()) || known.isEmpty()) {
      return false;
    }
    return isOfJob(symptom)
        ? known.stream()
            .noneMatch(one -> one.effect() == symptom.effect() || one.source() == Source.WORKLOAD)
        : known.stream().allMatch(Grouping::isOfJob);
  }

  private static boolean isOfJob(Symptom symptom) {
    return symptom.work().kind() == Work.Kind.JOB;
  }

  /**
   * Whether a state becomes a finding of its incident, and so keeps it open. Otherwise the incident
   * only lists its service. The detector's finding is more exact, and noise in one of 600 services
   * must not prolong an outage.
   */
  static boolean needsFinding(Candidate incident, Report report) {
    Symptom symptom = report.symptom();
    return !incident.hasOpenAnomaly()
        || has(incident, symptom)
        || (report.canOpen()
            && (hasOutlasted(incident, report)
                || !(isDetected(incident, symptom) || incident.listsWithoutFinding(symptom))));
  }

  /**
   * A state lags a recovery, but not by this much. Without its finding, receivers would get a false
   * resolution.
   */
  private static boolean hasOutlasted(Candidate incident, Report report) {
    long end = end(Parts.anomalies(incident.stored()));
    return end != 0 && report.unixNanos() - end > RESOLVE_DELAY / 2;
  }

  /**
   * The incident to which a firing alert is attached from now on; empty if it is one itself.
   *
   * @param attachedTo the one to which it is attached now
   * @param open with the most important first
   * @param isRecovering whether it fires only because its windows still include the past, as that
   *     of an SLO does
   */
  static Optional<Incident> hostOf(
      Incident alert,
      Optional<Incident> attachedTo,
      List<Candidate> open,
      BooleanSupplier isRecovering,
      long now) {
    Optional<Incident> current = attachedTo.filter(one -> !areApart(one, alert));
    if (current.filter(one -> one.getClosedUnixNano() == 0 && !one.hasRule()).isPresent()) {
      return current;
    }
    Symptom symptom = Symptom.of(alert).getFirst();
    return open.stream()
        .filter(one -> explainsAlert(one, symptom, lag(alert)) && !areApart(one.stored(), alert))
        .findFirst()
        .map(Candidate::stored)
        .or(() ->
            current.filter(one ->
                one.getClosedUnixNano() == 0
                    ? one.getAttachedTo().isEmpty()
                    : !outlasts(alert, one, now) || isRecovering.getAsBoolean()));
  }

  /**
   * A rule with a window of five minutes resolves at about the time of its incident, so it gets two
   * more evaluations. A user's resolution is earlier than that by the delay.
   */
  private static boolean outlasts(Incident alert, Incident closed, long now) {
    return now - closed.getClosedUnixNano() - (closed.hasResolution() ? RESOLVE_DELAY : 0)
        > lag(alert);
  }

  private static long lag(Incident alert) {
    return 2 * alert.getRule().getIntervalNanos();
  }

  /**
   * An alert that has fired since yesterday is not due to today's fault. Nor is one that begins
   * after its service has recovered, while other services keep the incident open.
   */
  private static boolean explainsAlert(Candidate incident, Symptom alert, long lag) {
    List<Symptom> known = incident.symptoms(alert.service());
    boolean isOnlyJob = !known.isEmpty() && known.stream().allMatch(Grouping::isOfJob);
    return incident.affects(alert.service())
        && (known.isEmpty() || known.stream().anyMatch(one -> alert.start() - lag <= one.end()))
        && (alert.environment().isEmpty() || incident.includes(alert.environment()))
        && alert.start() >= incident.start() - TOGETHER
        && (!isOnlyJob
            || alert.start() <= incident.stored().getOpenedUnixNano() + JOB_ALERT_DELAY_MAX);
  }

  /**
   * Alerts with equal keys are one incident if nothing explains them: the fast and the slow burn of
   * an SLO.
   */
  static Optional<List<String>> sharedKey(Incident alert) {
    return BurnRules.sloOf(alert.getRule())
        .map(slo -> List.of(slo, alert.getRule().getLabelsOrDefault(Teams.LABEL, "")));
  }

  // Merging

  /**
   * Of two incidents that merge, the first continues. The detector has the best title, and
   * receivers know the oldest.
   */
  static final Comparator<Candidate> SURVIVOR_FIRST =
      Comparator.comparing((Candidate one) -> !one.hasOpenAnomaly())
          .thenComparingLong(one -> one.stored().getOpenedUnixNano())
          .thenComparing(Candidate::id);

  /**
   * Whether an incident is part of the fault of one that {@linkplain #SURVIVOR_FIRST would
   * survive}.
   */
  static boolean mergesInto(Candidate incident, Candidate survivor) {
    if (areApart(incident.stored(), survivor.stored())) {
      return false;
    }
    boolean mayShareCause =
        beganTogether(incident, survivor)
            && survivor.includes(incident.stored().getEnvironment())
            && (!Parts.hasAnomaly(incident.stored())
                || mayShareEnvironment(incident.stored(), survivor.stored()));
    // The analysis of a short fault can come after its end.
    return (mayShareCause && incident.hasVerdictOf(survivor))
        || (incident.isOngoing()
            && survivor.isOngoing()
            && ((mayShareCause && incident.pointsTo(survivor))
                || isRepeatedBy(incident, survivor)));
  }

  /**
   * Whether an anomaly has only symptoms that lasting states have already reported. It may not know
   * its environment, and errors that begin during an incident of staging may be production's.
   */
  private static boolean isRepeatedBy(Candidate incident, Candidate anomaly) {
    String environment = anomaly.stored().getEnvironment();
    return !incident.hasOpenAnomaly()
        && anomaly.hasOpenAnomaly()
        && anomaly.symptoms().findAny().isPresent()
        && anomaly
            .symptoms()
            .allMatch(found ->
                incident.symptoms(found.service()).stream()
                    .anyMatch(one ->
                        one.isOngoing()
                            && one.isAlso(found)
                            && (one.environment().isEmpty()
                                || one.environment().equals(environment)
                                || (environment.isEmpty()
                                    && found.start() <= incident.stored().getOpenedUnixNano()))));
  }

  /**
   * Whether the causes of an incident's states have proved to be that of another. A job that has
   * failed since yesterday does not merge into today's outage.
   */
  static boolean mergesInto(Candidate incident, List<Report> itsStates, Candidate survivor) {
    return !incident.hasOpenAnomaly()
        && SURVIVOR_FIRST.compare(survivor, incident) < 0
        && survivor.isOngoing()
        && beganTogether(incident, survivor)
        && !areApart(incident.stored(), survivor.stored())
        && !itsStates.isEmpty()
        && itsStates.stream().allMatch(one -> explains(survivor, one));
  }

  /** An anomaly without an environment is not one of staging, which has its own baselines. */
  public static boolean mayShareEnvironment(Incident anomaly, Incident other) {
    List<String> both = List.of(anomaly.getEnvironment(), other.getEnvironment());
    return both.getFirst().equals(both.getLast())
        || (both.contains("") && both.stream().allMatch(Production::includes));
  }

  private static boolean beganTogether(Candidate one, Candidate other) {
    return Math.abs(one.start() - other.start()) <= TOGETHER;
  }

  // Ending

  /**
   * When the states of an incident stop keeping it open; 0 if they still do. An anomaly has waited
   * for a relapse itself.
   *
   * @param end that of the last state; 0 while any lasts
   */
  static long closureOfStates(Incident incident, long end, long now) {
    return end != 0 && (Parts.hasAnomaly(incident) || now - end >= RESOLVE_DELAY) ? now : 0;
  }

  /**
   * The end of a state that is no longer reported. It needs minutes of healthy requests to prove
   * that, so it takes the end of a cause that has just recovered.
   */
  static long endOfState(Incident incident, Symptom state, long now) {
    long end = end(Parts.anomalies(incident));
    return state.source() == Source.STATE && end > state.start() && now - end <= RESOLVE_DELAY
        ? end
        : now;
  }

  /** When the last part ended; 0 while any lasts. */
  public static long end(List<IncidentPart> parts) {
    return parts.stream().anyMatch(one -> one.getEndUnixNano() == 0 && one.getClosedUnixNano() == 0)
        ? 0
        : parts.stream().mapToLong(IncidentPart::getEndUnixNano).max().orElse(0);
  }

  /** When the last part closed; 0 while any is open. */
  static long closure(List<IncidentPart> parts) {
    return parts.stream().anyMatch(one -> one.getClosedUnixNano() == 0)
        ? 0
        : parts.stream().mapToLong(IncidentPart::getClosedUnixNano).max().orElse(0);
  }

  // Users

  /**
   * An incident as its sources see it, who go on reporting whatever a user has decided. Example: a
   * user resolves an incident at 12:03, so it is closed since then. This form stays open until
   * 12:09, and so records that the errors ended at 12:04.
   */
  public static Incident asReported(Incident stored) {
    return stored.hasResolution() || stored.hasReopening()
        ? stored.toBuilder()
            .setClosedUnixNano(stored.getReportedClosedUnixNano())
            .clearReportedClosedUnixNano()
            .build()
        : stored;
  }

  /** Reverses {@link #asReported}. */
  static Incident asDecided(Incident reported) {
    return reported.hasResolution() || reported.hasReopening()
        ? reported.toBuilder()
            .setReportedClosedUnixNano(reported.getClosedUnixNano())
            .setClosedUnixNano(reported.getResolution().getTimeUnixNano())
            .build()
        : reported;
  }

  /**
   * Whether the fault of an incident that a user has resolved continues, so that it reopens. A
   * symptom lags its repair, and gets the same delay as any recovery.
   *
   * @param isRecovering as in {@link #hostOf}
   */
  static boolean outlastsResolution(Incident stored, BooleanSupplier isRecovering, long now) {
    boolean isDue = now - stored.getResolution().getTimeUnixNano() >= RESOLVE_DELAY;
    return stored.hasRule()
        ? isDue && !isRecovering.getAsBoolean()
        : Symptom.of(stored).stream()
            .anyMatch(one -> one.isOngoing() && (isDue || beganAfterResolution(stored, one)));
  }

  private static boolean beganAfterResolution(Incident stored, Symptom symptom) {
    return stored.hasResolution() && symptom.start() > stored.getResolution().getTimeUnixNano();
  }

  /** Whether an incident that a user reopens has nothing else to keep it open. */
  static boolean staysOpenForUser(Incident reported) {
    return reported.getClosedUnixNano() != 0
        || Symptom.of(reported).stream().noneMatch(Symptom::isOngoing);
  }

  /** Whether a user's choice of the survivor is reversed. An alert cannot hold findings. */
  public static boolean survivesInstead(Incident merged, Incident survivor) {
    return survivor.hasRule() && !merged.hasRule();
  }

  /** Why a user cannot merge one incident into another. */
  public static Optional<String> objectionToMerge(Incident merged, Incident survivor) {
    boolean lasts = merged.getClosedUnixNano() == 0 || asReported(merged).getClosedUnixNano() == 0;
    return lasts && survivor.getClosedUnixNano() != 0
        ? Optional.of(
            "incident %s is resolved, but the symptoms of %s have not ended; reopen it first, or merge the other way"
                .formatted(survivor.getId(), merged.getId()))
        : Optional.empty();
  }

  /** Why a user cannot detach the findings of a service. */
  public static Optional<String> objectionToDetach(Incident stored, DetachedSymptom detached) {
    List<IncidentFinding> left =
        stored.getFindingsList().stream()
            .filter(one -> !selects(detached, one.getService(), one.getOperation()))
            .toList();
    Incident decided = IncidentOrigins.decided(stored);
    if (asReported(stored).getClosedUnixNano() != 0 || stored.hasResolution()) {
      return Optional.of("the incident is over, so its symptoms cannot move any more");
    }
    if (left.size() == stored.getFindingsCount()) {
      return Optional.of("the incident has no such symptom; read it again");
    }
    if (left.isEmpty()) {
      return Optional.of("the incident has no other symptom; resolve or label it instead");
    }
    return decided.getOrigin().getName().equals(detached.getService())
            && left.stream().noneMatch(one -> one.getService().equals(detached.getService()))
        ? Optional.of(
            detached.getService() + " is the cause of the incident; correct the root cause first")
        : Optional.empty();
  }

  static boolean selects(DetachedSymptom detached, String service, String operation) {
    return !service.isEmpty()
        && detached.getService().equals(service)
        && (detached.getOperation().isEmpty() || detached.getOperation().equals(operation));
  }

  /** The ID of the incident to which a user has last moved a service's findings. */
  static Optional<String> detachedTo(Incident stored, String service, String operation) {
    return stored.getDetachedList().reversed().stream()
        .filter(one -> selects(one, service, operation))
        .findFirst()
        .map(DetachedSymptom::getIncidentId)
        .filter(id -> !Incidents.mergedIds(stored).contains(id));
  }

  private static boolean hasDetached(Incident stored, Symptom symptom) {
    return detachedTo(stored, symptom.service(), symptom.work().name()).isPresent();
  }

  /** Whether a user has taken one of two incidents out of the other. */
  static boolean areApart(Incident one, Incident other) {
    return isApartFrom(one, other) || isApartFrom(other, one);
  }

  private static boolean isApartFrom(Incident one, Incident other) {
    List<String> sources = one.getDetachedFromList();
    return Stream.concat(
            sources.stream(), one.getDetachedList().stream().map(DetachedSymptom::getIncidentId))
        .anyMatch(id -> other.getId().equals(id) || Incidents.mergedIds(other).contains(id));
  }

  /**
   * The state of a part that has only some findings of its source, because a user has detached the
   * others. It ends with its own findings.
   */
  static IncidentPart share(IncidentPart whole, List<IncidentFinding> findings, long now) {
    long end =
        findings.stream().anyMatch(one -> one.getEndUnixNano() == 0)
            ? whole.getEndUnixNano()
            : findings.stream().mapToLong(IncidentFinding::getEndUnixNano).max().orElse(now);
    boolean isOver = findings.isEmpty() || (end != 0 && now - end >= RESOLVE_DELAY);
    return whole.toBuilder()
        .setEndUnixNano(end)
        .setClosedUnixNano(
            whole.getClosedUnixNano() == 0 && isOver ? now : whole.getClosedUnixNano())
        .build();
  }
}
