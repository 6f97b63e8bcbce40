package io.heliograph.server.simulation;

import io.heliograph.server.simulation.ServerOperations.Disaster;
import org.junit.jupiter.api.Test;

class PrometheusPairIT {

  @Test
  void pair_counts_once_across_failovers_restarts_and_a_recovery() {
    Simulation.SINGLE_SERVER.run(
        new PairFailsOver("a", "b"),
        new PairFailsOver("b", "a"),
        new Disaster(),
        new PairFailsOver("a", "b"));
  }
}
