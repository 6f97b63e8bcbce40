package io.heliograph.server;

import static io.heliograph.testkit.otlp.OtlpValues.attribute;
import static io.heliograph.testkit.otlp.OtlpValues.text;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.heliograph.api.v1.IngestEvent;
import io.heliograph.api.v1.SearchLogsRequest;
import io.heliograph.api.v1.WatchIngestRequest;
import io.heliograph.testkit.prometheus.PrometheusSeries;
import io.heliograph.testkit.prometheus.RemoteWrite;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests redaction and rate limits end to end, over all protocols. */
@Timeout(120)
class IngestPolicyIT {

  private static final String RULES =
      """
      rules:
        - {name: users, keys: [user.name, user_name], action: hash}
        - {name: mail, pattern: '[a-z]+@example\\.org', action: drop}
      """;
  private static final String CARD = "4111 1111 1111 1111";
  private static final String WORDS = "private@example.org " + CARD + " ?password=private";
  private static final String JSON = "application/json";
  private static final String LOKI = "/loki/loki/api/v1/push";
  private static final ByteString TRACE_ID = ByteString.copyFromUtf8("0123456789abcdef");

  @TempDir Path directory;
  private final HttpClient http = HttpClient.newHttpClient();
  private final long nowNanos = ServerIT.nowUnixNanos();

  @AfterEach
  void close() {
    http.close();
  }

  @Test
  void redacted_values_are_in_no_file_no_response_and_not_in_the_feed() throws Exception {
    Path data = directory.resolve("data");
    Map<String, String> settings =
        Map.of(
            "ingest-log.compression", "false",
            "redaction.defaults", "true",
            "redaction.rules-file", Files.writeString(directory.resolve("r"), RULES).toString());
    List<ResourceSpans> trace;
    try (HeliographServer server = RunningServer.start(data, settings);
        ServerClient client = ServerClient.of(server)) {
      assertThat(client.send(spans()).getPartialSuccess().getRejectedSpans()).isEqualTo(1);
      List<HttpResponse<String>> answers = sendByHttp(server);

      assertThat(answers)
          .extracting(HttpResponse::statusCode)
          .containsExactly(200, 400, 400, 202, 400, 400, 200);
      assertThat(answers).extracting(HttpResponse::body).noneMatch(a -> a.contains("private"));
      Iterator<IngestEvent> feed =
          client.admin().watchIngest(WatchIngestRequest.getDefaultInstance());
      for (int i = 0; i <= answers.size(); i++) {
        assertThat(feed.next().toString()).doesNotContain("private");
      }
      assertThat(client.searchLogs(SearchLogsRequest.getDefaultInstance())).hasSize(2);
      assertThat(client.get("/metrics").body())
          .containsPattern("heliograph_ingest_redactions.*hash.*users.*default.* 6");
      assertThat(allBytes(data))
          .contains("by-grpc", "rejected-span", "by-json", "by-loki", "by-zipkin", "by_prometheus")
          .doesNotContain("private", CARD);
      trace = client.trace(TRACE_ID);
    }
    assertThat(allBytes(data)).doesNotContain("private", CARD);
    assertThat(Files.getPosixFilePermissions(data.resolve("redaction.key")))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));

    Span span = trace.getFirst().getScopeSpans(0).getSpans(0);
    assertThat(span.getName()).isEqualTo("by-grpc  [REDACTED] ?password=[REDACTED]");
    String hash = span.getAttributes(0).getValue().getStringValue();
    try (HeliographServer server = RunningServer.start(data, settings);
        ServerClient client = ServerClient.of(server)) {
      sendByHttp(server);

      assertThat(client.searchLogs(SearchLogsRequest.getDefaultInstance()))
          .filteredOn(entry -> entry.getBody().getStringValue().startsWith("by-json"))
          .hasSize(2)
          .allMatch(entry -> entry.toString().contains(hash));
    }
  }

  @Test
  void tenant_over_its_rate_limit_is_throttled_and_others_are_not() throws Exception {
    Map<String, String> settings =
        Map.of("limits.items-per-second", "*=1,large=100000", "limits.burst", "1s");
    String line = "[\"%d\",\"a\"]".formatted(nowNanos);
    String body = push((line + ",").repeat(999) + line);
    try (HeliographServer server = RunningServer.start(directory, settings)) {
      assertThat(post(server, "a", LOKI, JSON, body).statusCode()).isEqualTo(204);

      HttpResponse<String> second = post(server, "a", LOKI, JSON, body);

      assertThat(second.statusCode()).isEqualTo(429);
      assertThat(second.headers().firstValueAsLong("retry-after").orElseThrow())
          .isBetween(880L, 1_000L);
      for (String tenant : List.of("b", "large", "large")) {
        assertThat(post(server, tenant, LOKI, JSON, body).statusCode()).isEqualTo(204);
      }
      assertThat(directory.resolve("redaction.key")).doesNotExist();
    }
  }

  private ExportTraceServiceRequest spans() {
    Span.Builder span =
        Span.newBuilder()
            .setTraceId(TRACE_ID)
            .setSpanId(TRACE_ID.substring(8))
            .setName("by-grpc " + WORDS)
            .setStartTimeUnixNano(nowNanos)
            .setEndTimeUnixNano(nowNanos)
            .addEvents(Span.Event.newBuilder().addAttributes(attribute("token", text("private"))))
            .addAttributes(attribute("user.name", text("private")))
            .addAttributes(attribute("http.request.header.cookie", text("private")));
    ScopeSpans.Builder scope = ScopeSpans.newBuilder().addSpans(span.build());
    scope.addSpans(span.clearSpanId().setName("rejected-span " + WORDS));
    return ExportTraceServiceRequest.newBuilder()
        .addResourceSpans(ResourceSpans.newBuilder().addScopeSpans(scope))
        .build();
  }

  /** Where a protocol quotes what it can't keep, there is something of that kind. */
  private List<HttpResponse<String>> sendByHttp(HeliographServer server) throws Exception {
    String logs =
        """
        {"resourceLogs":[{"scopeLogs":[{"logRecords":[{"timeUnixNano":"%d",
          "body":{"stringValue":"by-json %s"},
          "attributes":[{"key":"User.Name","value":{"stringValue":"private"}}]}]}]}]}\
        """
            .formatted(nowNanos, WORDS);
    String zipkin =
        """
        [{"traceId":"1","id":"2","name":"by-zipkin","tags":{"user.name":"private",
          "secret":"private","error":"%s"}}]\
        """
            .formatted(WORDS);
    String lines = "[\"%d\",\"by-loki %s\"],[\"-1\",\"a\"]".formatted(nowNanos, WORDS);
    PrometheusSeries.Sample sample = new PrometheusSeries.Sample(nowNanos / 1_000_000, 0, 0);
    byte[] write =
        RemoteWrite.snappy(
            RemoteWrite.version1(
                List.of(
                    PrometheusSeries.of(
                        Map.of(
                            "__name__",
                            "by_prometheus",
                            "user_name",
                            "private",
                            "token",
                            "private"),
                        sample),
                    PrometheusSeries.of(Map.of("user_name", "private"), sample))));
    List<HttpResponse<String>> answers = new ArrayList<>();
    answers.add(post(server, "default", "/v1/logs", JSON, logs));
    answers.add(post(server, "default", LOKI, JSON, push(lines)));
    answers.add(
        post(
            server,
            "default",
            "/prometheus/api/v1/write",
            "application/x-protobuf",
            new String(write, ISO_8859_1)));
    answers.add(post(server, "default", "/zipkin/api/v2/spans", JSON, zipkin));
    for (String wrong :
        List.of("{\"resourceLogs\":\"private\"}", "{\"a\":private}", "{\"private\":1}")) {
      answers.add(post(server, "default", "/v1/logs", JSON, wrong));
    }
    return answers;
  }

  private static String push(String lines) {
    return "{\"streams\":[{\"stream\":{\"user_name\":\"private\",\"token\":\"private\"},\"values\":["
        + lines
        + "]}]}";
  }

  /**
   * @param body a character for each byte
   */
  private HttpResponse<String> post(
      HeliographServer server, String tenant, String path, String type, String body)
      throws IOException, InterruptedException {
    return http.send(
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.queryPort() + path))
            .header("content-type", type)
            .header("content-encoding", type.equals(JSON) ? "identity" : "snappy")
            .header("x-scope-orgid", tenant)
            .POST(HttpRequest.BodyPublishers.ofString(body, ISO_8859_1))
            .build(),
        HttpResponse.BodyHandlers.ofString(UTF_8));
  }

  /** The content of all files, without the zeros that they are allocated with. */
  private static String allBytes(Path root) throws IOException {
    StringBuilder all = new StringBuilder();
    for (Path file : ChangingFiles.below(root)) {
      try {
        all.append(Files.readString(file, ISO_8859_1).replace("\0", ""));
      } catch (NoSuchFileException _) {
        // A store has replaced it meanwhile; the search after the stop sees what is there then.
      }
    }
    return all.toString();
  }
}
