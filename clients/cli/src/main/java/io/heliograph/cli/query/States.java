package io.heliograph.cli.query;

import io.heliograph.api.v1.GraphNode;
import io.heliograph.api.v1.ListStatesRequest;
import io.heliograph.api.v1.ListStatesRequest.Subjects;
import io.heliograph.api.v1.OperationMetrics;
import io.heliograph.api.v1.Service;
import io.heliograph.api.v1.StateServiceGrpc;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.client.HeliographClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The server's states of services, of dependencies, or of one service's operations. Immutable. */
public final class States {

  private static final Set<SubjectState.State> ABNORMAL =
      Set.of(
          SubjectState.State.STATE_SILENT,
          SubjectState.State.STATE_FAILING,
          SubjectState.State.STATE_SLOW,
          SubjectState.State.STATE_ALERTING);

  private record Key(GraphNode.Type type, String name, String operation, int kind) {
    static Key of(GraphNode node, String operation, int kind) {
      return new Key(
          node.getTypeValue() == 0 ? GraphNode.Type.TYPE_SERVICE : node.getType(),
          node.getName(),
          operation,
          kind);
    }
  }

  private final Map<Key, SubjectState> states = new HashMap<>();

  private States(List<SubjectState> all) {
    for (SubjectState one : all) {
      states.put(Key.of(one.getNode(), one.getOperation(), one.getKindValue()), one);
    }
  }

  public static boolean isAbnormal(SubjectState state) {
    return ABNORMAL.contains(state.getState());
  }

  /**
   * Reads the states at the end of a range.
   *
   * @param service empty for the services, or else the service whose operations to read
   */
  public static States read(
      HeliographClient client, String service, String environment, TimeRange range) {
    Subjects subjects =
        service.isEmpty() ? Subjects.SUBJECTS_SERVICES : Subjects.SUBJECTS_OPERATIONS;
    return new States(fetch(client, subjects, service, environment, range));
  }

  public static States ofDependencies(
      HeliographClient client, String environment, TimeRange range) {
    return new States(fetch(client, Subjects.SUBJECTS_DEPENDENCIES, "", environment, range));
  }

  /** Returns these states and the others. */
  public States and(States others) {
    return new States(
        Stream.concat(states.values().stream(), others.states.values().stream()).toList());
  }

  private static List<SubjectState> fetch(
      HeliographClient client,
      Subjects subjects,
      String service,
      String environment,
      TimeRange range) {
    ListStatesRequest request =
        ListStatesRequest.newBuilder()
            .setSubjects(subjects)
            .setService(service)
            .setEnvironment(environment)
            .setEndUnixNano(range.getEndUnixNano())
            .build();
    return client.stub(StateServiceGrpc::newBlockingStub).listStates(request).getStatesList();
  }

  public Optional<SubjectState> of(GraphNode node) {
    return Optional.ofNullable(states.get(Key.of(node, "", 0)));
  }

  public Optional<SubjectState> of(Service service) {
    return Optional.ofNullable(
        states.get(new Key(GraphNode.Type.TYPE_SERVICE, service.getName(), "", 0)));
  }

  public Optional<SubjectState> of(OperationMetrics operation) {
    return Optional.ofNullable(
        states.get(
            new Key(
                GraphNode.Type.TYPE_SERVICE,
                operation.getService(),
                operation.getName(),
                operation.getKindValue())));
  }
}
