package io.heliograph.detection.detector;

import io.heliograph.detection.Operation;
import io.heliograph.detection.Step;
import io.heliograph.detection.model.OperationModel;
import io.heliograph.detection.model.State;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Operations beyond the limit. Each hour the busiest of them replace idle ones. */
final class WaitingOperations {

  private static final int HOUR_SECONDS = 3_600;

  /** The maximum number of waiting operations that are counted. */
  private static final int OPERATIONS_MAX = 1_000;

  /** How many times busier a replacement must be, to prevent flapping. */
  private static final double BUSIER = 2;

  private final Map<Operation, Long> calls = new HashMap<>();

  /**
   * Operations evicted this hour. They may not return yet, so that waiting ones get their slots.
   */
  private final Set<Operation> displaced = new TreeSet<>();

  private long hour;

  boolean wasEvicted(Operation operation) {
    return displaced.contains(operation);
  }

  void count(Step.Counts counts) {
    if (calls.size() < OPERATIONS_MAX || calls.containsKey(counts.operation())) {
      calls.merge(counts.operation(), counts.spans(), Long::sum);
    }
  }

  /**
   * Returns the operations to evict, at most one per waiting operation. Evicts only once per hour.
   */
  List<Operation> displaced(long unixSeconds, Collection<OperationModel> learned) {
    if (unixSeconds / HOUR_SECONDS == hour) {
      return List.of();
    }
    hour = unixSeconds / HOUR_SECONDS;
    displaced.clear();
    if (calls.isEmpty()) {
      return List.of();
    }
    List<Long> busiest = calls.values().stream().sorted(Comparator.reverseOrder()).toList();
    calls.clear();
    List<OperationModel> idlest =
        learned.stream()
            .sorted(
                Comparator.comparingDouble(OperationModel::baselineCalls)
                    .thenComparing(OperationModel::operation))
            .limit(busiest.size())
            .toList();
    for (int i = 0; i < idlest.size(); i++) {
      OperationModel idle = idlest.get(i);
      if (busiest.get(i) > BUSIER * idle.baselineCalls() * HOUR_SECONDS / Step.SECONDS) {
        displaced.add(idle.operation());
      }
    }
    return List.copyOf(displaced);
  }

  void transfer(State state) {
    hour = state.of(hour);
    Set<Map.Entry<Operation, Long>> counts = new TreeMap<>(calls).entrySet();
    state
        .all(
            counts,
            OPERATIONS_MAX,
            () -> Map.entry(Operation.NONE, 0L),
            count -> Map.entry(state.of(count.getKey()), state.of(count.getValue())))
        .forEach(count -> calls.put(count.getKey(), count.getValue()));
    displaced.addAll(state.all(displaced, OPERATIONS_MAX, () -> Operation.NONE, state::of));
  }
}
