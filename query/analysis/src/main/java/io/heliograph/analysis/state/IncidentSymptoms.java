package io.heliograph.analysis.state;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import io.heliograph.analysis.slo.objective.BurnRules;
import io.heliograph.api.v1.DetectedSignal;
import io.heliograph.api.v1.FiredRule;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentFinding;
import io.heliograph.api.v1.SubjectState.State;
import io.heliograph.api.v1.SubjectStateOrBuilder;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.query.detection.IncidentStates;
import io.heliograph.tracestore.red.GraphNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The symptoms that incidents and alerts report at one time, by subject.
 *
 * <p>The rollups and anomaly detection judge the same traffic in different ways. A service must not
 * look normal beside its open incident, so each finding becomes a symptom of its service, its
 * operation and the dependency that it names. Each alert becomes one of its services. A symptom
 * that ended within the last 15 min is kept, because it shows a recovery.
 *
 * <p>Example: an incident starts at 12:00:20 with a finding that checkout's {@code POST /pay} fails
 * in its calls to a database. The service, the operation and the database are all failing. If the
 * rollups date the errors of another operation to 12:00:45, its state also starts at 12:00:20, so
 * that one event does not appear with two times.
 *
 * <p>Confined to the call's thread.
 */
final class IncidentSymptoms {

  /** Anomaly detection reports the silence of all senders for a service without a name. */
  private static final Subject ALL = Subject.service("");

  /** A symptom, and the test for the environments in which it counts. */
  private record Reported(Symptom symptom, Predicate<String> countsIn) {}

  private final ListMultimap<Subject, Reported> symptoms = ArrayListMultimap.create();
  private final List<Incident> recent = new ArrayList<>();
  private final long time;
  private final ServiceNames names;
  private final Environments environments;
  private final Function<Incident, String> titles;
  private final Predicate<FiredRule> isRecovering;
  private final BiPredicate<FiredRule, String> mayAffect;

  IncidentSymptoms(
      long time,
      ServiceNames names,
      Environments environments,
      Function<Incident, String> titles,
      Predicate<FiredRule> isRecovering,
      BiPredicate<FiredRule, String> mayAffect) {
    this.time = time;
    this.names = names;
    this.environments = environments;
    this.titles = titles;
    this.isRecovering = isRecovering;
    this.mayAffect = mayAffect;
  }

  void add(Incident incident) {
    if (!isRecent(incident.getStartUnixNano(), IncidentStates.end(incident))) {
      return;
    }
    recent.add(incident);
    if (incident.hasRule()) {
      addAlert(incident);
    }
    incident.getFindingsList().forEach(finding -> addFinding(incident, finding));
  }

  private boolean isRecent(long start, long end) {
    return start <= time && end > time - RequestHistory.RECENT;
  }

  private void addAlert(Incident incident) {
    FiredRule rule = incident.getRule();
    long end = IncidentStates.end(incident);
    // An SLO's alert resolves long after the recovery, so its end is not the time of one.
    if (end > time ? isRecovering.test(rule) : BurnRules.sloOf(rule).isPresent()) {
      return;
    }
    Symptom symptom = symptom(State.STATE_ALERTING, incident, incident.getStartUnixNano(), end);
    IncidentStates.services(incident, names).stream()
        .filter(name -> mayAffect.test(rule, name))
        .forEach(name -> symptoms.put(Subject.service(name), new Reported(symptom, _ -> true)));
  }

  private void addFinding(Incident incident, IncidentFinding finding) {
    long start = Math.max(incident.getStartUnixNano(), finding.getStartUnixNano());
    long end = IncidentStates.end(incident, finding);
    if (!isRecent(start, end)) {
      return;
    }
    Incident alone = Incident.newBuilder().setId(incident.getId()).addFindings(finding).build();
    Symptom symptom = symptom(IncidentStates.stateOf(finding), alone, start, end);
    Optional<String> named = IncidentStates.environment(incident);
    Function<String, Reported> of =
        service ->
            new Reported(
                symptom,
                environment ->
                    named
                        .map(environment::equals)
                        .orElseGet(() -> environments.countsIn(environment, service, symptom)));
    for (String service : names.resolve(finding.getService())) {
      symptoms.put(Subject.service(service), of.apply(service));
      if (!finding.getOperation().isEmpty()) {
        symptoms.put(
            Subject.operation(service, finding.getOperation(), finding.getKindValue()),
            of.apply(service));
      }
    }
    if (finding.getSignal() == DetectedSignal.DETECTED_SIGNAL_CALL_ERRORS
        || finding.getSignal() == DetectedSignal.DETECTED_SIGNAL_CALL_DURATION) {
      // A finding does not have the type of its peer. A service has findings of its own.
      EnumSet.complementOf(EnumSet.of(GraphNode.Type.SERVICE))
          .forEach(type ->
              symptoms.put(
                  Subject.of(new GraphNode(type, finding.getSubject())),
                  of.apply(finding.getService())));
    }
  }

  /**
   * Estimates of one moment differ, so that of an incident replaces those within a minute of it.
   */
  long since(SubjectStateOrBuilder state) {
    long own = state.getSinceUnixNano();
    return recent.stream()
        .filter(one -> one.hasRule() == (state.getState() == State.STATE_ALERTING))
        .map(one ->
            state.getState() == State.STATE_RECOVERED
                ? IncidentStates.end(one)
                : one.getStartUnixNano())
        .filter(other -> other <= time && Math.abs(other - own) <= RequestHistory.MINUTE)
        .min(Comparator.comparingLong(other -> Math.abs(other - own)))
        .orElse(own);
  }

  private Symptom symptom(State state, Incident incident, long start, long end) {
    return new Symptom(
        state, titles.apply(incident), start, end > time ? Symptom.ONGOING : end, incident.getId());
  }

  /**
   * @param environment empty for all
   */
  List<Symptom> of(Subject subject, Optional<String> environment, RequestHistory history) {
    Stream<Symptom> own =
        symptoms.get(subject).stream()
            .filter(one -> environment.stream().allMatch(one.countsIn))
            .map(Reported::symptom);
    Stream<Symptom> shared =
        symptoms.get(ALL).stream()
            .map(Reported::symptom)
            .filter(one -> one.state() == State.STATE_SILENT && history.wasActiveAt(one.start()));
    return Stream.concat(own, shared)
        .map(one -> one.state() == State.STATE_SILENT ? lowTraffic(one, history) : one)
        .toList();
  }

  /** Low traffic is silence only if the subject has no requests at all. */
  private static Symptom lowTraffic(Symptom symptom, RequestHistory history) {
    boolean isSilent = history.pauseNanos() > 0;
    return new Symptom(
        isSilent ? State.STATE_SILENT : State.STATE_ALERTING,
        isSilent ? history.pauseText() : symptom.reason(),
        symptom.start(),
        symptom.end(),
        symptom.incidentId());
  }
}
