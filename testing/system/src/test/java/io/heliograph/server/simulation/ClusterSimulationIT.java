package io.heliograph.server.simulation;

import io.heliograph.ingestlog.Signal;
import io.heliograph.server.simulation.AlertOperations.OpenIncident;
import io.heliograph.server.simulation.Batch.Category;
import io.heliograph.server.simulation.DataOperations.Send;
import io.heliograph.server.simulation.DataOperations.SwitchTenant;
import io.heliograph.server.simulation.IncidentOperations.WorkOnIncident;
import io.heliograph.server.simulation.RemovalOperations.CreateToken;
import io.heliograph.server.simulation.RemovalOperations.Delete;
import io.heliograph.server.simulation.RetentionOperations.ExpectRemoved;
import io.heliograph.server.simulation.RetentionOperations.PassTime;
import io.heliograph.server.simulation.RetentionOperations.SaveRule;
import io.heliograph.server.simulation.RetentionOperations.SetRetention;
import io.heliograph.server.simulation.ServerOperations.Kill;
import io.heliograph.server.simulation.ServerOperations.StartReplica;
import io.heliograph.server.simulation.ServerOperations.StopReplica;
import io.heliograph.testkit.Rounds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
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

  @Test
  void deletion_by_id_erases_the_copies_on_all_shards_and_replicas() {
    new Simulation(Optional.of(kafka))
        .run(
            new ServerOperations.StartReplica(),
            new Send(ErasureIT.BY_ID, Category.AUDIT, "0s"),
            new AlertOperations.OpenIncident(ErasureIT.BY_ID),
            new PassTime("1m"),
            new RemovalOperations.Delete(ErasureIT.BY_ID));
  }

  @Test
  void shards_expire_only_data_that_no_rule_keeps() {
    List<Operation> steps = new ArrayList<>();
    for (int batch = 1; batch <= 8; batch++) {
      steps.addAll(List.of(new Send(batch, Category.AUDIT, "0s"), new SwitchTenant()));
    }
    steps.addAll(
        List.of(
            new PassTime("4d"),
            new SaveRule(Signal.TRACES, Category.AUDIT, "30d"),
            new SetRetention("3d")));
    IntStream.of(2, 4, 6, 8).forEach(batch -> steps.add(new ExpectRemoved(batch, Signal.TRACES)));

    new Simulation(Optional.of(kafka)).run(steps.toArray(Operation[]::new));
  }

  @Test
  void alert_is_notified_while_all_shards_lag_and_the_leader_changes() {
    new Simulation(Optional.of(kafka))
        .run(
            new Send(1, Category.AUDIT, "0s"),
            new StartReplica(),
            new StoreLags(Signal.LOGS, false),
            new StoreLags(Signal.TRACES, true));
  }

  @Test
  void lost_files_of_a_replica_return() {
    new Simulation(Optional.of(kafka))
        .run(
            new Send(1, Category.AUDIT, "0s"),
            new PassTime("2d"),
            new Send(2, Category.AUDIT, "0s"),
            new StartReplica(),
            new LoseFile(Mishap.REMOVE, "SIGNAL/TENANT/live", 0, false),
            new LoseFile(Mishap.EMPTY, "metrics/manifest", 0, false),
            new Delete(1),
            new CreateToken(1),
            new LoseFile(Mishap.REMOVE, "documents", 0, true));
  }

  @Test
  void work_on_incidents_reaches_a_replica_and_outlasts_a_kill() {
    new Simulation(Optional.of(kafka))
        .run(
            new Send(1, Category.AUDIT, "0s"),
            new StartReplica(),
            new WorkOnIncident(1, true),
            new Kill(),
            new Delete(1));
  }

  @Test
  void deletion_reaches_running_and_replaying_replicas() {
    new Simulation(Optional.of(kafka))
        .run(
            new Send(1, Category.AUDIT, "0s"),
            new Send(2, Category.AUDIT, "0s"),
            new OpenIncident(1),
            world -> world.servers.set("query.slow-time", "1ms"),
            new StartReplica(),
            world -> {
              Client replica = world.servers.clients().getLast();
              String secret = world.model.items.getFirst().batch.secret();
              Waits.until(
                  "a slow query",
                  () -> {
                    var _ = replica.call("LogService/SearchLogs", "query: '%s'", secret);
                    return replica
                        .call("AdminService/ListSlowQueries", "")
                        .toString()
                        .contains(secret);
                  });
            },
            new Delete(1),
            new StopReplica(),
            new Delete(2),
            new StartReplica());
  }
}
