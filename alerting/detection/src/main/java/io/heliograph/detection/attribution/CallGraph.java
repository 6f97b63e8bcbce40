package io.heliograph.detection.attribution;

import io.heliograph.detection.Cause;
import io.heliograph.detection.model.State;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The services, dependencies and calls of the last week. Confined to one thread. */
public final class CallGraph {

  private static final long WEEK_SECONDS = 7 * 86_400;

  /** The maximum number of edges; further edges are dropped. */
  public static final int EDGES_MAX = 50_000;

  private final Map<String, Node> nodes = new LinkedHashMap<>();
  private int edges;

  /** The results of {@link #upstream}, until the edges change. */
  private final Map<String, Set<String>> upstream = new HashMap<>();

  Collection<Node> nodes() {
    return nodes.values();
  }

  Set<String> names(Predicate<Node> isWanted) {
    return nodes().stream().filter(isWanted).map(node -> node.name).collect(Collectors.toSet());
  }

  /** An unknown name gives a node without data. */
  Node find(String name) {
    Node node = nodes.get(name);
    return node == null ? new Node(name) : node;
  }

  Node add(String name) {
    return nodes.computeIfAbsent(name, Node::new);
  }

  /** Marks an edge as seen, and returns it; null if it is a loop or exceeds the limit. */
  @Nullable Edge see(String caller, String callee, long unixSeconds) {
    Edge edge = find(caller).callees.get(callee);
    if (edge == null) {
      if (caller.equals(callee) || edges >= EDGES_MAX) {
        return null;
      }
      edge = link(caller, callee, new CallHistory());
    }
    edge.seenUnixSeconds = unixSeconds;
    return edge;
  }

  private Edge link(String caller, String callee, CallHistory calls) {
    Edge edge = new Edge(add(caller), add(callee), calls);
    edges += edge.caller.callees.put(callee, edge) == null ? 1 : 0;
    edge.callee.callers.put(caller, edge);
    upstream.clear();
    return edge;
  }

  /** Removes everything that has not been seen for a week. */
  public void forget(long unixSeconds) {
    nodes.values().removeIf(node -> node.forgetBefore(unixSeconds - WEEK_SECONDS));
    edges = nodes.values().stream().mapToInt(node -> node.callees.size()).sum();
    upstream.clear();
  }

  /** Whether there is a call path from one service to another. A service reaches itself. */
  public boolean reaches(String caller, String callee) {
    return upstream(callee).contains(caller);
  }

  /** A service or dependency with all that call it, directly or indirectly. Must not be changed. */
  public Set<String> upstream(String callee) {
    return upstream.computeIfAbsent(callee, this::search);
  }

  private Set<String> search(String callee) {
    Set<String> seen = new HashSet<>();
    Deque<Node> next = new ArrayDeque<>(List.of(find(callee)));
    while (!next.isEmpty()) {
      Node node = next.remove();
      if (seen.add(node.name)) {
        node.callers.values().forEach(edge -> next.add(edge.caller));
      }
    }
    return seen;
  }

  /** The baseline requests per second of each service that gets most of them from outside. */
  public Map<String, Double> entryRates() {
    Map<String, Double> rates = new LinkedHashMap<>();
    nodes().stream()
        .filter(Node::isEntry)
        .forEach(node -> rates.put(node.name, node.requests.callsPerSecond()));
    return rates;
  }

  private record StoredEdge(
      String caller, String callee, long unixSeconds, Cause.Kind peer, CallHistory calls) {

    /** A messaging edge without counts can lead to the consumer instead of the queue. */
    String renamedCallee(State state) {
      return peer == Cause.Kind.DATABASE || (peer == Cause.Kind.QUEUE && !calls.isEmpty())
          ? state.calledDependency(caller, callee)
          : state.serviceName(callee);
    }

    StoredEdge transfer(State state) {
      return new StoredEdge(
          state.of(caller),
          state.verbatim(callee),
          state.of(unixSeconds),
          Cause.Kind.valueOf(state.verbatim(peer.name())),
          calls.transfer(state));
    }
  }

  void transfer(State state) {
    state
        .all(nodes(), () -> new Node(""), node -> node.transfer(state))
        .forEach(node -> nodes.put(node.name, node));
    List<StoredEdge> all =
        nodes().stream()
            .flatMap(node -> node.callees.values().stream())
            .map(one ->
                new StoredEdge(
                    one.caller.name, one.callee.name, one.seenUnixSeconds, one.peer, one.calls))
            .toList();
    Supplier<StoredEdge> blank =
        () -> new StoredEdge("", "", 0, Cause.Kind.SERVICE, new CallHistory());
    for (StoredEdge read : state.all(all, EDGES_MAX, blank, one -> one.transfer(state))) {
      Edge edge = link(read.caller, read.renamedCallee(state), read.calls);
      edge.seenUnixSeconds = read.unixSeconds;
      edge.peer = read.peer;
    }
  }

  /** The number of services and dependencies. */
  public int size() {
    return nodes.size();
  }

  public int edgeCount() {
    return edges;
  }
}
