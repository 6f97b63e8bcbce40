package io.heliograph.detection.detector;

import io.heliograph.detection.model.State;
import java.util.List;

/**
 * Whether spans are missing, not calls: all services have far fewer at once, and none of them calls
 * all the others. The counts meanwhile say nothing about them.
 */
final class IngestWatch {

  /** Calls a step that a service must usually have to be looked at. */
  private static final double BUSY = 5;

  /** Services that there must be. */
  private static final int FEWEST = 3;

  /** Of the usual calls: below it a service has fallen, and above the other it is back. */
  private static final double FALLEN = 0.25;

  private static final double BACK = 0.5;

  /** The conditions that begin and end it must last for so many steps. */
  private static final int STEPS = 3;

  /** After a day it is how things are. */
  private static final int LONGEST_STEPS = 8_640;

  private final CallGraph calls;
  private boolean isMissing;
  private int steps;
  private int turning;

  IngestWatch(CallGraph calls) {
    this.calls = calls;
  }

  boolean isMissing() {
    return isMissing;
  }

  /** A service's calls in one step, of its trained operations only. */
  record Load(String service, double usualCalls, long countedCalls) {}

  /** Takes a step that is counted, but not yet learned. */
  AlertState.Change step(List<Load> services) {
    double part = isMissing ? BACK : FALLEN;
    List<Load> busy = services.stream().filter(service -> service.usualCalls() >= BUSY).toList();
    List<Load> fallen =
        busy.stream()
            .filter(service -> service.countedCalls() < part * service.usualCalls())
            .toList();
    boolean isTurn =
        isMissing
            ? busy.isEmpty() || 2 * fallen.size() < busy.size()
            : busy.size() >= FEWEST && fallen.size() == busy.size() && !haveOneCaller(fallen);
    steps++;
    turning = isTurn ? turning + 1 : 0;
    if (turning < STEPS && !(isMissing && steps > LONGEST_STEPS)) {
      return AlertState.Change.NONE;
    }
    isMissing = !isMissing;
    steps = 0;
    turning = 0;
    return isMissing ? AlertState.Change.OPENED : AlertState.Change.CLOSED;
  }

  private boolean haveOneCaller(List<Load> services) {
    return services.stream()
        .anyMatch(caller ->
            services.stream()
                .allMatch(callee -> calls.reaches(caller.service(), callee.service())));
  }

  void transfer(State state) {
    isMissing = state.of(isMissing);
    steps = state.of(steps);
    turning = state.of(turning);
  }
}
