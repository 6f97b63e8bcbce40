package io.heliograph.server.simulation;

import static io.heliograph.server.simulation.Batch.Category.AUDIT;
import static io.heliograph.server.simulation.Simulation.SINGLE_SERVER;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.TextFormat;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.server.simulation.AlertOperations.AlertOnNewErrors;
import io.heliograph.server.simulation.AlertOperations.OpenIncident;
import io.heliograph.server.simulation.DataOperations.Send;
import io.heliograph.server.simulation.RemovalOperations.Delete;
import io.heliograph.server.simulation.RetentionOperations.PassTime;
import io.heliograph.server.simulation.ServerOperations.Disaster;
import io.heliograph.server.simulation.ServerOperations.Kill;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Searches the API and the files for deleted text, at the times that docs/operating.md states. */
class ErasureIT {

  /** A batch that {@link Delete} selects by an attribute, without its text. */
  static final int BY_ID = 5;

  private static final String SEARCH = "kind: 'search' name: 'mine'";
  private static final String SECRET = "swordfishaf";
  private static final String OTHER_SECRET = "swordfishab";

  /** The deletion finds the items in open partitions, or in the object store. */
  @ParameterizedTest
  @ValueSource(strings = {"10s", "10d"})
  void deletion_by_id_leaves_no_copy_in_any_route_or_file(String age) {
    SINGLE_SERVER.run(
        new AlertOnNewErrors(),
        new Send(BY_ID, AUDIT, "0s"),
        new Send(1, AUDIT, "0s"),
        new OpenIncident(BY_ID),
        new OpenIncident(1),
        new PassTime(age),
        world -> assertThat(DiskSearch.filesWith(world, SECRET)).isNotEmpty(),
        new Delete(BY_ID),
        world -> world.runRounds(6),
        world ->
            assertThat(DiskSearch.filesWith(world, SECRET))
                .noneMatch(file -> file.startsWith("ingest-log") || file.startsWith("documents")),
        new PassTime("6h"),
        world -> assertThat(DiskSearch.filesWith(world, SECRET)).isEmpty(),
        world ->
            assertThat(DiskSearch.filesWith(world, OTHER_SECRET))
                .anyMatch(file -> file.startsWith("documents"))
                .anyMatch(file -> file.startsWith("logs")));
  }

  @Test
  void erasure_continues_after_a_kill_and_a_restore_repeats_it() {
    SINGLE_SERVER.run(
        new Send(BY_ID, AUDIT, "0s"),
        new OpenIncident(BY_ID),
        new PassTime("2h"),
        new Delete(BY_ID),
        new Kill(),
        new Disaster(),
        new PassTime("6h"),
        world -> assertThat(DiskSearch.filesWith(world, SECRET)).isEmpty());
  }

  @Test
  void text_that_a_remaining_item_has_keeps_its_series_and_its_incident() {
    SINGLE_SERVER.run(
        new Send(BY_ID, AUDIT, "0s"),
        new OpenIncident(BY_ID),
        new PassTime("1m"),
        world -> {
          world.model.itemsOf(BY_ID).forEach(item -> item.state = Item.State.REMOVABLE);
          var _ = world.client().call("AdminService/DeleteLogRecords", "query: 'batch:%d'", BY_ID);

          assertThat(world.client().get("/api/heliograph/v1/incidents").body()).contains(SECRET);
          assertThat(
                  world
                      .client()
                      .get("/prometheus/api/v1/label/service_error_pattern/values")
                      .body())
              .contains("Deniedaf")
              .contains(SECRET);
        });
  }

  @Test
  void deletion_by_id_erases_the_labels_of_alerts_and_the_functions_in_incidents() {
    SINGLE_SERVER.run(
        new Send(BY_ID, AUDIT, "0s"),
        world -> {
          world
              .client()
              .send(
                  TextFormat.parse(
                      """
                      resource_metrics {scope_metrics {metrics {name: 'ALERTS' gauge {data_points {
                        time_unix_nano: %d as_int: 1 attributes {key: 'user' value {string_value: '%s'}}}}}}}
                      """
                          .formatted(UnixNanos.of(world.now()), SECRET),
                      ExportMetricsServiceRequest.class));
          String rule = "\"rule\": {\"language\": \"promql\", \"labels\": {\"user\": \"%s\"}}";
          String cause =
              "\"rootCause\": {\"suspects\": [{\"details\": [{\"function\": \"5 %s\"}]}]}";
          for (String quote : List.of(rule, cause)) {
            String json = "{\"incident\": {" + quote.formatted(SECRET) + "}}";
            put(world, "kind: 'incident' name: '%d'".formatted(quote.length()), 0, json);
          }
        },
        new Delete(BY_ID),
        world ->
            assertThat(world.client().get("/prometheus/api/v1/label/user/values").body())
                .doesNotContain(SECRET));
  }

  @Test
  void deleted_error_pattern_leaves_the_baselines_of_anomaly_detection() {
    SINGLE_SERVER.run(
        world -> {
          world.servers.stop();
          world.servers.set("detection.enabled", "true");
          world.start();
        },
        new Send(BY_ID, AUDIT, "0s"),
        new PassTime("10m"),
        world -> Waits.until("the pattern's baseline", () -> isInBaselines(world)),
        new Delete(BY_ID),
        new PassTime("2h"),
        world -> Waits.until("the erasure of the baseline", () -> !isInBaselines(world)));
  }

  /** Detection scores on its own thread, and saves its state every five minutes. */
  private static boolean isInBaselines(World world) {
    world.runRounds(1);
    Path file = world.servers.diskOfFront().resolve("detection/default.detector");
    try {
      return Files.exists(file) && Files.readString(file, ISO_8859_1).contains(SECRET);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void deleted_document_has_no_versions_and_leaves_the_files() {
    SINGLE_SERVER.run(
        world -> put(world, SEARCH, 0, "{\"title\": \"" + SECRET + "\"}"),
        new PassTime("1m"),
        world -> put(world, SEARCH, 1, "{\"query\": \"" + SECRET + "\"}"),
        world -> {
          String key = "key {" + SEARCH + "}";
          var _ = world.client().call("DocumentService/DeleteDocument", "%s base_version: 2", key);

          assertThatThrownBy(
                  () -> world.client().call("DocumentService/GetDocument", "%s version: 1", key))
              .hasMessageContaining("NOT_FOUND");
          assertThat(
                  world.client().call("DocumentService/ListDocumentVersions", "%s", key).toString())
              .doesNotContain(SECRET);
          assertThat(DiskSearch.filesWith(world, SECRET)).isNotEmpty();
        },
        new PassTime("10m"),
        world -> assertThat(DiskSearch.filesWith(world, SECRET)).isEmpty());
  }

  private static void put(World world, String key, int base, String json) {
    var _ =
        world
            .client()
            .call(
                "DocumentService/PutDocument",
                "key {%s} base_version: %d json: '%s'",
                key,
                base,
                json);
  }
}
