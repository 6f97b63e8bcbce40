package io.heliograph.demo.fleet;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Injects faults in rotation: each lasts 7 minutes, and the next starts 11 minutes later. Confined
 * to one thread.
 */
public final class FaultCycle {
  private static final long FAULT_NANOS = Duration.ofMinutes(7).toNanos();
  private static final long PAUSE_NANOS = Duration.ofMinutes(11).toNanos();

  private final FleetSimulation simulation;
  private final Deque<FaultKind> kinds;
  private boolean isFaulty;
  private long nextChangeUnixNanos;

  public FaultCycle(FleetSimulation simulation, List<FaultKind> kinds) {
    this.simulation = simulation;
    this.kinds = new ArrayDeque<>(kinds);
  }

  /**
   * Starts or ends a fault if that is due. Call it before each interval.
   *
   * @param isOn false ends the current fault; the next then starts as soon as it is true again
   */
  public void update(boolean isOn) {
    long now = simulation.nowUnixNanos();
    if (isOn && now < nextChangeUnixNanos) {
      return;
    }
    if (isFaulty) {
      simulation.end(kinds.getFirst());
      kinds.addLast(kinds.removeFirst());
      isFaulty = false;
    } else if (isOn) {
      simulation.begin(kinds.getFirst());
      isFaulty = true;
    }
    nextChangeUnixNanos = isOn ? now + (isFaulty ? FAULT_NANOS : PAUSE_NANOS) : now;
  }
}
