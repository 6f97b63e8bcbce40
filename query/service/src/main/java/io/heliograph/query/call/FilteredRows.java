package io.heliograph.query.call;

import io.heliograph.api.v1.GetDetectionHealthResponse;
import io.heliograph.api.v1.GetServiceGraphResponse;
import io.heliograph.api.v1.GraphNode;
import io.heliograph.api.v1.ListSlosResponse;
import io.heliograph.api.v1.ListStatesResponse;
import io.heliograph.api.v1.Slo;
import io.heliograph.base.tenant.ServiceScope;
import java.util.List;
import java.util.function.Predicate;

/**
 * Applies a {@link ServiceFilter} to the lists that are computed without it. A list with a limit
 * has to select its rows earlier, with {@link CallScope#filter}. Thread-safe.
 */
record FilteredRows(ServiceFilter filter, ServiceScope caller) {

  @SuppressWarnings("unchecked") // The result has the response's type.
  <T> T of(T response) {
    return (T)
        switch (response) {
          case ListStatesResponse all ->
              all.toBuilder()
                  .clearStates()
                  .addAllStates(kept(all.getStatesList(), one -> has(one.getNode())))
                  .build();
          case ListSlosResponse all ->
              all.toBuilder()
                  .clearSlos()
                  .addAllSlos(kept(all.getSlosList(), one -> has(one.getSlo())))
                  .build();
          case GetDetectionHealthResponse all ->
              all.toBuilder()
                  .clearServices()
                  .addAllServices(kept(all.getServicesList(), one -> has(one.getService())))
                  .build();
          case GetServiceGraphResponse graph -> withVisibleNeighbours(graph);
          default -> response;
        };
  }

  private static <T> List<T> kept(List<T> rows, Predicate<T> isKept) {
    return rows.stream().filter(isKept).toList();
  }

  private boolean has(String service) {
    return !service.isEmpty() && !HiddenServices.hides(filter.services(), service);
  }

  /** A database belongs to no namespace or team. */
  private boolean has(GraphNode node) {
    return node.getType() != GraphNode.Type.TYPE_SERVICE || has(node.getName());
  }

  private boolean has(Slo slo) {
    return has(slo.getService()) || filter.isTeam(slo.getTeam());
  }

  /** A neighbour that is only outside the filter is not outside the caller's scope. */
  private GetServiceGraphResponse withVisibleNeighbours(GetServiceGraphResponse graph) {
    var result = graph.toBuilder();
    for (var call : result.getCallsBuilderList()) {
      for (GraphNode.Builder end : List.of(call.getFromBuilder(), call.getToBuilder())) {
        end.setOutsideScope(end.getOutsideScope() && !caller.contains(end.getName()));
      }
    }
    return result.build();
  }
}
