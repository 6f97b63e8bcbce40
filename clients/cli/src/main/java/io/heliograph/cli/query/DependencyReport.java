package io.heliograph.cli.query;

import com.google.protobuf.Message;
import io.heliograph.api.v1.GetDependencyRequest;
import io.heliograph.api.v1.GetDependencyResponse;
import io.heliograph.api.v1.GetQueueDelayRequest;
import io.heliograph.api.v1.GetQueueDelayResponse;
import io.heliograph.api.v1.GraphNode;
import io.heliograph.api.v1.RankStatementsRequest;
import io.heliograph.api.v1.RankStatementsResponse;
import io.heliograph.client.HeliographClient;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The responses that describe one database, queue or external host.
 *
 * @param delay present for a queue
 */
public record DependencyReport(
    GetDependencyResponse metrics,
    RankStatementsResponse statements,
    Optional<GetQueueDelayResponse> delay) {

  /**
   * @param request selects the dependency for all queries
   */
  public static DependencyReport fetch(HeliographClient client, RankStatementsRequest request) {
    GetDependencyResponse metrics =
        client
            .dependencyService()
            .getDependency(
                GetDependencyRequest.newBuilder()
                    .setName(request.getName())
                    .setType(request.getType())
                    .setRange(request.getRange())
                    .setEnvironment(request.getEnvironment())
                    .build());
    GraphNode.Type type = metrics.getDependency().getNode().getType();
    GetQueueDelayRequest delayRequest =
        GetQueueDelayRequest.newBuilder()
            .setName(request.getName())
            .setRange(request.getRange())
            .setEnvironment(request.getEnvironment())
            .build();
    return new DependencyReport(
        metrics,
        client.dependencyService().rankStatements(request.toBuilder().setType(type).build()),
        type == GraphNode.Type.TYPE_MESSAGING
            ? Optional.of(client.dependencyService().getQueueDelay(delayRequest))
            : Optional.empty());
  }

  public List<Message> responses() {
    return Stream.<Message>concat(Stream.of(metrics, statements), delay.stream()).toList();
  }
}
