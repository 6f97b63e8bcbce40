package io.heliograph.alertingruntime.detection.incident;

import io.heliograph.alertingruntime.incident.IncidentOrigins;
import io.heliograph.api.v1.DetectedSignal;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentFinding;
import io.heliograph.api.v1.IncidentOrigin;
import io.heliograph.api.v1.KubernetesCondition.Kind;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.api.v1.Workload;
import io.heliograph.query.detection.IncidentStates;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Gives causes to the states of Kubernetes workloads, which the detector does not see. The cause is
 * the workload's service, or the node that it has lost.
 */
final class WorkloadSymptoms {
  /**
   * As in the detector, this many causes that begin together are one unknown cause, such as a
   * registry.
   */
  private static final int SIMULTANEOUS_CAUSES = 5;

  private static final long SIMULTANEOUS_NANOS = Duration.ofMinutes(2).toNanos();

  /** The conditions that a fault elsewhere can cause, for example through a failing probe. */
  private static final Set<Kind> CONSEQUENCES =
      Set.of(Kind.KIND_NOT_READY, Kind.KIND_CRASH_LOOP, Kind.KIND_NODE_NOT_READY);

  private WorkloadSymptoms() {}

  /**
   * The symptoms of all states, those of workloads first. If cart has no pod, then its silence and
   * its callers' errors get the cause of that fault.
   */
  static List<StateSymptom> of(List<SubjectState> states, StateCauses causes) {
    List<StateSymptom> own =
        states.stream()
            .filter(SubjectState::hasWorkload)
            .map(one -> new StateSymptom(one, origin(one)))
            .toList();
    List<StateSymptom> faults =
        own.stream()
            .map(one ->
                isOneOfMany(one, own)
                    ? new StateSymptom(
                        one.state(), origin(IncidentOrigin.Kind.KIND_UNSPECIFIED, ""))
                    : one)
            .toList();
    Stream<StateSymptom> ofWork =
        states.stream()
            .filter(one -> !one.hasWorkload())
            .map(one -> StateSymptom.of(one, causes))
            .map(one ->
                faults.stream()
                    .filter(fault -> explains(fault, one))
                    .findFirst()
                    .map(fault -> new StateSymptom(one.state(), fault.origin()))
                    .orElse(one));
    return Stream.concat(faults.stream(), ofWork).toList();
  }

  private static IncidentOrigin origin(SubjectState state) {
    String node = state.getWorkload().getLostNode();
    return node.isEmpty()
        ? origin(IncidentOrigin.Kind.KIND_SERVICE, state.getNode().getName())
        : origin(IncidentOrigin.Kind.KIND_NODE, node);
  }

  private static IncidentOrigin origin(IncidentOrigin.Kind kind, String name) {
    return IncidentOrigin.newBuilder()
        .setKind(kind)
        .setName(name)
        .setSignal(DetectedSignal.DETECTED_SIGNAL_REPLICAS)
        .build();
  }

  private static boolean isOneOfMany(StateSymptom symptom, List<StateSymptom> all) {
    return all.stream()
            .filter(one ->
                kind(one) == kind(symptom)
                    && Math.abs(one.state().getSinceUnixNano() - symptom.state().getSinceUnixNano())
                        <= SIMULTANEOUS_NANOS)
            .map(StateSymptom::origin)
            .distinct()
            .count()
        >= SIMULTANEOUS_CAUSES;
  }

  private static Kind kind(StateSymptom symptom) {
    return symptom.state().getWorkload().getCondition().getKind();
  }

  private static boolean explains(StateSymptom fault, StateSymptom other) {
    return fault.state().getEnvironment().equals(other.state().getEnvironment())
        && (other.service().equals(fault.service())
            || other.origin().getName().equals(fault.service()));
  }

  /**
   * Whether a workload's fault, or a symptom that it explains, is a part of an incident in its
   * environment.
   */
  static boolean belongsTo(StateSymptom symptom, Incident stored) {
    if (symptom.origin().getSignal() != DetectedSignal.DETECTED_SIGNAL_REPLICAS) {
      return false;
    }
    boolean hasCause =
        Stream.of(stored, IncidentOrigins.decided(stored))
            .map(one -> one.getOrigin().getName())
            .anyMatch(name ->
                !name.isEmpty()
                    && (name.equals(symptom.origin().getName()) || name.equals(symptom.service())));
    return hasCause
        || (CONSEQUENCES.contains(kind(symptom))
            && IncidentStates.affected(stored).contains(symptom.service())
            && symptom.state().getSinceUnixNano()
                >= stored.getStartUnixNano() - SIMULTANEOUS_NANOS);
  }

  private static String subject(Workload workload) {
    return (workload.getCluster().isEmpty() ? "" : workload.getCluster() + "/")
        + workload.getNamespace()
        + "/"
        + workload.getName();
  }

  /**
   * Only spans and log records give a workload its service and environment. After hours without
   * any, it keeps those of its open incident, instead of opening another.
   */
  static SubjectState withKnownService(SubjectState state, List<Incident> incidents) {
    Workload workload = state.getWorkload();
    if (state.hasWorkload()
        && state.getEnvironment().isEmpty()
        && state.getNode().getName().endsWith(workload.getName())) {
      for (Incident incident : incidents) {
        for (IncidentFinding one : incident.getFindingsList()) {
          if (incident.getClosedUnixNano() == 0
              && isOfWorkload(one)
              && one.getSubject().equals(subject(workload))) {
            return state.toBuilder()
                .setEnvironment(incident.getEnvironment())
                .setNode(state.getNode().toBuilder().setName(one.getService()))
                .build();
          }
        }
      }
    }
    return state;
  }

  static boolean isDown(SubjectState state) {
    return state.hasWorkload() && state.getWorkload().getAvailableCount() == 0;
  }

  static boolean isOfWorkload(IncidentFinding finding) {
    return finding.getSignal() == DetectedSignal.DETECTED_SIGNAL_REPLICAS;
  }

  static IncidentFinding finding(SubjectState state) {
    Workload workload = state.getWorkload();
    return IncidentFinding.newBuilder()
        .setService(state.getNode().getName())
        .setSubject(subject(workload))
        .setSignal(DetectedSignal.DETECTED_SIGNAL_REPLICAS)
        .setSeen(workload.getAvailability())
        .setUsualLow(1)
        .setUsualHigh(1)
        .setQuery(workload.getAvailabilityQuery())
        .setStartUnixNano(state.getSinceUnixNano())
        .build();
  }
}
