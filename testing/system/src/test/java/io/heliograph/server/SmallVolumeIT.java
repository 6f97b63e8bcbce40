package io.heliograph.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.primitives.Longs;
import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.heliograph.api.v1.FlushRequest;
import io.heliograph.api.v1.ServerProblem;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.testkit.otlp.OrderSystem;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.metrics.v1.Gauge;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.trace.v1.Span;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server with default limits on a volume of 64 MiB. */
class SmallVolumeIT {
  private static final int VOLUME_MEBIBYTES = 64;
  private static final String ALERT = "HeliographRetentionCutShort";
  private static final String MARK = "because of a size limit";

  @TempDir Path disk;
  private final ServedItems history = new ServedItems();
  private final SplittableRandom random = new SplittableRandom(1);
  private final long start = UnixNanos.of(Instant.now().minus(Duration.ofMinutes(30)));

  /** The time of the last item of the flood. */
  private long time = start;

  private int records;

  private HeliographServer start(Map<String, String> others) {
    Map<String, String> settings = new HashMap<>(others);
    settings.put("metrics.span-metrics", "false");
    return RunningServer.start(disk.resolve("data"), settings);
  }

  private byte[] randomBytes(int count) {
    byte[] bytes = new byte[count];
    random.nextBytes(bytes);
    return bytes;
  }

  private KeyValue dump() {
    String text = Base64.getEncoder().encodeToString(randomBytes(16 << 10));
    return KeyValue.newBuilder()
        .setKey("dump")
        .setValue(AnyValue.newBuilder().setBytesValue(ByteString.copyFromUtf8(text)))
        .build();
  }

  /** Each of these requests takes about 1 MiB in a store. */
  private void sendLogs(ServerClient client) {
    var request = ExportLogsServiceRequest.newBuilder();
    var scope =
        request
            .addResourceLogsBuilder()
            .setResource(OrderSystem.resource("flood"))
            .addScopeLogsBuilder();
    for (int i = 0; i < 64; i++, records++) {
      scope.addLogRecords(LogRecord.newBuilder().setTimeUnixNano(++time).addAttributes(dump()));
    }
    retry(() -> client.send(request.build()));
  }

  private void sendSpans(ServerClient client) {
    var request = ExportTraceServiceRequest.newBuilder();
    var scope = request.addResourceSpansBuilder().addScopeSpansBuilder();
    for (int i = 0; i < 64; i++) {
      scope.addSpans(
          Span.newBuilder()
              .setTraceId(ByteString.copyFrom(randomBytes(16)))
              .setSpanId(ByteString.copyFrom(randomBytes(8)))
              .setStartTimeUnixNano(++time)
              .setEndTimeUnixNano(time)
              .addAttributes(dump()));
    }
    retry(() -> client.send(request.build()));
  }

  private void sendPoints(ServerClient client) {
    Gauge.Builder gauge = Gauge.newBuilder();
    for (int i = 0; i < 100_000; i++) {
      time += random.nextInt(1, 1 << 16);
      gauge.addDataPoints(
          NumberDataPoint.newBuilder().setTimeUnixNano(time).setAsInt(random.nextLong()));
    }
    var request = ExportMetricsServiceRequest.newBuilder();
    var scope = request.addResourceMetricsBuilder().addScopeMetricsBuilder();
    scope.addMetricsBuilder().setName("flood").setGauge(gauge);
    retry(() -> client.send(request.build()));
  }

  /** Waits out backpressure, as an exporter does. */
  private static void retry(Runnable export) {
    await()
        .pollDelay(Duration.ZERO)
        .atMost(Duration.ofMinutes(1))
        .ignoreException(StatusRuntimeException.class)
        .untilAsserted(export::run);
  }

  private static void repeat(int times, Runnable action) {
    for (int i = 0; i < times; i++) {
      action.run();
    }
  }

  private static List<String> alerts(ServerClient client) {
    return client.status().getProblemsList().stream().map(ServerProblem::getAlert).toList();
  }

  private static String call(ServerClient client, String method, String json) throws Exception {
    var response = client.postQuery("/api/heliograph/v1/" + method, json.replace('\'', '"'));
    assertThat(response.statusCode()).as("%s: %s", method, response.body()).isEqualTo(200);
    return response.body();
  }

  private static String range(long from) {
    return "'range': {'startUnixNano': '%d', 'endUnixNano': '%d'}"
        .formatted(from, UnixNanos.of(Instant.now()));
  }

  private static String count(ServerClient client, String window) throws Exception {
    return client
        .get(
            "/loki/loki/api/v1/query?query=sum(count_over_time(%7Bservice_name=%22flood%22%7D%5B"
                + window
                + "%5D))")
        .body();
  }

  private void assertAllRecords(ServerClient client) throws Exception {
    assertThat(count(client, "1h")).contains("\"" + records + "\"").doesNotContain(MARK);
    assertThat(alerts(client)).doesNotContain(ALERT);
  }

  @Test
  void flood_dropsOnlyItsOwnOldestData_andThatRangeIsMarked_alsoAfterARestart() throws Exception {
    try (SmallVolume _ = SmallVolume.mount(disk, VOLUME_MEBIBYTES)) {
      try (HeliographServer server = start(Map.of());
          ServerClient small = ServerClient.of(server);
          ServerClient flooding = ServerClient.of(server, "flood")) {
        ClusterFixture.send(history, small, NumberedRequests.ROUND);
        repeat(
            VOLUME_MEBIBYTES * 3 / 4,
            () -> {
              sendLogs(flooding);
              sendSpans(flooding);
            });
      }
      try (HeliographServer server = start(Map.of());
          ServerClient small = ServerClient.of(server);
          ServerClient flooding = ServerClient.of(server, "flood")) {
        history.check(small);
        assertThat(count(small, "1h")).doesNotContain(MARK);
        assertThat(alerts(small)).contains(ALERT);
        assertThat(count(flooding, "1h")).contains(MARK);
        assertThat(count(flooding, "1m")).doesNotContain(MARK);
        assertThat(
                call(flooding, "LogService/GetLogHistogram", "{%s}".formatted(range(time - 127))))
            .contains("\"total\":\"64\"");
        for (String method :
            List.of(
                "LogService/SearchLogs",
                "LogService/GetLogHistogram",
                "LogService/GetLogPatterns",
                "TraceService/SearchTraces",
                "TraceService/ListServices",
                "TraceService/GetServiceGraph",
                "ErrorService/ListErrorGroups",
                "DependencyService/ListDependencies",
                "HostService/ListHosts")) {
          assertThat(call(flooding, method, "{%s}".formatted(range(start))))
              .as(method)
              .contains(MARK);
          assertThat(call(flooding, method, "{%s}".formatted(range(time - 127))))
              .as(method)
              .doesNotContain(MARK);
        }
      }
    }
  }

  /** These spans compress well, but their digests alone would take 65 MB in two stores. */
  @Test
  void digestsOfSmallSpans_stayWithinTheVolume() throws Exception {
    try (SmallVolume _ = SmallVolume.mount(disk, VOLUME_MEBIBYTES);
        HeliographServer server = RunningServer.start(disk.resolve("data"), Map.of());
        ServerClient client = ServerClient.of(server)) {
      repeat(300, () -> sendSmallSpans(client));

      // Indexing has the lowest priority, so a busy machine needs several strong reads.
      await()
          .atMost(Duration.ofMinutes(2))
          .untilAsserted(() ->
              assertThat(
                      call(client, "TraceService/ListServices", "{%s}".formatted(range(time - 9))))
                  .contains("\"spanCount\":\"10\""));
    }
  }

  private void sendSmallSpans(ServerClient client) {
    var request = ExportTraceServiceRequest.newBuilder();
    var scope = request.addResourceSpansBuilder().addScopeSpansBuilder();
    ByteString traceId = ByteString.copyFrom(randomBytes(16));
    for (int i = 0; i < 10_000; i++) {
      scope
          .addSpansBuilder()
          .setTraceId(traceId)
          .setSpanId(ByteString.copyFrom(Longs.toByteArray(++time)))
          .setStartTimeUnixNano(time)
          .setEndTimeUnixNano(time);
    }
    retry(() -> client.send(request.build()));
  }

  @Test
  void floodOfPoints_isAccepted_althoughTheirWindowIsOpen() throws Exception {
    try (SmallVolume _ = SmallVolume.mount(disk, VOLUME_MEBIBYTES);
        HeliographServer server = start(Map.of());
        ServerClient client = ServerClient.of(server)) {
      repeat(VOLUME_MEBIBYTES * 5 / 4, () -> sendPoints(client));

      String query = "/prometheus/api/v1/query?query=count_over_time(other%5B";
      assertThat(client.get(query + "1h%5D)").body()).contains(MARK);
      assertThat(client.get(query + "1m%5D)").body()).doesNotContain(MARK);
      assertThat(call(client, "MetricService/ListMetrics", "{%s}".formatted(range(start))))
          .contains("flood", MARK);
    }
  }

  @Test
  void otherFiles_dropNothing_atTheFirstStartOrLater() throws Exception {
    try (SmallVolume volume = SmallVolume.mount(disk, VOLUME_MEBIBYTES)) {
      try (HeliographServer server = start(Map.of());
          ServerClient client = ServerClient.of(server)) {
        repeat(12, () -> sendLogs(client));
      }
      // An earlier release has recorded no limit for the volume.
      Files.delete(disk.resolve("data/limits"));
      long freeBytes = Files.getFileStore(disk).getUsableSpace();
      Files.write(disk.resolve("kept"), new byte[(int) (freeBytes - (21 << 20))]);

      try (HeliographServer server = start(Map.of());
          ServerClient client = ServerClient.of(server)) {
        await().until(() -> Files.exists(disk.resolve("data/reserve")));
        Path other = volume.fill();
        await().until(() -> alerts(client).contains("HeliographLimitLowered"));
        Files.delete(other);
        await().until(() -> alerts(client).isEmpty());
        var _ = client.admin().flush(FlushRequest.getDefaultInstance());
        assertAllRecords(client);

        repeat(24, () -> sendLogs(client));
        assertThat(alerts(client)).contains(ALERT);
      }
    }
  }

  @Test
  void withAnObjectStore_dataIsEvicted_andNothingIsLost(@TempDir Path bucket) throws Exception {
    Map<String, String> settings =
        Map.of("object-store.url", bucket.toString(), "object-store.snapshot-interval", "8s");
    try (SmallVolume _ = SmallVolume.mount(disk, VOLUME_MEBIBYTES);
        HeliographServer server = start(settings);
        ServerClient client = ServerClient.of(server)) {
      repeat(VOLUME_MEBIBYTES * 5 / 4, () -> sendLogs(client));

      assertAllRecords(client);
    }
  }
}
