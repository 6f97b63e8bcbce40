package io.heliograph.server.simulation;

import io.heliograph.testkit.Rounds;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random sequences on a cluster that begins with two shards. */
@Timeout(value = 60, unit = TimeUnit.MINUTES) // Shrinking repeats a run many times.
class ClusterSimulationIT {

  private static Kafka kafka;

  @BeforeAll
  static void startKafka(@TempDir Path directory) {
    kafka = Kafka.start(directory);
  }

  @AfterAll
  static void stopKafka() {
    kafka.close();
  }

  static Stream<String> seeds() {
    return Simulation.seeds(Rounds.of(1, 10));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void invariants_hold(String seed) {
    new Simulation(Optional.of(kafka)).runSeed(seed);
  }
}
