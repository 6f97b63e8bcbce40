package io.heliograph.server;

import static io.heliograph.server.Transfers.BASE_UNIX_NANOS;
import static io.heliograph.server.Transfers.flush;
import static io.heliograph.server.Transfers.record;
import static io.heliograph.server.Transfers.run;
import static io.heliograph.server.Transfers.send;
import static io.heliograph.server.Transfers.span;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.luben.zstd.Zstd;
import com.google.common.primitives.Ints;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.heliograph.api.v1.ListServicesRequest;
import io.heliograph.api.v1.SearchLogsRequest;
import io.heliograph.cli.Invocation;
import io.heliograph.client.HeliographClient;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceResponse;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.logs.v1.LogsData;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * {@code heliograph import} with failures between it and the server. The server stores every retry,
 * as it does once its digests have expired. Each test imports into its own tenant.
 */
class ImportIT {

  /** The fate of one write request. */
  private enum Fault {
    NONE,
    RATE_LIMITED,
    NOT_STORED,
    RESPONSE_LOST,
    STORED_THEN_STOPPED,
    ONE_SPAN_STORED,
    ACKNOWLEDGED_BUT_DROPPED,
    PARTIAL_SUCCESS
  }

  private static final Queue<Fault> FAULTS = new ConcurrentLinkedQueue<>();

  private static HeliographServer server;
  private static HttpServer proxy;
  private static Path logs;
  private static Path traces;

  @TempDir Path directory;

  @BeforeAll
  static void start(@TempDir Path root) throws IOException {
    proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    proxy.createContext("/", ImportIT::handle);
    proxy.start();
    server =
        RunningServer.start(
            root.resolve("data"),
            Map.of(
                "otlp.deduplicate", "false",
                "detection.enabled", "false",
                "metrics.tenant-retention", "short=1d"));
    try (ServerClient client = ServerClient.of(server)) {
      for (int page = 0; page < 3; page++) {
        send(client, span(page + 1, 1, "a", 10L * page), span(page + 1, 2, "b", 10L * page + 1));
        send(client, record("same", 10L * page), record("same", 10L * page));
        flush(client);
      }
    }
    logs = root.resolve("logs");
    traces = root.resolve("traces");
    run(server, "default", "export", "logs", logs, "--file-items=1").succeeds();
    run(server, "default", "export", "traces", traces, "--file-items=1", "--format=protobuf")
        .succeeds();
  }

  @AfterAll
  static void stop() {
    proxy.stop(0);
    server.close();
  }

  /** Imports through the proxy, which applies the faults to the first requests. */
  private Invocation importWith(Path export, String tenant, Fault... faults) {
    FAULTS.addAll(List.of(faults));
    Invocation result =
        Transfers.run(
            (_, options, _) -> HeliographClient.connect("127.0.0.1:" + server.queryPort(), options),
            proxy.getAddress().getPort(),
            tenant,
            "import",
            export,
            "--state=" + directory.resolve("state.json"));
    assertThat(FAULTS).as("faults without a request: %s", result).isEmpty();
    return result;
  }

  private static void handle(HttpExchange exchange) throws IOException {
    String tenant = exchange.getRequestHeaders().getFirst("x-scope-orgid");
    try (exchange;
        ServerClient client = ServerClient.of(server, tenant)) {
      handle(exchange, FAULTS.isEmpty() ? Fault.NONE : FAULTS.remove(), client);
    }
  }

  private static void handle(HttpExchange exchange, Fault fault, ServerClient client)
      throws IOException {
    byte[] body = exchange.getRequestBody().readAllBytes();
    switch (fault) {
      case NONE, RESPONSE_LOST, STORED_THEN_STOPPED -> store(exchange, body, client);
      case ONE_SPAN_STORED -> {
        var part = ExportTraceServiceRequest.parseFrom(body).toBuilder();
        part.getResourceSpansBuilder(0).getScopeSpansBuilder(0).removeSpans(0);
        store(exchange, part.build().toByteArray(), client);
      }
      default -> {}
    }
    exchange.getResponseHeaders().add("retry-after", "0");
    switch (fault) {
      case NONE, ACKNOWLEDGED_BUT_DROPPED -> exchange.sendResponseHeaders(200, -1);
      case RATE_LIMITED -> exchange.sendResponseHeaders(429, -1);
      case NOT_STORED, ONE_SPAN_STORED -> exchange.sendResponseHeaders(503, -1);
      case STORED_THEN_STOPPED -> exchange.sendResponseHeaders(404, -1);
      case RESPONSE_LOST -> {}
      case PARTIAL_SUCCESS -> {
        var response = ExportLogsServiceResponse.newBuilder();
        response.getPartialSuccessBuilder().setRejectedLogRecords(2).setErrorMessage("too large");
        exchange.getResponseHeaders().add("content-type", "application/x-protobuf");
        exchange.sendResponseHeaders(200, 0);
        response.build().writeTo(exchange.getResponseBody());
      }
    }
  }

  private static void store(HttpExchange exchange, byte[] body, ServerClient client)
      throws IOException {
    if (exchange.getRequestURI().getPath().equals("/v1/logs")) {
      client.send(ExportLogsServiceRequest.parseFrom(body));
    } else {
      var _ = client.send(ExportTraceServiceRequest.parseFrom(body));
    }
  }

  private static int storedRecords(String tenant) {
    try (ServerClient client = ServerClient.of(server, tenant)) {
      return client.searchLogs(SearchLogsRequest.getDefaultInstance()).size();
    }
  }

  @Test
  void retries_store_each_record_once() {
    Invocation result =
        importWith(logs, "retried", Fault.RATE_LIMITED, Fault.RESPONSE_LOST, Fault.NOT_STORED);

    assertThat(result.succeeds().err()).contains("backpressure", "retrying");
    assertThat(storedRecords("retried")).isEqualTo(6);
  }

  @Test
  void resumed_import_skips_the_request_that_was_stored() {
    importWith(logs, "resumed", Fault.NONE, Fault.STORED_THEN_STOPPED).failsWith("HTTP 404");
    assertThat(storedRecords("resumed")).isEqualTo(4);

    assertThat(importWith(logs, "resumed").succeeds().err())
        .contains("resuming after 2 log records");
    importWith(logs, "resumed").succeeds();
    assertThat(storedRecords("resumed")).isEqualTo(6);
    importWith(traces, "resumed").failsWith("belongs to the import of logs");
  }

  @Test
  void partly_stored_request_of_spans_is_completed() {
    importWith(traces, "partly", Fault.NONE, Fault.ONE_SPAN_STORED).succeeds();

    try (ServerClient client = ServerClient.of(server, "partly")) {
      var services = client.traces().listServices(ListServicesRequest.getDefaultInstance());
      assertThat(services.getServices(0).getSpanCount()).isEqualTo(6);
    }
  }

  @Test
  void rejected_and_dropped_items_fail_the_import() {
    Invocation result =
        importWith(logs, "lossy", Fault.PARTIAL_SUCCESS, Fault.ACKNOWLEDGED_BUT_DROPPED);

    result.failsWith("rejected 2 log records", "too large", "fewer items than the source");
    assertThat(result.out()).containsPattern("log records +6 +2 +-4");
  }

  @Test
  void points_older_than_the_retention_fail_the_import() {
    var request = ExportMetricsServiceRequest.newBuilder();
    var metric = request.addResourceMetricsBuilder().addScopeMetricsBuilder().addMetricsBuilder();
    for (int days : List.of(0, 3)) {
      long time = BASE_UNIX_NANOS - Duration.ofDays(days).toNanos();
      metric
          .setName("depth")
          .getGaugeBuilder()
          .addDataPointsBuilder()
          .setTimeUnixNano(time)
          .setAsInt(1);
    }
    try (ServerClient client = ServerClient.of(server, "long")) {
      client.send(request.build());
    }
    run(server, "long", "export", "metrics", directory).succeeds();

    assertThat(run(server, "short", "import", directory, "-o", "json").failsWith("retention").out())
        .contains("\"source\":2,\"target\":1");
  }

  @Test
  void target_with_data_in_the_range_needs_append() {
    try (ServerClient client = ServerClient.of(server, "occupied")) {
      send(client, record("other", 5));
    }

    run(server, "occupied", "import", logs).failsWith("already has 1 log record", "--append");
    run(server, "occupied", "import", logs, "--append").succeeds();
    assertThat(storedRecords("occupied")).isEqualTo(7);
  }

  @Test
  void skipping_existing_records_keeps_the_number_of_equal_ones() {
    try (ServerClient client = ServerClient.of(server, "holes")) {
      send(client, record("same", 0), record("other", 10), record("same", 20), record("same", 20));
    }

    assertThat(run(server, "holes", "import", logs, "--skip-existing").succeeds().err())
        .contains("skipped 3 log records");
    assertThat(storedRecords("holes")).isEqualTo(7);
  }

  @Test
  void corrupt_export_is_rejected_before_anything_is_sent() throws IOException {
    run(server, "corrupt", "import", directory).failsWith("is not an export");
    run(server, "default", "export", "logs", directory, "--file-items=1").succeeds();
    Path last = directory.resolve("logs-000003.jsonl.gz");

    Files.write(last, new byte[] {1}, StandardOpenOption.APPEND);
    run(server, "corrupt", "import", directory).failsWith(last + " is corrupt");
    Files.delete(last);
    run(server, "corrupt", "import", directory).failsWith("does not exist");
    Files.writeString(directory.resolve("manifest.json"), "{\"version\": 1}");
    run(server, "corrupt", "import", directory).failsWith("manifest.json is corrupt");
    assertThat(storedRecords("corrupt")).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"json", "json-zstd", "json-stream", "proto", "proto-zstd", "proto-stream"})
  void files_of_the_collector_are_imported_once(String format) throws IOException {
    Map<String, Message.Builder> messages = new LinkedHashMap<>();
    messages.put(
        "{'resourceLogs':[{'resource':{},'scopeLogs':[{'logRecords':[{'observedTimeUnixNano':'NOW','traceId':''},{'body':{'stringValue':'a'}}]}]}]}",
        LogsData.newBuilder());
    messages.put("{}", LogsData.newBuilder());
    messages.put(
        "{'resourceMetrics':[{'scopeMetrics':[{'metrics':[{'name':'m','histogram':{'aggregationTemporality':2,'dataPoints':[{'timeUnixNano':'NOW','count':'3','bucketCounts':['1','2'],'explicitBounds':[5]}]}}]}]}]}",
        MetricsData.newBuilder());
    String ids =
        format.startsWith("json")
            ? "'traceId':'" + "ab".repeat(16) + "','spanId':'" + "cd".repeat(8)
            : "'traceId':'" + "Q".repeat(22) + "','spanId':'" + "Q".repeat(11);
    messages.put(
        "{'resourceSpans':[{'scopeSpans':[{'spans':[{"
            + ids
            + "','parentSpanId':'','name':'a','kind':2,'startTimeUnixNano':'NOW','endTimeUnixNano':'NOW','status':{}}]}]}]}",
        TracesData.newBuilder());
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (var message : messages.entrySet()) {
      String json =
          message.getKey().replace('\'', '"').replace("NOW", "" + Transfers.BASE_UNIX_NANOS);
      JsonFormat.parser().merge(json, message.getValue());
      byte[] bytes =
          format.startsWith("json")
              ? (json + "\n").getBytes(UTF_8)
              : message.getValue().build().toByteArray();
      bytes = format.endsWith("zstd") ? Zstd.compress(bytes) : bytes;
      if (format.startsWith("proto") || format.endsWith("zstd")) {
        out.write(Ints.toByteArray(bytes.length));
      }
      out.write(bytes);
    }
    byte[] whole = format.endsWith("stream") ? Zstd.compress(out.toByteArray()) : out.toByteArray();
    Path file = Files.createDirectory(directory.resolve("shop")).resolve("data");

    Files.write(file, Arrays.copyOf(whole, whole.length - 3));
    Invocation cut = run(server, format + "-cut", "import", directory);
    cut.failsWith("invalid or truncated OTLP");
    // A cut in a compressed stream costs its last block, which is all of this one.
    if (!format.endsWith("stream")) {
      cut.failsWith("skipped or repaired 1 invalid item");
      assertThat(storedRecords(format + "-cut")).isEqualTo(2);
    }

    Files.write(file, whole);
    run(server, format, "import", directory).succeeds();
    Invocation again = run(server, format, "import", directory);
    again.succeeds();
    assertThat(again.toString().replaceAll("\\s+", " "))
        .contains("spans 1 1", "log records 2 2", "data points 1 1");
    run(server, format + "-file", "import", file, "--state=" + directory.resolve("state"))
        .succeeds();
    assertThat(storedRecords(format + "-file")).isEqualTo(2);
  }
}
