package io.heliograph.tracestore.catalogue;

import io.heliograph.base.tenant.Callees;
import io.heliograph.base.tenant.ServiceId;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.tracestore.red.GraphNode;
import io.heliograph.tracestore.red.Red;
import io.heliograph.tracestore.red.RedKey;
import io.heliograph.wire.trace.DatabaseSystem;
import io.heliograph.wire.trace.SpanPeer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * Aggregates the calls between services. Confined to one thread.
 *
 * <p>{@link Callees} attributes the calls that lack the callee's span. A host with several database
 * systems is a node for each. {@link QueueNames} joins the two sides of a queue.
 */
final class ServiceGraph {

  private final Callees callees = new Callees();
  private final ServiceNames names;
  private final ServiceScope scope;

  /** The services with a span in a call, by the names that users see. Some can be out of scope. */
  private final Map<String, ServiceId> services = new HashMap<>();

  /** For each database system, its nodes that have no address. */
  private final Map<String, Set<GraphNode>> databases = new HashMap<>();

  /** For each database that is named by its host, the systems there. */
  private final Map<GraphNode, Set<String>> systems = new HashMap<>();

  private ServiceGraph(ServiceNames names, ServiceScope scope) {
    this.names = names;
    this.scope = scope;
  }

  /**
   * Attributes calls to pairs of nodes, and returns the most frequent pairs first.
   *
   * @param scope the services whose existence the user may learn, besides those of the calls
   */
  static List<ServiceCall> of(
      Map<RedKey.Calls, Red> sums, ServiceNames names, ServiceScope scope, LongConsumer memory) {
    ServiceGraph graph = new ServiceGraph(names, scope);
    sums.keySet().forEach(graph::learn);
    ServiceNames known = graph.knownServices();
    QueueNames queues = new QueueNames(sums.keySet());
    return ServiceCall.sum(
        sums.entrySet().stream()
            .map(calls ->
                new ServiceCall(
                    queues.of(calls.getKey().from()).named(names),
                    queues.of(graph.callee(calls.getKey(), known)).named(names),
                    calls.getValue(),
                    List.of(calls.getKey()))),
        memory);
  }

  private void learn(RedKey.Calls calls) {
    for (GraphNode node : List.of(calls.from(), calls.to())) {
      if (node.isService()) {
        services.put(names.nameOf(node.serviceId()), node.serviceId());
      }
    }
    if (calls.peer().equals(GraphNode.NONE)) {
      return;
    }
    if (calls.to().isService()) {
      var _ = callees.addHandled(route(calls), calls.to().serviceId());
    } else if (calls.peer().type() == GraphNode.Type.DATABASE) {
      databases.computeIfAbsent(system(calls), _ -> new HashSet<>()).add(calls.peer());
      if (!calls.detail().equals(SpanPeer.UNKNOWN_SYSTEM)) {
        systems
            .computeIfAbsent(calls.peer(), _ -> new HashSet<>())
            .add(DatabaseSystem.canonicalName(calls.detail()));
      }
    } else {
      var _ = callees.addCalled(route(calls));
    }
  }

  /** The tenant's names lack some services above their limit. */
  private ServiceNames knownServices() {
    List<ServiceId> others =
        services.values().stream().filter(id -> names.find(id.name()).isEmpty()).toList();
    return others.isEmpty()
        ? names
        : ServiceNames.of(Stream.concat(names.all().stream(), others.stream()).toList());
  }

  private static Callees.Route route(RedKey.Calls calls) {
    return new Callees.Route(calls.environment(), calls.from().serviceId(), calls.calleeName());
  }

  /** The system of a database named {@code system/name}; otherwise its whole name. */
  private static String system(RedKey.Calls calls) {
    String name = calls.peer().name();
    int slash = name.indexOf('/');
    return calls.isPeerQualified() && slash > 0 ? name.substring(0, slash) : name;
  }

  private GraphNode callee(RedKey.Calls calls, ServiceNames known) {
    if (!calls.to().equals(GraphNode.NONE)) {
      return calls.to();
    }
    if (calls.peer().type() == GraphNode.Type.DATABASE) {
      // A database is often named like its service, so only a span makes it a service.
      return callees.handler(route(calls)).map(GraphNode::of).orElseGet(() -> database(calls));
    }
    return GraphNode.of(callees.of(route(calls), known, this::isVisible));
  }

  private boolean isVisible(ServiceId service) {
    return scope.contains(service) || services.containsKey(names.nameOf(service));
  }

  private GraphNode database(RedKey.Calls calls) {
    GraphNode peer = calls.peer();
    // Calls without a system could not be divided among the others.
    Set<String> onHost = systems.getOrDefault(peer, Set.of());
    if (onHost.size() > 1 && !onHost.contains("")) {
      return peer.withSystem(DatabaseSystem.canonicalName(calls.detail()));
    }
    boolean isOnlyDatabase = databases.getOrDefault(system(calls), Set.of()).size() == 1;
    return isOnlyDatabase ? new GraphNode(peer.type(), system(calls)) : peer;
  }
}
