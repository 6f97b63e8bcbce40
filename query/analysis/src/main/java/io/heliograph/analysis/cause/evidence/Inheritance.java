package io.heliograph.analysis.cause.evidence;

import io.heliograph.api.v1.Evidence.Kind;
import io.heliograph.tracestore.red.GraphNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Discounts the changes that a service inherits from a callee. A caller that gets a wrong result or
 * an error skips steps and logs errors, and so looks faulty itself. A caller whose database or
 * outside host is slow or fails also runs out of connections and threads, and falls behind with its
 * queues.
 */
final class Inheritance {

  /** The factor for a clue that a callee's fault explains. */
  private static final double INHERITED_WEIGHT = 0.4;

  /** The share of one caller's early end that counts against the callee. */
  private static final double CALLEE_SHARE = 0.5;

  /** A weaker clue does not confirm an early end. */
  private static final double CONFIRMING_STRENGTH_MIN = 0.3;

  /** The kinds that a caller can inherit. */
  private static final Set<Kind> INHERITABLE_KINDS =
      Set.of(Kind.KIND_CHILD_SPAN, Kind.KIND_LOG_PATTERN, Kind.KIND_ERROR_LOG);

  /** Only the blamed end of an edge reaches this strength. */
  private static final double FAULTY_DEPENDENCY_STRENGTH_MIN = 1.5;

  /** The part of a faulty target's strength that a service which it blocks can have. */
  private static final double BLOCKED_SHARE = 0.3;

  private Inheritance() {}

  /** Returns the clues with their final strengths, and with one early end per callee. */
  static List<Clue> resolve(List<Clue> clues, Set<Waits.Blocked> waits) {
    return resolveEarlyEnds(resolveWaits(resolveDependencies(resolveDeploys(clues)), waits));
  }

  /** The clues of a blocked service stay below those of the faulty target that it waits for. */
  private static List<Clue> resolveWaits(List<Clue> clues, Set<Waits.Blocked> waits) {
    Map<GraphNode, Double> strongest =
        clues.stream()
            .filter(Clue::isSymptom)
            .collect(Collectors.toMap(Clue::suspect, Clue::strength, Math::max));
    Set<GraphNode> deployed = deployed(clues);
    Map<GraphNode, Double> factors = new HashMap<>();
    strongest.forEach((node, own) -> {
      double blocking =
          blockers(node, waits).stream()
              .filter(target -> target.isService() || !deployed.contains(node))
              .mapToDouble(target -> strongest.getOrDefault(target, 0.0))
              .max()
              .orElse(0);
      if (blocking >= FAULTY_DEPENDENCY_STRENGTH_MIN) {
        factors.put(node, Math.min(1, BLOCKED_SHARE * blocking / own));
      }
    });
    return clues.stream()
        .map(clue ->
            clue.isSymptom()
                ? clue.withStrength(
                    factors.getOrDefault(
                            clue.kind() == Kind.KIND_EARLY_END ? clue.observer() : clue.suspect(),
                            1.0)
                        * clue.strength())
                : clue)
        .toList();
  }

  /** The targets that a node waits for, directly or through others. Empty if they wait for it. */
  private static Set<GraphNode> blockers(GraphNode node, Set<Waits.Blocked> waits) {
    Set<GraphNode> found = new HashSet<>();
    Deque<GraphNode> pending = new ArrayDeque<>(List.of(node));
    while (!pending.isEmpty()) {
      GraphNode caller = pending.pop();
      for (Waits.Blocked wait : waits) {
        if (wait.caller().equals(caller) && found.add(wait.target())) {
          pending.push(wait.target());
        }
      }
    }
    return found.contains(node) ? Set.of() : found;
  }

  private static Set<GraphNode> deployed(List<Clue> clues) {
    return clues.stream()
        .filter(clue -> clue.kind() == Kind.KIND_DEPLOY)
        .map(Clue::suspect)
        .collect(Collectors.toSet());
  }

  private static boolean showsFaultyDependency(Clue clue) {
    return !clue.suspect().isService()
        && clue.kind() != Kind.KIND_EARLY_END
        && clue.strength() >= FAULTY_DEPENDENCY_STRENGTH_MIN;
  }

  /** If only newly deployed callers have trouble with a dependency, they are the likelier cause. */
  private static List<Clue> resolveDeploys(List<Clue> clues) {
    Set<GraphNode> deployed = deployed(clues);
    Set<GraphNode> faultyForOthers =
        clues.stream()
            .filter(clue -> showsFaultyDependency(clue) && !deployed.contains(clue.observer()))
            .map(Clue::suspect)
            .collect(Collectors.toSet());
    return clues.stream()
        .flatMap(clue ->
            showsFaultyDependency(clue) && !faultyForOthers.contains(clue.suspect())
                ? Stream.of(
                    clue.against(clue.observer()),
                    clue.withStrength(INHERITED_WEIGHT * clue.strength()))
                : Stream.of(clue))
        .toList();
  }

  private static List<Clue> resolveDependencies(List<Clue> clues) {
    Set<GraphNode> dependents =
        clues.stream()
            .filter(Inheritance::showsFaultyDependency)
            .map(Clue::observer)
            .collect(Collectors.toSet());
    return clues.stream()
        .map(clue ->
            dependents.contains(clue.suspect()) && clue.kind() != Kind.KIND_DEPLOY
                ? clue.withStrength(INHERITED_WEIGHT * clue.strength())
                : clue)
        .toList();
  }

  private static List<Clue> resolveEarlyEnds(List<Clue> clues) {
    List<Clue> resolved = new ArrayList<>();
    Set<GraphNode> affectedCallers = new HashSet<>();
    clues.stream()
        .filter(clue -> clue.kind() == Kind.KIND_EARLY_END)
        .collect(Collectors.groupingBy(Clue::suspect))
        .forEach((callee, all) -> {
          List<Clue> ends = perCaller(all);
          double sum = ends.stream().limit(2).mapToDouble(Clue::strength).sum();
          resolved.add(ends.getFirst().withStrength(CALLEE_SHARE * sum));
          if (isConfirmed(callee, ends, clues)) {
            ends.stream()
                .filter(end -> end.strength() >= CONFIRMING_STRENGTH_MIN)
                .forEach(end -> affectedCallers.add(end.observer()));
          }
        });
    for (Clue clue : clues) {
      if (clue.kind() != Kind.KIND_EARLY_END) {
        boolean isInherited =
            INHERITABLE_KINDS.contains(clue.kind()) && affectedCallers.contains(clue.suspect());
        resolved.add(isInherited ? clue.withStrength(INHERITED_WEIGHT * clue.strength()) : clue);
      }
    }
    return resolved;
  }

  private static List<Clue> perCaller(List<Clue> ends) {
    Map<GraphNode, Clue> strongest =
        ends.stream().collect(Collectors.toMap(Clue::observer, clue -> clue, Clue::stronger));
    return strongest.values().stream().sorted(Clue.STRONGEST_FIRST).toList();
  }

  /**
   * One caller's early end may be its own fault. A second caller or the callee's behaviour decides.
   */
  private static boolean isConfirmed(GraphNode callee, List<Clue> ends, List<Clue> clues) {
    return (ends.size() > 1 && ends.get(1).strength() >= CONFIRMING_STRENGTH_MIN)
        || clues.stream()
            .anyMatch(clue ->
                clue.suspect().equals(callee)
                    && INHERITABLE_KINDS.contains(clue.kind())
                    && clue.strength() >= CONFIRMING_STRENGTH_MIN);
  }
}
