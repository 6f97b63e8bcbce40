package io.heliograph.server.simulation;

import io.heliograph.server.simulation.RetentionOperations.PassTime;
import io.heliograph.server.simulation.ServerOperations.Disaster;
import org.junit.jupiter.api.Test;

class ReusedServiceNamesIT {

  @Test
  void notes_stay_with_their_service_across_its_expiry_and_a_recovery() {
    Simulation.SINGLE_SERVER.run(
        new ReuseServiceName("billing"),
        new PassTime("35d"),
        new Disaster(),
        new ReuseServiceName("shop"),
        new ReuseServiceName("billing"));
  }
}
