package io.heliograph.detection.detector;

import io.heliograph.detection.model.State;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Which services call which, as seen in the last week. */
final class CallGraph {

  private static final long WEEK_SECONDS = 7 * 86_400;

  /** The maximum number of edges; further edges are dropped. */
  private static final int EDGES_MAX = 50_000;

  /** When each edge was last seen, by caller and callee. */
  private final Map<String, Map<String, Long>> callees = new TreeMap<>();

  private int size;

  void see(String caller, String callee, long unixSeconds) {
    if (caller.equals(callee)) {
      return;
    }
    Map<String, Long> lastSeenByCallee = callees.get(caller);
    boolean isKnown = lastSeenByCallee != null && lastSeenByCallee.containsKey(callee);
    if (!isKnown && size == EDGES_MAX) {
      return;
    }
    if (lastSeenByCallee == null) {
      lastSeenByCallee = new TreeMap<>();
      callees.put(caller, lastSeenByCallee);
    }
    if (lastSeenByCallee.put(callee, unixSeconds) == null) {
      size++;
    }
  }

  void forget(long unixSeconds) {
    callees
        .values()
        .forEach(lastSeenByCallee ->
            lastSeenByCallee.values().removeIf(at -> at < unixSeconds - WEEK_SECONDS));
    callees.values().removeIf(Map::isEmpty);
    size = callees.values().stream().mapToInt(Map::size).sum();
  }

  /** Whether either service calls the other, directly or indirectly. */
  boolean areRelated(String one, String other) {
    return reaches(one, other) || reaches(other, one);
  }

  /**
   * Whether the symptom of one service can cause that of another. Errors and latency propagate from
   * callee to caller; a loss of traffic propagates from caller to callee. Errors can cause a loss,
   * but not the reverse.
   */
  boolean explains(String one, boolean isLoss, String other, boolean isOtherLoss) {
    if (isLoss != isOtherLoss) {
      return isOtherLoss;
    }
    return isLoss ? reaches(one, other) : reaches(other, one);
  }

  /** Whether there is a call path from one service to another. A service reaches itself. */
  boolean reaches(String caller, String callee) {
    Set<String> seen = new HashSet<>();
    Deque<String> next = new ArrayDeque<>();
    next.add(caller);
    while (!next.isEmpty()) {
      String service = next.remove();
      if (service.equals(callee)) {
        return true;
      }
      if (seen.add(service)) {
        next.addAll(callees.getOrDefault(service, Map.of()).keySet());
      }
    }
    return false;
  }

  void transfer(State state) {
    record Edge(String caller, String callee, long unixSeconds) {}
    List<Edge> edges = new ArrayList<>();
    callees.forEach((caller, lastSeenByCallee) ->
        lastSeenByCallee.forEach((to, at) -> edges.add(new Edge(caller, to, at))));
    state
        .all(
            edges,
            EDGES_MAX,
            () -> new Edge("", "", 0),
            edge ->
                new Edge(state.of(edge.caller), state.of(edge.callee), state.of(edge.unixSeconds)))
        .forEach(edge -> see(edge.caller, edge.callee, edge.unixSeconds));
  }
}
