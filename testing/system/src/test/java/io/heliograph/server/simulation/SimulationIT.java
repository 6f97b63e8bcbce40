package io.heliograph.server.simulation;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.ingestlog.Signal;
import io.heliograph.server.simulation.AlertOperations.AlertOnNewErrors;
import io.heliograph.server.simulation.AlertOperations.OpenIncident;
import io.heliograph.server.simulation.Batch.Category;
import io.heliograph.server.simulation.DataOperations.Send;
import io.heliograph.server.simulation.DataOperations.SendToManyPartitions;
import io.heliograph.server.simulation.IncidentOperations.WorkOnIncident;
import io.heliograph.server.simulation.JobOperations.DeleteJob;
import io.heliograph.server.simulation.JobOperations.RunJob;
import io.heliograph.server.simulation.RemovalOperations.CreateToken;
import io.heliograph.server.simulation.RemovalOperations.Delete;
import io.heliograph.server.simulation.RetentionOperations.PassTime;
import io.heliograph.server.simulation.ServerOperations.Disaster;
import io.heliograph.server.simulation.ServerOperations.Kill;
import io.heliograph.server.simulation.ServerOperations.Restart;
import io.heliograph.server.simulation.ServerOperations.RestoreToEarlierTime;
import io.heliograph.server.simulation.ServerOperations.SetLanes;
import io.heliograph.server.storage.DirectoryRepair;
import io.heliograph.testkit.Rounds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** Random sequences on a single server. */
@Timeout(value = 20, unit = TimeUnit.MINUTES) // Shrinking repeats a run many times.
class SimulationIT {

  static Stream<String> seeds() {
    return Simulation.seeds(Rounds.of(2, 20));
  }

  @Tag("smoke")
  @ParameterizedTest
  @MethodSource("seeds")
  void invariants_hold(String seed) {
    Simulation.SINGLE_SERVER.runSeed(seed);
  }

  @Test
  void work_on_incidents_outlasts_kills_and_retention_but_not_a_deletion() {
    Simulation.SINGLE_SERVER.run(
        new Send(1, Category.AUDIT, "0s"),
        new Send(2, Category.AUDIT, "0s"),
        new WorkOnIncident(1, true),
        new WorkOnIncident(2, false),
        new Kill(),
        new Delete(1),
        new PassTime("35d"),
        new Disaster());
  }

  @Test
  void alert_is_notified_while_a_store_with_several_lanes_lags() {
    Simulation.SINGLE_SERVER.run(
        new SetLanes(3), new Send(1, Category.AUDIT, "0s"), new StoreLags(Signal.TRACES, false));
  }

  @Test
  void activity_outlasts_its_spans_and_recoveries_until_it_is_deleted() {
    Simulation.SINGLE_SERVER.run(
        new RunJob(1),
        new RunJob(2),
        new DeleteJob(2),
        new RestoreToEarlierTime(),
        new RunJob(3),
        new PassTime("35d"),
        new DeleteJob(1),
        new Disaster(),
        new RunJob(4));
  }

  /** A sample has about half of these batches. */
  @Test
  void samples_have_text_until_it_is_deleted() throws Exception {
    try (World world = new World(Optional.empty())) {
      world.start();
      for (int batch = 1; batch <= 6; batch++) {
        new Send(batch, Category.AUDIT, "0s").apply(world);
      }
      new PassTime("10d").apply(world);
      Set<Batch> all = world.model.items.stream().map(item -> item.batch).collect(toSet());
      Path disk = world.servers.runningDisks().getFirst();
      assertThatThrownBy(() -> SampleFiles.check(disk, all)).hasMessageContaining("-samples");

      all.forEach(batch -> new Delete(batch.number()).apply(world));
      world.settle();

      SampleFiles.check(disk, all);
    }
  }

  @Test
  void merged_rollups_follow_a_deletion_and_a_disaster() {
    Simulation.SINGLE_SERVER.run(
        new SendToManyPartitions(1, Category.AUDIT),
        new SendToManyPartitions(9, Category.AUDIT),
        new ExpectMergedRollups(),
        new Delete(3),
        new Disaster(),
        new PassTime("1m"),
        new ExpectMergedRollups());
  }

  /** Each restart writes a page. */
  @Test
  void compacted_spans_follow_deletions_a_kill_eviction_and_a_disaster() {
    Simulation.SINGLE_SERVER.run(
        new SetLanes(1),
        new Send(1, Category.AUDIT, "0s"),
        new Restart("1m"),
        new Send(2, Category.AUDIT, "0s"),
        new Restart("1m"),
        new Delete(1),
        new Send(3, Category.AUDIT, "0s"),
        new Restart("1m"),
        new Send(4, Category.AUDIT, "0s"),
        new ExpectSpanPages(3),
        new PassTime("7h"),
        new ExpectSpanPages(1),
        new Kill(),
        new PassTime("4d"),
        new Delete(3),
        new Disaster());
  }

  private record ExpectSpanPages(int count) implements Operation {
    @Override
    public void apply(World world) {
      long end = UnixNanos.of(world.now()) + 1;
      long start = end - Duration.ofHours(8).toNanos();
      String query = "{} | count_over_time() by (span.batch)";
      JsonNode response =
          world
              .client()
              .call(
                  "TraceService/QueryTraceMetrics",
                  "range {start_unix_nano: %d end_unix_nano: %d} query: '%s'",
                  start,
                  end,
                  query);
      assertThat(response.at("/statistics/pagesCandidate").asInt()).isEqualTo(count);
    }
  }

  @Test
  void lost_files_return_from_the_bucket() {
    Simulation.SINGLE_SERVER.run(
        new Send(1, Category.AUDIT, "0s"),
        new PassTime("2d"),
        new Send(2, Category.AUDIT, "0s"),
        new LoseFile(Mishap.REMOVE, "SIGNAL/TENANT/live", 0, false),
        new LoseFile(Mishap.EMPTY, "metrics/manifest", 0, false),
        new Delete(1),
        new CreateToken(1),
        new LoseFile(Mishap.REMOVE, "documents", 0, true));
  }

  @Test
  void sealed_data_returns_from_the_bucket_without_a_restart() {
    Simulation.SINGLE_SERVER.run(
        new Send(1, Category.AUDIT, "0s"),
        new PassTime("2d"),
        world -> {
          Path root = world.servers.diskOfFront();
          ListMultimap<String, Path> files = FileKinds.of(root);
          for (String kind : List.of("SIGNAL/TENANT/sealed", "metrics/TENANT/N.block")) {
            FileLinks.deleteTree(root.resolve(files.get(kind).getFirst()));
          }
          world.clock.runFileWatches();
          assertThat(world.alerts()).contains(LoseFile.ALERT);
          LoseFile.awaitRecovery(world, "sealed data");
        });
  }

  @Test
  void shipped_frames_of_a_lost_log_are_applied_after_a_repair() throws Exception {
    try (World world = new World(Optional.empty())) {
      world.start();
      new Send(1, Category.AUDIT, "0s").apply(world);
      Path root = world.servers.diskOfFront();
      Path before = world.directory.resolve("before");
      Disks.copyAtomically(root, before);
      new Send(2, Category.AUDIT, "0s").apply(world);
      world.runRounds(2);
      world.servers.kill();
      Disks.copyAtomically(before, root);
      FileLinks.deleteTree(root.resolve("ingest-log"));

      assertThatThrownBy(world::start).hasMessageContaining("heliograph repair");
      assertThat(DirectoryRepair.run(root, world.now(), _ -> {})).isZero();
      world.start();

      Contents logs = world.read(world.client(), Signal.LOGS);
      assertThat(logs.values().keys()).containsExactlyInAnyOrder(1, 2);
      assertThat(logs.warnings())
          .anyMatch(warning -> warning.contains("no longer in the ingest log"));
    }
  }

  private record ExpectMergedRollups() implements Operation {
    @Override
    public void apply(World world) throws IOException {
      try (Stream<Path> files = Files.walk(world.directory)) {
        List<String> merged =
            files.map(Path::toString).filter(file -> file.contains("merged-hour")).toList();
        for (String kind :
            List.of(
                "traces-rollups",
                "traces-summaries/exception-variants",
                "logs-summaries/patterns")) {
          assertThat(merged).anyMatch(file -> file.contains(kind));
        }
      }
    }
  }

  /** Otherwise the absence of deleted text would prove nothing. */
  @Test
  void routes_show_text_that_is_not_deleted() throws Exception {
    try (World world = new World(Optional.empty())) {
      world.start();
      new AlertOnNewErrors().apply(world);
      new Send(1, Category.AUDIT, "0s").apply(world);
      new OpenIncident(1).apply(world);
      new PassTime("10d").apply(world);
      Batch batch = world.model.items.getFirst().batch;

      Map<String, String> responses = new Routes(world.client(), batch, world.now()).query(true);

      assertThat(
              Maps.filterValues(responses, response -> response.contains(batch.secret())).keySet())
          .contains(
              "heliograph.v1.LogService/GetLogPatterns",
              "heliograph.v1.ErrorService/ListErrorGroups",
              "heliograph.v1.MetricService/ListSeries",
              "heliograph.v1.MetricService/ListExemplars",
              "heliograph.v1.DetectionService/ListIncidents",
              "jaeger.api_v3.QueryService/GetTrace",
              "/loki/loki/api/v1/query_range",
              "/prometheus/api/v1/series",
              "/tempo/api/traces/:");
      assertThat(responses.get("documents")).contains("error-group", batch.message());
    }
  }
}
