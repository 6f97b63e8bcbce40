package io.heliograph.analysis.cause.evidence;

import io.heliograph.tracestore.red.GraphNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Attributes changes on the edges of the service graph to one of their ends. Most faults of a node
 * affect all its edges, so the suspect is the end with more changed and fewer unchanged edges. If
 * both ends are equally likely, the callee is chosen. A {@link Side} describes the other faults.
 * Confined to one thread.
 */
final class EdgeBlame {

  /** The factor for the end that explains an edge less well. */
  private static final double OTHER_END_WEIGHT = 0.4;

  /** The same factor if the kind of the change points to the blamed end too. */
  private static final double CLEARED_END_WEIGHT = 0.2;

  /** The end that the kind of a change points to. Its unchanged edges do not clear it. */
  enum Side {
    EITHER,
    /** Only the changed edges from other callers count against the target. */
    CALLER,
    TARGET,

    /** Only the unchanged edges from other callers clear the target. */
    TARGET_UNLESS_REACHABLE
  }

  private record Ends(GraphNode caller, GraphNode target) {}

  private record Change(Side side, double strength, Supplier<Clue> clue) {

    /** Slow statements also exhaust the caller's pool, so they describe their edge better. */
    double priority() {
      return side == Side.TARGET ? 2 * strength : strength;
    }
  }

  private final Set<Ends> edges = new LinkedHashSet<>();

  private final Map<Ends, Change> changes = new LinkedHashMap<>();

  /** Adds calls that show no change. Other calls of the same edge may show one. */
  void addUnchanged(GraphNode caller, GraphNode target) {
    edges.add(new Ends(caller, target));
  }

  /**
   * Adds calls that have changed.
   *
   * @param strength above 0
   * @param clue describes the change; its suspect and strength are replaced
   */
  void add(GraphNode caller, GraphNode target, Side side, double strength, Supplier<Clue> clue) {
    addUnchanged(caller, target);
    changes.merge(
        new Ends(caller, target),
        new Change(side, strength, clue),
        (one, other) -> other.priority() > one.priority() ? other : one);
  }

  /** One clue for each end of each changed edge. */
  List<Clue> blamed() {
    Map<GraphNode, List<Ends>> byNode = new HashMap<>();
    for (Ends ends : edges) {
      for (GraphNode end : Set.copyOf(List.of(ends.caller, ends.target))) {
        byNode.computeIfAbsent(end, _ -> new ArrayList<>()).add(ends);
      }
    }
    List<Clue> clues = new ArrayList<>();
    changes.forEach((ends, change) -> {
      Side side = change.side;
      double caller =
          fit(change, byNode.getOrDefault(ends.caller, List.of()), _ -> side != Side.CALLER);
      double target =
          fit(
              change,
              byNode.getOrDefault(ends.target, List.of()).stream()
                  .filter(other -> side != Side.CALLER || other.target.equals(ends.target))
                  .toList(),
              other ->
                  side == Side.EITHER
                      || side == Side.CALLER
                      || (side == Side.TARGET_UNLESS_REACHABLE
                          && other.target.equals(ends.target)));
      boolean blamesCaller = side == Side.CALLER ? caller >= target : caller > target;
      boolean agrees = side != Side.EITHER && blamesCaller == (side == Side.CALLER);
      double otherWeight = agrees ? CLEARED_END_WEIGHT : OTHER_END_WEIGHT;
      Clue clue = change.clue.get();
      clues.add(
          clue.against(ends.caller)
              .withStrength(change.strength * (blamesCaller ? 1 : otherWeight)));
      clues.add(
          clue.against(ends.target)
              .withStrength(change.strength * (blamesCaller ? otherWeight : 1)));
    });
    return clues;
  }

  /**
   * The number of a node's edges that changed like a given edge, minus that of the others.
   *
   * @param clears selects the edges that count for the node if they are unchanged
   */
  private double fit(Change reference, List<Ends> own, Predicate<Ends> clears) {
    double balance = 0;
    for (Ends ends : own) {
      Change change = changes.get(ends);
      double similarity =
          change == null ? 0 : Math.min(1, 2 * change.strength / reference.strength);
      balance += similarity - (clears.test(ends) ? 1 - similarity : 0);
    }
    return balance;
  }
}
