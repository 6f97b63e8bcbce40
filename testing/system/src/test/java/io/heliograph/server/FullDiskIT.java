package io.heliograph.server;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.heliograph.api.v1.FlushRequest;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.server.config.ConfigException;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server on a real file system that fills up: a small tmpfs. */
class FullDiskIT {

  @TempDir Path disk;

  private final ServedItems items = new ServedItems();
  private final SplittableRandom random = new SplittableRandom(1);
  private @Nullable SmallVolume volume;

  @BeforeEach
  void mount() {
    volume = SmallVolume.mount(disk, 32);
  }

  @AfterEach
  void unmount() {
    if (volume != null) {
      volume.close();
    }
  }

  private HeliographServer start(String dataDirectory, Map<String, String> others) {
    Map<String, String> settings = new HashMap<>(others);
    settings.put("ingest-log.min-free-space", "16MiB");
    settings.put("metrics.span-metrics", "false");
    return RunningServer.start(disk.resolve(dataDirectory), settings);
  }

  private Path fillDisk() throws IOException {
    return requireNonNull(volume).fill();
  }

  private void sendItems(ServerClient client) {
    for (int request = 0; request < NumberedRequests.ROUND; request++) {
      assertThat(items.sendNext(client)).isTrue();
    }
  }

  /** One trace of about 256 KiB that hardly compresses. */
  private ExportTraceServiceRequest bulk() {
    long now = UnixNanos.of(Instant.now());
    ByteString traceId = ByteString.copyFrom(randomBytes(16));
    ScopeSpans.Builder spans = ScopeSpans.newBuilder();
    for (int i = 0; i < 256; i++) {
      spans.addSpans(
          Span.newBuilder()
              .setTraceId(traceId)
              .setSpanId(ByteString.copyFrom(randomBytes(8)))
              .setName(HexFormat.of().formatHex(randomBytes(512)))
              .setStartTimeUnixNano(now)
              .setEndTimeUnixNano(now));
    }
    return ExportTraceServiceRequest.newBuilder()
        .addResourceSpans(ResourceSpans.newBuilder().addScopeSpans(spans))
        .build();
  }

  private byte[] randomBytes(int count) {
    byte[] bytes = new byte[count];
    random.nextBytes(bytes);
    return bytes;
  }

  private void assertFullButAnswering(ServerClient client) throws Exception {
    assertThatThrownBy(() -> client.send(bulk()))
        .isInstanceOf(StatusRuntimeException.class)
        .hasMessageContaining("disk is full");
    items.check(client);
    assertThat(client.get("/readyz").body()).contains("disk is full");
    assertThat(client.get("/readyz/queries").statusCode()).isEqualTo(200);
  }

  private static void awaitReady(ServerClient client) {
    await().atMost(Duration.ofMinutes(1)).until(() -> client.get("/readyz").statusCode() == 200);
  }

  @Test
  void withoutAFreeByte_theServerResponds_stops_starts_andRecovers() throws Exception {
    try (HeliographServer server = start("data", Map.of());
        ServerClient client = ServerClient.of(server)) {
      sendItems(client);
      await().until(() -> Files.exists(disk.resolve("data/reserve")));
      var _ = fillDisk();
      await().until(() -> !Files.exists(disk.resolve("data/reserve")));
      var _ = fillDisk();
      assertFullButAnswering(client);
    }
    var _ = fillDisk();
    assertThatThrownBy(() -> start("new", Map.of()))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("no space left on device");

    try (HeliographServer server = start("data", Map.of());
        ServerClient client = ServerClient.of(server)) {
      assertFullButAnswering(client);
      assertThat(client.get("/metrics").body())
          .containsPattern("heliograph_disk_free_bytes\\S* 0\\n")
          .containsPattern("heliograph_disk_min_free_bytes\\S* 16777216\\n")
          .contains(
              "heliograph_store_size_bytes{",
              "heliograph_store_max_size_bytes{",
              "heliograph_clock_offset_seconds");

      try (var others = Files.newDirectoryStream(disk, "other*")) {
        for (Path other : others) {
          Files.delete(other);
        }
      }

      awaitReady(client);
      sendItems(client);
      var _ = client.admin().flush(FlushRequest.getDefaultInstance());
      items.check(client);
    }
  }

  @Test
  void loweredLimit_freesTheDisk_andKeepsTheNewestSpans() throws Exception {
    ExportTraceServiceRequest newest = bulk();
    try (HeliographServer server = start("data", Map.of());
        ServerClient client = ServerClient.of(server);
        ServerClient flooding = ServerClient.of(server, "flood")) {
      sendItems(client);
      for (int request = 0; request < 32; request++) {
        newest = bulk();
        var _ = flooding.send(newest);
        var _ = client.admin().flush(FlushRequest.getDefaultInstance());
      }
    }
    // The log's segments are deleted at the start, so only retention can free this space.
    long bytes = Files.getFileStore(disk).getUsableSpace();
    Files.write(disk.resolve("other"), new byte[(int) (bytes - (14 << 20))]);

    try (HeliographServer server = start("data", Map.of("traces.tenant-max-size", "flood=2MiB"));
        ServerClient client = ServerClient.of(server);
        ServerClient flooding = ServerClient.of(server, "flood")) {
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> flooding.status().getStores(0).getSizeBytes() <= 2 << 20);
      awaitReady(client);
      sendItems(client);
      items.check(client);
      assertThat(
              flooding.trace(newest.getResourceSpans(0).getScopeSpans(0).getSpans(0).getTraceId()))
          .isNotEmpty();
    }
  }
}
