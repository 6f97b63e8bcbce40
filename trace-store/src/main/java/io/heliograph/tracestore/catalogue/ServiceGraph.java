package io.heliograph.tracestore.catalogue;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.tracestore.red.GraphNode;
import io.heliograph.tracestore.red.Red;
import io.heliograph.tracestore.red.RedKey;
import io.heliograph.wire.trace.DatabaseSystem;
import io.heliograph.wire.trace.SpanPeer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.LongConsumer;

/**
 * Aggregates the calls between services. Confined to one thread.
 *
 * <p>If the callee's span has not arrived or was not sampled, a call has only the peer name that
 * the caller reported, such as an address. Such a call is attributed to the service that handled
 * most of this caller's calls to that name, otherwise to the service with that name (of namesakes,
 * the one in the caller's namespace), otherwise to the name itself. A host with several database
 * systems is a node for each. {@link QueueNames} joins the two sides of a queue.
 */
final class ServiceGraph {

  private record CallerAndPeer(String environment, GraphNode from, GraphNode peer) {
    CallerAndPeer(RedKey.Calls calls) {
      this(calls.environment(), calls.from(), calls.peer());
    }
  }

  private record Callee(GraphNode node, long calls) {
    private static final BinaryOperator<Callee> MOST_CALLED =
        BinaryOperator.maxBy(
            Comparator.comparingLong(Callee::calls)
                .thenComparing(Callee::node, Comparator.reverseOrder()));
  }

  private final Map<CallerAndPeer, Callee> aliases = new HashMap<>();
  private final SetMultimap<String, GraphNode> services = HashMultimap.create();

  /** For each database system, its nodes that have no address. */
  private final Map<String, Set<GraphNode>> databases = new HashMap<>();

  /** For each database that is named by its host, the systems there. */
  private final Map<GraphNode, Set<String>> systems = new HashMap<>();

  private ServiceGraph() {}

  /** Attributes calls to pairs of nodes, and returns the most frequent pairs first. */
  static List<ServiceCall> of(
      Map<RedKey.Calls, Red> sums, ServiceNames names, LongConsumer memory) {
    ServiceGraph graph = new ServiceGraph();
    sums.forEach(graph::learn);
    QueueNames queues = new QueueNames(sums.keySet());
    return ServiceCall.sum(
        sums.entrySet().stream()
            .map(calls ->
                new ServiceCall(
                    queues.of(calls.getKey().from()).named(names),
                    queues.of(graph.callee(calls.getKey())).named(names),
                    calls.getValue(),
                    List.of(calls.getKey()))),
        memory);
  }

  private void learn(RedKey.Calls calls, Red red) {
    for (GraphNode node : List.of(calls.from(), calls.to())) {
      if (node.isService()) {
        services.put(node.name(), node);
      }
    }
    if (calls.to().isService()) {
      aliases.merge(
          new CallerAndPeer(calls), new Callee(calls.to(), red.spanCount()), Callee.MOST_CALLED);
    } else if (calls.peer().type() == GraphNode.Type.DATABASE) {
      databases.computeIfAbsent(system(calls), _ -> new HashSet<>()).add(calls.peer());
      if (!calls.system().equals(SpanPeer.UNKNOWN_SYSTEM)) {
        systems
            .computeIfAbsent(calls.peer(), _ -> new HashSet<>())
            .add(DatabaseSystem.canonicalName(calls.system()));
      }
    }
  }

  /** The system of a database named {@code system/name}; otherwise its whole name. */
  private static String system(RedKey.Calls calls) {
    String name = calls.peer().name();
    int slash = name.indexOf('/');
    return calls.isPeerQualified() && slash > 0 ? name.substring(0, slash) : name;
  }

  private GraphNode callee(RedKey.Calls calls) {
    if (!calls.to().equals(GraphNode.NONE)) {
      return calls.to();
    }
    Callee alias = aliases.get(new CallerAndPeer(calls));
    if (alias != null) {
      return alias.node();
    }
    GraphNode peer = calls.peer();
    if (peer.type() == GraphNode.Type.DATABASE) {
      // A shard of 77075f8 reports no system, so its calls could not be divided.
      Set<String> onHost = systems.getOrDefault(peer, Set.of());
      if (onHost.size() > 1 && !onHost.contains("")) {
        return peer.withSystem(DatabaseSystem.canonicalName(calls.system()));
      }
      boolean isOnlyDatabase = databases.getOrDefault(system(calls), Set.of()).size() == 1;
      return isOnlyDatabase ? new GraphNode(peer.type(), system(calls)) : peer;
    }
    Set<GraphNode> namesakes = services.get(peer.name());
    return namesakes.stream()
        .filter(one -> namesakes.size() == 1 || one.namespace().equals(calls.from().namespace()))
        .findFirst()
        .orElse(peer);
  }
}
