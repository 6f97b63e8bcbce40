package io.heliograph.analysis.cause.evidence;

import io.heliograph.tracestore.red.GraphNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Attributes changes on the edges of the service graph to one of their ends. A faulty node affects
 * all its edges, so the suspect is the end with more changed and fewer unchanged edges. If both
 * ends are equally likely, the callee is chosen. Confined to one thread.
 */
final class EdgeBlame {

  /** An edge with fewer calls may be unchanged by chance. */
  private static final double CALLS_FOR_CERTAINTY = 5;

  /** The factor for the end that explains an edge less well. */
  private static final double OTHER_END_WEIGHT = 0.4;

  private record Ends(GraphNode caller, GraphNode target) {}

  /**
   * @param certainty from 0 to 1: whether there are enough calls to show a change
   */
  private record Edge(Ends ends, double certainty, double strength, Supplier<Clue> clue) {
    Edge merge(Edge other) {
      Edge stronger = other.strength > strength ? other : this;
      return new Edge(ends, Math.max(certainty, other.certainty), stronger.strength, stronger.clue);
    }
  }

  private final Map<Ends, Edge> edges = new LinkedHashMap<>();

  /**
   * Adds the comparison of one operation's calls.
   *
   * @param clue describes the change; its suspect and strength are replaced
   */
  void add(
      GraphNode caller, GraphNode target, Compared<?> calls, double strength, Supplier<Clue> clue) {
    Ends ends = new Ends(caller, target);
    double certainty =
        Math.min(1, Math.min(calls.now().size(), calls.before().size()) / CALLS_FOR_CERTAINTY);
    edges.merge(ends, new Edge(ends, certainty, strength, clue), Edge::merge);
  }

  /** One clue for each node that has a changed edge. */
  List<Clue> blamed() {
    Map<GraphNode, List<Edge>> byNode = new TreeMap<>();
    for (Edge edge : edges.values()) {
      for (GraphNode end : Set.copyOf(List.of(edge.ends.caller, edge.ends.target))) {
        byNode.computeIfAbsent(end, _ -> new ArrayList<>()).add(edge);
      }
    }
    List<Clue> clues = new ArrayList<>();
    byNode.forEach((node, nodeEdges) ->
        nodeEdges.stream()
            .filter(edge -> edge.strength > 0)
            .map(edge -> Map.entry(edge, strength(node, edge, byNode)))
            .max(Map.Entry.comparingByValue())
            .ifPresent(best ->
                clues.add(best.getKey().clue.get().against(node).withStrength(best.getValue()))));
    return clues;
  }

  private static double strength(GraphNode node, Edge edge, Map<GraphNode, List<Edge>> byNode) {
    Fit caller = Fit.of(edge, byNode.getOrDefault(edge.ends.caller, List.of()));
    Fit target = Fit.of(edge, byNode.getOrDefault(edge.ends.target, List.of()));
    boolean blamesCaller = caller.balance() > target.balance();
    GraphNode blamed = blamesCaller ? edge.ends.caller : edge.ends.target;
    Fit fit = node.equals(edge.ends.caller) ? caller : target;
    return edge.strength * Math.sqrt(fit.share()) * (node.equals(blamed) ? 1 : OTHER_END_WEIGHT);
  }

  /** The weights of a node's edges that changed like a given edge, and of those that did not. */
  private record Fit(double changed, double unchanged) {

    static Fit of(Edge reference, List<Edge> edges) {
      double changed = 0;
      double unchanged = 0;
      for (Edge edge : edges) {
        double similarity = Math.min(1, 2 * edge.strength / reference.strength);
        changed += similarity;
        unchanged += (1 - similarity) * edge.certainty;
      }
      return new Fit(changed, unchanged);
    }

    double balance() {
      return changed - unchanged;
    }

    double share() {
      return changed / (changed + unchanged);
    }
  }
}
