package io.heliograph.analysis.state;

import com.google.common.collect.Multimaps;
import io.heliograph.analysis.host.ServiceWorkloads;
import io.heliograph.analysis.host.ServiceWorkloads.Fault;
import io.heliograph.api.v1.DetectedSignal;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.ListStatesRequest;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.api.v1.SubjectState.State;
import io.heliograph.api.v1.Workload;
import io.heliograph.query.call.Call;
import io.heliograph.query.detection.IncidentStates;
import io.heliograph.query.trace.red.RedMessages;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds the lasting faults of Kubernetes workloads to the states of services. A service that is
 * otherwise healthy, or has no spans, becomes alerting. A worse state gets the fault as a second
 * reason.
 */
final class WorkloadStates {
  private WorkloadStates() {}

  /**
   * One state for each service and environment with a fault. The least available workload is first.
   */
  static List<SubjectState> of(Stream<Fault> faults) {
    Stream<Fault> sorted =
        faults.sorted(
            Comparator.comparingDouble(one ->
                (double) one.workload().getAvailableCount() / one.workload().getDesiredCount()));
    return Multimaps.index(sorted.iterator(), one -> List.of(one.name(), one.environment()))
        .asMap()
        .values()
        .stream()
        .map(same -> state(List.copyOf(same)))
        .toList();
  }

  private static SubjectState state(List<Fault> faults) {
    Fault first = faults.getFirst();
    return SubjectState.newBuilder()
        .setNode(RedMessages.node(Subject.service(first.name()).node()))
        .setEnvironment(first.environment())
        .setState(State.STATE_ALERTING)
        .setReason(
            faults.stream()
                .map(WorkloadStates::reason)
                .distinct()
                .collect(Collectors.joining("; ")))
        .setSinceUnixNano(first.workload().getCondition().getSinceUnixNano())
        .setWorkload(first.workload())
        .build();
  }

  private static String reason(Fault fault) {
    Workload workload = fault.workload();
    return (workload.getName().equals(fault.service().name())
            ? ""
            : "in " + workload.getName() + ", ")
        + workload.getCondition().getReason();
  }

  /**
   * The states of a request for services, with the faults that it selects. The most urgent is
   * first.
   */
  static List<SubjectState> addTo(
      List<SubjectState> states,
      WorkloadFaults.Found found,
      Call call,
      ListStatesRequest request,
      List<Incident> incidents) {
    // The original warnings can name hidden metrics.
    found
        .warnings()
        .forEach(one ->
            call.shards()
                .warn(
                    one.kind()
                        .warning(
                            "faults of pods may be missing"
                                + (call.scope().isAll() ? ": " + one : ""))));
    List<String> wanted =
        request.getService().isEmpty() ? request.getServicesList() : List.of(request.getService());
    List<SubjectState> faults =
        of(
            found.faults().stream()
                .filter(one -> call.scope().services().contains(one.service()))
                .filter(
                    one -> ServiceWorkloads.mayBeIn(one.environment(), request.getEnvironment()))
                .filter(one ->
                    wanted.isEmpty() || wanted.stream().anyMatch(one.service()::isSelectedBy)));
    if (faults.isEmpty()) {
      return states;
    }
    Map<String, SubjectState> byName = new HashMap<>();
    states.forEach(one -> byName.put(one.getNode().getName(), one));
    faults.stream()
        .sorted(Environments.PRODUCTION_FIRST)
        .forEach(fault ->
            byName.merge(
                fault.getNode().getName(),
                withIncidents(fault, incidents, found.time()),
                WorkloadStates::combined));
    return byName.values().stream().sorted(StateList.MOST_URGENT_FIRST).toList();
  }

  /** An incident knows the start of a fault that is older than the metrics that were read. */
  private static SubjectState withIncidents(
      SubjectState fault, List<Incident> incidents, long time) {
    SubjectState.Builder state = fault.toBuilder();
    for (Incident incident : incidents) {
      if (IncidentStates.end(incident) > time
          && incident.getEnvironment().equals(fault.getEnvironment())) {
        incident.getFindingsList().stream()
            .filter(one ->
                one.getSignal() == DetectedSignal.DETECTED_SIGNAL_REPLICAS
                    && one.getService().equals(fault.getNode().getName()))
            .filter(
                one -> one.getStartUnixNano() <= time && IncidentStates.end(incident, one) > time)
            .forEach(one ->
                state.addIncidentIds(incident.getId()).setSinceUnixNano(one.getStartUnixNano()));
      }
    }
    return state.build();
  }

  private static SubjectState combined(SubjectState own, SubjectState fault) {
    if (own.hasWorkload()) {
      return own;
    }
    String environment =
        fault.getEnvironment().isEmpty() ? own.getEnvironment() : fault.getEnvironment();
    String reason =
        (environment.equals(own.getEnvironment()) ? "" : environment + ": ") + fault.getReason();
    boolean isOnlyItsIncident =
        own.getState() == State.STATE_ALERTING
            && fault.getIncidentIdsList().containsAll(own.getIncidentIdsList());
    boolean decides =
        own.getStateValue() > State.STATE_ALERTING_VALUE
            || isOnlyItsIncident
            || Environments.PRODUCTION_FIRST.compare(fault, own) < 0;
    SubjectState.Builder state = own.toBuilder().setWorkload(fault.getWorkload());
    return decides
        ? state
            .setState(State.STATE_ALERTING)
            .setReason(reason)
            .setEnvironment(environment)
            .setSinceUnixNano(fault.getSinceUnixNano())
            .clearIncidentIds()
            .addAllIncidentIds(fault.getIncidentIdsList())
            .build()
        : state.setReason(own.getReason() + "; " + reason).build();
  }
}
