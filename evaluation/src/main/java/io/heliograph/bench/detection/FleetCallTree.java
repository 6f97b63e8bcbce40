package io.heliograph.bench.detection;

import java.util.ArrayList;
import java.util.List;

/**
 * The calls between a fleet's services.
 *
 * @param callers by service; -1 for the root
 */
record FleetCallTree(List<Integer> callers) {

  static FleetCallTree random(int services, Distributions random) {
    List<Integer> callers = new ArrayList<>(List.of(-1));
    for (int service = 1; service < services; service++) {
      callers.add(random.between(Math.max(0, service - 4), service));
    }
    return new FleetCallTree(List.copyOf(callers));
  }

  int services() {
    return callers.size();
  }

  /** The number of calls that lead from one service to the other; -1 if none do. */
  int distance(int from, int to) {
    int calls = 0;
    for (int service = to; service >= 0; service = callers.get(service), calls++) {
      if (service == from) {
        return calls;
      }
    }
    return -1;
  }
}
