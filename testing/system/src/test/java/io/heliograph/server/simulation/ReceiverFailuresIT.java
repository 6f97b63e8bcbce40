package io.heliograph.server.simulation;

import io.heliograph.server.simulation.ServerOperations.Disaster;
import io.heliograph.server.simulation.ServerOperations.StartReplica;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 10, unit = TimeUnit.MINUTES)
class ReceiverFailuresIT {

  @Test
  void receivers_agree_with_a_single_server_also_after_its_restart() {
    Simulation.SINGLE_SERVER.run(
        new ReceiversFail(0, false), new Disaster(), new ReceiversFail(1, true));
  }

  @Test
  void receivers_agree_with_the_next_leader(@TempDir Path directory) {
    try (Kafka kafka = Kafka.start(directory)) {
      new Simulation(Optional.of(kafka)).run(new StartReplica(), new ReceiversFail(3, true));
    }
  }
}
