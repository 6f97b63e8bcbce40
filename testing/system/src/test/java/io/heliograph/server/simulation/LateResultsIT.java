package io.heliograph.server.simulation;

import io.heliograph.server.simulation.LateOperations.BackfillSlo;
import io.heliograph.server.simulation.LateOperations.PointArrivesLate;
import org.junit.jupiter.api.Test;

class LateResultsIT {
  @Test
  void rules_and_slos_write_their_past() {
    Simulation.SINGLE_SERVER.run(new PointArrivesLate(), new BackfillSlo());
  }
}
