package io.heliograph.detection.detector;

import io.heliograph.detection.Operation;
import io.heliograph.detection.model.Monitor;
import io.heliograph.detection.model.State;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A service's monitors other than its operations: calls, instances, error patterns and resources.
 * Their names change often, so an idle one gives way to a new one of the same role.
 */
final class Monitors {

  /** The maximum number of monitors per role. A deploy doubles the instances for a while. */
  static final int MONITORS_MAX = 1_000;

  /** A monitor can be replaced after this long without data. */
  private static final long IDLE_SECONDS = 600;

  /** A new instance replaces one that has been idle this long, or deploys would fill the limit. */
  private static final long RETIRED_SECONDS = 3_600;

  private static final long DAY_SECONDS = 86_400;

  /** The monitors, in the order in which they were first seen. */
  private final Map<Operation, Monitor> monitors = new LinkedHashMap<>();

  private long sizeBytes;

  Collection<Monitor> all() {
    return monitors.values();
  }

  long sizeBytes() {
    return sizeBytes;
  }

  @Nullable Monitor find(Operation operation) {
    return monitors.get(operation);
  }

  /**
   * Creates the monitor of an operation; null if there is no room.
   *
   * @param mayGrow whether the tenant has room for another monitor
   */
  @Nullable Monitor add(Operation operation, long unixSeconds, boolean mayGrow) {
    List<Monitor> sameRole =
        all().stream().filter(one -> one.operation().kind().equals(operation.kind())).toList();
    boolean isFull = !mayGrow || sameRole.size() >= MONITORS_MAX;
    if (isFull || operation.role() == Operation.Role.INSTANCE) {
      long idleSince = unixSeconds - (isFull ? IDLE_SECONDS : RETIRED_SECONDS);
      Monitor idlest =
          sameRole.stream()
              .filter(one -> one.countedCalls() == 0 && one.lastUnixSeconds() <= idleSince)
              .min(Comparator.comparingLong(Monitor::lastUnixSeconds))
              .orElse(null);
      if (idlest != null) {
        monitors.remove(idlest.operation());
      } else if (isFull) {
        return null;
      }
    }
    Monitor created = Monitor.of(operation, unixSeconds);
    monitors.put(operation, created);
    measure();
    return created;
  }

  /** The most monitors of one role that cannot give way to a new one. */
  int busyCount(long unixSeconds) {
    Map<String, Integer> byRole = new HashMap<>();
    int most = 0;
    for (Monitor one : all()) {
      if (one.lastUnixSeconds() > unixSeconds - IDLE_SECONDS) {
        most = Math.max(most, byRole.merge(one.operation().kind(), 1, Integer::sum));
      }
    }
    return most;
  }

  private void measure() {
    sizeBytes = monitors.keySet().stream().mapToLong(Monitor::sizeBytes).sum();
  }

  /** Removes the monitors that have had no data for days. */
  void forget(long unixSeconds) {
    all().removeIf(one -> unixSeconds - one.lastUnixSeconds() > retentionDays(one) * DAY_SECONDS);
    measure();
  }

  /** The error patterns that have been idle for a while. */
  Stream<Operation> idlePatterns(long unixSeconds) {
    return all().stream()
        .filter(one -> one.lastUnixSeconds() <= unixSeconds - IDLE_SECONDS)
        .map(Monitor::operation)
        .filter(operation -> operation.role() == Operation.Role.ERROR_PATTERN);
  }

  void removePatterns(Set<String> patterns) {
    monitors
        .keySet()
        .removeIf(
            one -> one.role() == Operation.Role.ERROR_PATTERN && patterns.contains(one.name()));
    measure();
  }

  /** Long enough for an instance to survive a long weekend, and a weekly baseline a missed week. */
  private static int retentionDays(Monitor monitor) {
    return switch (monitor.operation().role()) {
      case INSTANCE, RESOURCE -> 4;
      case SPANS, CALL, NETWORK, ERROR_PATTERN -> 15;
    };
  }

  void transfer(State state) {
    state
        .all(all(), () -> Monitor.of(Operation.NONE, 0), one -> one.transfer(state))
        .forEach(one -> monitors.put(one.operation(), one));
    measure();
  }
}
