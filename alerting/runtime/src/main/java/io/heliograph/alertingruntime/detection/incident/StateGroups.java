package io.heliograph.alertingruntime.detection.incident;

import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentOrigin;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.query.detection.IncidentStates;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The states of one check, sorted into the open incidents and into new ones. */
final class StateGroups {

  /** The start of a state is less exact than that of a detector's finding. */
  private static final long START_ERROR_NANOS = Duration.ofMinutes(5).toNanos();

  private record Key(IncidentOrigin origin, String environment) {}

  private final List<Incident> open;
  private final Map<String, List<StateSymptom>> byIncident = new HashMap<>();
  private final Map<Key, List<SubjectState>> unreported = new LinkedHashMap<>();

  /** The causes with a state that has lasted long enough to open an incident. */
  private final Set<Key> due = new HashSet<>();

  /**
   * @param open the open incidents of the detector and of states
   */
  StateGroups(List<Incident> open) {
    this.open = open;
  }

  /** Keeps a service in the incident that its state has opened, whatever that state is now. */
  boolean continues(StateSymptom symptom) {
    return join(
        symptom,
        one ->
            IncidentStates.isOfState(one)
                && StateSymptom.findings(one, symptom.state())
                    .anyMatch(finding -> finding.getEndUnixNano() == one.getEndUnixNano()));
  }

  void add(StateSymptom symptom, boolean hasLasted) {
    if (!join(symptom, symptom::belongsTo)) {
      Key key = new Key(symptom.origin(), symptom.state().getEnvironment());
      unreported.computeIfAbsent(key, _ -> new ArrayList<>()).add(symptom.state());
      if (hasLasted) {
        due.add(key);
      }
    }
  }

  private boolean join(StateSymptom symptom, Predicate<Incident> isItsIncident) {
    Optional<Incident> incident = open.stream().filter(isItsIncident).findFirst();
    incident.ifPresent(
        one -> byIncident.computeIfAbsent(one.getId(), _ -> new ArrayList<>()).add(symptom));
    return incident.isPresent();
  }

  List<SubjectState> states(Incident incident) {
    return symptoms(incident).stream().map(StateSymptom::state).toList();
  }

  private List<StateSymptom> symptoms(Incident incident) {
    return byIncident.getOrDefault(incident.getId(), List.of());
  }

  /**
   * The detector's incident for the same fault as an incident of states. A job that has failed
   * since yesterday does not merge into today's outage, whose end would resolve it.
   */
  Optional<Incident> successor(Incident incident) {
    List<StateSymptom> symptoms = symptoms(incident);
    return open.stream()
        .filter(one -> IncidentStates.isOfDetector(one) && one.getEndUnixNano() == 0)
        .filter(one ->
            Math.abs(one.getStartUnixNano() - incident.getStartUnixNano()) <= START_ERROR_NANOS)
        .filter(one ->
            !symptoms.isEmpty() && symptoms.stream().allMatch(symptom -> symptom.belongsTo(one)))
        .findFirst();
  }

  List<Incident> opened(long unixNanos) {
    return unreported.entrySet().stream()
        .filter(group -> due.contains(group.getKey()))
        .map(group -> StateDocuments.opened(group.getKey().origin, group.getValue(), unixNanos))
        .toList();
  }
}
