package io.heliograph.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.consumer.ThinningPart;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.Signal;
import io.heliograph.ingestlog.TimeFrames;
import io.heliograph.ingestlog.file.FileIngestLog;
import io.heliograph.ingestlog.file.FileIngestLogConfig;
import io.heliograph.server.archive.Restoration;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.thinning.Selection;
import io.heliograph.storage.thinning.Thinning;
import io.heliograph.storage.thinning.TraceSet;
import io.heliograph.testkit.otlp.OrderSystem;
import io.heliograph.testkit.otlp.OtlpValues;
import io.opentelemetry.proto.logs.v1.LogsData;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Thinning of evicted partitions on a server with an object store, and a restore afterwards. */
@Timeout(300)
class ThinnedArchiveIT {

  private static final int TRACES = 3_000;
  private static final String WARNING = "retention rules have removed some";

  private final Instant sent =
      Instant.now().minus(Duration.ofDays(8)).truncatedTo(ChronoUnit.HOURS);
  private final Map<String, String> keys = new HashMap<>(PastRequests.EVICTING);

  @TempDir Path directory;

  @Test
  void bucket_shrinks_and_every_api_says_so_also_after_a_restore() throws Exception {
    keys.put("object-store.url", directory.resolve("bucket").toString());
    keys.put("object-store.restore-window", "1s");
    keys.put("object-store.grace-period", "2s");
    append(
        List.of(
            frame(Signal.TRACES, spans()),
            frame(Signal.LOGS, records()),
            TimeFrames.frame(sent.plus(Duration.ofDays(1)))));
    try (HeliographServer server = start("first");
        ServerClient client = ServerClient.of(server)) {
      awaitEvicted(client);
    }
    long before = unitBytes();

    Thinning decision =
        new Thinning(
            0,
            2,
            Duration.ofDays(7),
            TimeRange.ALL,
            Selection.ALL,
            new Selection(TraceSet.EMPTY, 0.01, List.of()));
    for (Signal signal : List.of(Signal.TRACES, Signal.LOGS)) {
      append(ThinningPart.frames(signal, "default", decision, ServerIT.nowUnixNanos()));
    }
    try (HeliographServer server = start("first");
        ServerClient client = ServerClient.of(server)) {
      await()
          .atMost(ClusterFixture.TIMEOUT)
          .ignoreExceptions()
          .until(() -> unitBytes() < before / 5);
      awaitEvicted(client);
      check(client);
    }

    var _ =
        Restoration.run(
            RunningServer.settings(directory.resolve("second"), keys), Optional.empty());
    try (HeliographServer server = start("second");
        ServerClient client = ServerClient.of(server)) {
      check(client);
    }
  }

  private HeliographServer start(String name) {
    return RunningServer.start(directory.resolve(name), keys);
  }

  private static void awaitEvicted(ServerClient client) {
    await()
        .atMost(ClusterFixture.TIMEOUT)
        .until(() ->
            client.status().getArchive().getSignalsList().stream()
                    .filter(signal -> signal.getEvictedCount() > 0)
                    .count()
                >= 2);
  }

  private long unitBytes() throws IOException {
    try (Stream<Path> files = Files.walk(directory.resolve("bucket/000001/units"))) {
      return files
          .filter(file -> file.toString().matches(".*/units/(traces|logs)/.*\\.data"))
          .mapToLong(file -> file.toFile().length())
          .sum();
    }
  }

  private void check(ServerClient client) throws Exception {
    long from = sent.getEpochSecond();
    String seconds = "start=%d&end=%d".formatted(from, from + 3_600);
    String range = "start=%d&end=%d".formatted(time(0), time(3_600));
    assertThat(client.get("/api/heliograph/v1/services?" + range).body())
        .contains("\"" + TRACES + "\"")
        .doesNotContain(WARNING);
    assertThat(client.get("/api/heliograph/v1/logs/patterns?buckets=1&" + range).body())
        .contains("\"" + TRACES + "\"")
        .doesNotContain(WARNING);
    for (String path :
        List.of(
            "/api/heliograph/v1/traces?" + range,
            "/api/heliograph/v1/logs?" + range,
            "/tempo/api/search?q=%7B%7D&" + seconds,
            "/tempo/api/search?q=%7Bname%3D%22absent%22%7D&" + seconds,
            "/tempo/api/metrics/query_range?q=%7B%7D%7Crate()&step=600s&" + seconds,
            "/loki/loki/api/v1/query_range?query=%7Bservice_name%3D%22orders%22%7D&" + range,
            "/jaeger/api/traces?service=orders&start=%d000000&end=%d000000"
                .formatted(from, from + 3_600))) {
      HttpResponse<String> response = client.get(path);
      assertThat(response.statusCode()).as(path + response.body()).isEqualTo(200);
      assertThat(response.headers().map() + response.body()).as(path).contains(WARNING);
    }
    String counts =
        "/loki/loki/api/v1/query_range?step=600&query=count_over_time(%7Bservice_name%3D%22orders%22%7D%5B10m%5D)&";
    assertThat(client.get(counts + range).body()).containsOnlyOnce(WARNING);
  }

  private void append(List<IngestFrame> frames) {
    try (IngestLog log =
        FileIngestLog.open(
            FileIngestLogConfig.DEFAULT,
            directory.resolve("first/ingest-log"),
            0,
            new SecureRandom(),
            System::nanoTime)) {
      frames.forEach(frame ->
          assertThat(log.append(frame).join()).isNotInstanceOf(AppendResult.Rejected.class));
    }
  }

  private IngestFrame frame(Signal signal, Message request) {
    byte[] payload = request.toByteArray();
    return new IngestFrame(
        signal,
        "default",
        UnixNanos.of(sent),
        IngestFrame.OTLP_PROTOBUF,
        payload,
        0,
        payload.length);
  }

  private long time(int trace) {
    return UnixNanos.of(sent.plusSeconds(trace));
  }

  private static ByteString traceId(int trace) {
    return ByteString.copyFrom(Hashing.murmur3_128().hashInt(trace).asBytes());
  }

  private TracesData spans() {
    TracesData.Builder request = TracesData.newBuilder();
    var scope =
        request
            .addResourceSpansBuilder()
            .setResource(OrderSystem.resource("orders"))
            .addScopeSpansBuilder();
    for (int trace = 0; trace < TRACES; trace++) {
      scope
          .addSpansBuilder()
          .setTraceId(traceId(trace))
          .setSpanId(traceId(-1 - trace).substring(8))
          .setName("place order")
          .setStartTimeUnixNano(time(trace))
          .setEndTimeUnixNano(time(trace) + 1_000);
    }
    return request.build();
  }

  private LogsData records() {
    LogsData.Builder request = LogsData.newBuilder();
    var scope =
        request
            .addResourceLogsBuilder()
            .setResource(OrderSystem.resource("orders"))
            .addScopeLogsBuilder();
    for (int trace = 0; trace < TRACES; trace++) {
      scope
          .addLogRecordsBuilder()
          .setTimeUnixNano(time(trace))
          .setTraceId(traceId(trace))
          .setBody(OtlpValues.text("placed order " + trace));
    }
    return request.build();
  }
}
