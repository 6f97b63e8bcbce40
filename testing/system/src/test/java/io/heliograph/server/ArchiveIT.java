package io.heliograph.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.heliograph.api.v1.GetWatermarkRequest;
import io.heliograph.archive.log.RunMarks.Ending;
import io.heliograph.server.archive.Restoration;
import io.heliograph.server.config.ConfigException;
import io.heliograph.server.config.Settings;
import io.heliograph.server.storage.Closeables;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A single server with an object store. */
@Timeout(300)
class ArchiveIT {

  private static final String API = "/api/heliograph/v1/";

  private static final String GAP = "no longer in the ingest log";

  private final ServedItems items = new ServedItems();
  private final Map<String, String> keys = new HashMap<>();

  @TempDir Path directory;

  @BeforeEach
  void chooseStore() {
    keys.put("object-store.url", directory.resolve("bucket").toString());
  }

  private Settings settings(String name) {
    return RunningServer.settings(directory.resolve(name), keys);
  }

  private HeliographServer start(String name) {
    return HeliographServer.start(settings(name));
  }

  private List<String> verify(String name) throws IOException {
    List<String> lines = new ArrayList<>();
    var _ = Verify.verify(Optional.of(directory.resolve(name)), settings(name), lines::add);
    return lines;
  }

  private List<Path> objects(String below) throws IOException {
    try (Stream<Path> files = Files.walk(directory.resolve("bucket/000001").resolve(below))) {
      return files.filter(file -> file.toString().endsWith(".data")).toList();
    }
  }

  /** With versitygw on the PATH over S3, else in a directory. */
  @Test
  void history_leaves_the_disk_is_read_from_the_store_and_comes_back_with_a_restore()
      throws Exception {
    try (Closeables open = new Closeables()) {
      keys.putAll(Buckets.open(directory, open));
      keys.putAll(PastRequests.EVICTING);
      PastRequests.write(directory.resolve("first"), items);
      try (HeliographServer server = start("first");
          ServerClient client = ServerClient.of(server)) {
        PastRequests.awaitEvicted(client);
        ClusterFixture.send(items, client, 12);
        items.check(client);
        assertThat(client.status().getArchive().getTroublesList()).isEmpty();
        assertThat(client.status().getArchive().getMonth().getWriteCount()).isPositive();
        assertThat(client.get("/metrics").body()).contains("heliograph_archive_troubles");
      }
      assertThat(verify("first")).hasSize(2).allMatch(line -> line.endsWith("corrupt: 0"));

      assertThat(Restoration.run(settings("second"), Optional.empty()).ending())
          .isEqualTo(Ending.CLEAN);
      keys.put("object-store.take-over", "true");

      try (HeliographServer server = start("second");
          ServerClient client = ServerClient.of(server)) {
        ClusterFixture.send(items, client, 6);
        items.check(client);
        for (String path :
            List.of("logs?limit=1", "traces?limit=1", "metrics", "secrets", "status")) {
          assertThat(client.get(API + path).body()).as(path).doesNotContain(GAP);
        }
      }
      assertThatThrownBy(() -> start("other")).hasMessageContaining("heliograph restore");
      try (HeliographServer former = start("first");
          ServerClient client = ServerClient.of(former)) {
        await()
            .atMost(ClusterFixture.TIMEOUT)
            .untilAsserted(() ->
                assertThat(client.status().getArchive().getTroublesList())
                    .anyMatch(line -> line.contains("different ingest log")));
      }
    }
  }

  @Test
  void deletion_reaches_evicted_data_and_missing_data_is_reported() throws Exception {
    keys.putAll(PastRequests.EVICTING);
    keys.put("object-store.restore-window", "1s");
    keys.put("object-store.grace-period", "4s");
    PastRequests.write(directory.resolve("data"), items);
    try (HeliographServer server = start("data");
        ServerClient client = ServerClient.of(server)) {
      PastRequests.awaitEvicted(client);
      List<Path> before = objects("units/logs");

      assertThat(
              client
                  .postQuery(
                      API + "AdminService/DeleteLogRecords", "{\"query\": \"\\\"item 7\\\"\"}")
                  .body())
          .contains("\"1\"");

      await()
          .atMost(ClusterFixture.TIMEOUT)
          .until(() -> before.stream().filter(Files::notExists).count() == 1);
      PastRequests.awaitEvicted(client);
      assertThat(client.get(API + "logs?limit=100").body())
          .contains("item 6", "item 8")
          .doesNotContain("\"item 7\"");
    }
    for (Path object : objects("units")) {
      Files.delete(object);
    }

    assertThat(verify("data")).anyMatch(line -> line.contains("is referenced by"));
    try (HeliographServer server = start("data");
        ServerClient client = ServerClient.of(server)) {
      for (String path :
          List.of(
              "logs?limit=100",
              "traces?limit=100",
              "../../../prometheus/api/v1/query?query=queue_depth%5B30d%5D")) {
        assertThat(client.get(URI.create(API).resolve(path).toString()).body())
            .as(path)
            .contains("can't be read");
      }
    }
  }

  @Test
  void point_in_time_recovery_has_all_earlier_data_and_a_read_only_copy_changes_nothing()
      throws Exception {
    Instant time;
    long lastOffset;
    try (HeliographServer server = start("first");
        ServerClient client = ServerClient.of(server)) {
      await()
          .atMost(ClusterFixture.TIMEOUT)
          .until(() -> client.status().getArchive().getSnapshotUnixNano() > 0);
      ClusterFixture.send(items, client, 12);
      time = Instant.now();
      await().until(() -> Instant.now().isAfter(time.plusMillis(2)));
      client.send(new NumberedRequests(InstantSource.system()).logs(1_000));
      client.postQuery(API + "AdminService/DeleteLogRecords", "{\"query\": \"item\"}");
      lastOffset =
          client
              .admin()
              .getWatermark(GetWatermarkRequest.getDefaultInstance())
              .getAcknowledged(0)
              .getOffset();
    }
    assertThatThrownBy(() -> Restoration.run(settings("copy"), Optional.of(Instant.EPOCH)))
        .hasMessageContaining("no valid snapshot from before 1970");
    assertThatThrownBy(() -> Restoration.run(settings("first"), Optional.empty()))
        .hasMessageContaining("is not empty");

    Restoration.Outcome outcome = Restoration.run(settings("copy"), Optional.of(time));

    assertThat(outcome.last()).isBeforeOrEqualTo(time);
    assertThat(outcome.ending()).isEqualTo(Ending.OPEN);
    assertThat(outcome.nextOffset()).isGreaterThanOrEqualTo(lastOffset);
    keys.put("object-store.read-only", "true");
    try (HeliographServer server = start("copy");
        ServerClient client = ServerClient.of(server)) {
      items.check(client);
    }
    assertThat(directory.resolve("bucket/timelines").toFile().list()).hasSize(1);
  }

  @Test
  void disk_failure_under_load_loses_only_unshipped_data_and_reports_it() throws Exception {
    keys.put("detection.enabled", "false");
    QuickJava java = QuickJava.open(directory.resolve("java"));
    try (ServerProcess process =
            new ServerProcess(java, directory.resolve("lost"), directory, keys);
        ServerClient client = process.client()) {
      process.start();
      process.awaitReady();
      await()
          .atMost(ClusterFixture.TIMEOUT)
          .until(() -> client.status().getArchive().getSnapshotUnixNano() > 0);
      ClusterFixture.send(items, client, 60);
      long sent = ServerIT.nowUnixNanos();
      await()
          .pollInterval(Duration.ofMillis(10))
          .atMost(ClusterFixture.TIMEOUT)
          .until(() ->
              items.sendNextAtRisk(client)
                  && client.status().getArchive().getLog().getOldestWaitingUnixNano() > sent);
      process.kill();
    }

    Restoration.Outcome outcome = Restoration.run(settings("new"), Optional.empty());

    long restored = ServerIT.nowUnixNanos();
    assertThat(outcome.lines()).anyMatch(line -> line.contains("received after " + outcome.last()));
    try (HeliographServer server = start("new");
        ServerClient client = ServerClient.of(server)) {
      items.check(client);
      assertThat(client.get(API + "logs?limit=1").body()).contains(GAP);
      assertThat(client.get(API + "secrets").body()).contains(GAP);
      assertThat(client.get(API + "logs?start=" + restored).body())
          .contains("statistics")
          .doesNotContain(GAP);
    }
  }

  @Test
  void invalid_settings_are_named() {
    Map.of(
            "object-store.url", "gs://bucket",
            "object-store.access-key-id", "alone",
            "object-store.endpoint", "https://user:hunter2@example.com",
            "object-store.grace-period", "10ms")
        .forEach((key, value) -> {
          Map<String, String> wrong = new HashMap<>(keys);
          wrong.put(key, value);
          assertThatThrownBy(() -> RunningServer.start(directory.resolve(key), wrong))
              .isInstanceOf(ConfigException.class)
              .hasMessageContainingAll("object-store", "expected")
              .hasMessageNotContaining("hunter2");
        });
  }
}
