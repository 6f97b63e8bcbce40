package io.heliograph.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import com.sun.net.httpserver.HttpServer;
import io.heliograph.api.v1.ListServicesRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests rules, receivers and silences created over HTTP, through to the webhook notification. */
@Timeout(180)
class MadeRulesIT {

  private static final String ALWAYS =
      "{\"title\": \"Too many\", \"expression\": \"vector(7)\", \"folder\": \"Shop\","
          + " \"threshold\": {\"side\": \"SIDE_ABOVE\", \"value\": 5}, \"intervalNanos\":"
          + " \"1000000000\", \"labels\": {\"team\": \"shop\"}, \"annotations\": {\"summary\":"
          + " \"{{ $value }} open\"}}";

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @TempDir Path directory;

  private final BlockingQueue<String> messages = new LinkedBlockingQueue<>();
  private final HttpClient client = HttpClient.newHttpClient();
  private HttpServer webhook;
  private HeliographServer server;

  @BeforeEach
  void start() throws IOException {
    webhook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    webhook.createContext(
        "/",
        exchange -> {
          messages.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
          byte[] answer = "thank you".getBytes(UTF_8);
          exchange.sendResponseHeaders(200, answer.length);
          exchange.getResponseBody().write(answer);
          exchange.close();
        });
    webhook.start();
    server = RunningServer.start(directory.resolve("data"), Map.of());
  }

  @AfterEach
  void stop() {
    server.close();
    client.close();
    webhook.stop(0);
  }

  private String receiver() {
    return "{\"title\": \"Test\", \"type\": \"TYPE_WEBHOOK\", \"url\": \"http://127.0.0.1:%d/\"}"
        .formatted(webhook.getAddress().getPort());
  }

  private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return client.send(
        request.header("Content-Type", "application/json").build(),
        HttpResponse.BodyHandlers.ofString());
  }

  private URI path(String path) {
    return URI.create("http://127.0.0.1:" + server.queryPort() + path);
  }

  private void put(String document, String json) throws Exception {
    put(document, json, "if-none-match", "*");
  }

  /** Changes the only version that there is. */
  private void change(String document, String json) throws Exception {
    put(document, json, "if-match", "\"1\"");
  }

  private void put(String document, String json, String header, String value) throws Exception {
    HttpResponse<String> answer = answer(document, json, header, value);
    assertThat(answer.statusCode()).as(answer.body()).isBetween(200, 201);
  }

  private HttpResponse<String> answer(String document, String json, String header, String value)
      throws Exception {
    return send(
        HttpRequest.newBuilder(path("/api/heliograph/v1/documents/" + document))
            .header(header, value)
            .PUT(HttpRequest.BodyPublishers.ofString(json)));
  }

  private void reject(String document, String json, String reason) throws Exception {
    HttpResponse<String> answer = answer(document, json, "if-none-match", "*");
    assertThat(answer.statusCode()).isEqualTo(400);
    assertThat(answer.body()).contains(reason);
  }

  private String call(String method, String json) throws Exception {
    return send(HttpRequest.newBuilder(path("/api/heliograph/v1/AlertService/" + method))
            .POST(HttpRequest.BodyPublishers.ofString(json)))
        .body();
  }

  private String rules() throws Exception {
    return send(HttpRequest.newBuilder(path("/prometheus/api/v1/rules"))).body();
  }

  private String message() throws InterruptedException {
    String message = messages.poll(30, TimeUnit.SECONDS);
    assertThat(message).as("message within half a minute").isNotNull();
    return message;
  }

  @Test
  void rule_reaches_a_webhook_within_seconds_and_is_resolved_when_paused() throws Exception {
    put("alert-receiver/test", receiver());
    put("alert-rule/many", ALWAYS);

    assertThat(message())
        .contains("\"status\":\"firing\"", "\"summary\":\"7 open\"")
        .contains("\"labels\":{\"alertname\":\"Too many\",\"team\":\"shop\"}");
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(rules())
                .contains("\"file\":\"alert-rule/many\"", "\"name\":\"Shop\"")
                .contains("\"state\":\"firing\""));

    change("alert-rule/many", ALWAYS.replace("\"folder\"", "\"paused\": true, \"folder\""));
    assertThat(message()).contains("\"status\":\"resolved\",\"receiver\"");
    assertThat(rules()).contains("\"health\":\"unknown\"");
  }

  @Test
  void notification_of_a_rule_names_the_root_cause() throws Exception {
    // By default, the notification is sent without its cause if the analysis takes 5 s.
    server.close();
    server =
        RunningServer.start(directory.resolve("cause"), Map.of("alerts.root-cause-timeout", "10m"));
    ExportTraceServiceRequest.Builder request = ExportTraceServiceRequest.newBuilder();
    ResourceSpans.Builder ledger = request.addResourceSpansBuilder();
    ledger
        .getResourceBuilder()
        .addAttributesBuilder()
        .setKey("service.name")
        .getValueBuilder()
        .setStringValue("ledger");
    ScopeSpans.Builder spans = ledger.addScopeSpansBuilder();
    long now = ServerIT.nowUnixNanos();
    for (int age = 1; age <= 900; age++) {
      long start = now - Duration.ofSeconds(age).toNanos();
      spans
          .addSpansBuilder()
          .setTraceId(ByteString.fromHex("%032x".formatted(age)))
          .setSpanId(ByteString.fromHex("%016x".formatted(age)))
          .setName("Post")
          .setKind(Span.SpanKind.SPAN_KIND_SERVER)
          .setStartTimeUnixNano(start)
          .setEndTimeUnixNano(start + (age < 120 ? 9_000_000 : 1_000_000));
    }
    try (ServerClient sender = ServerClient.of(server)) {
      var _ = sender.send(request.build());
      var _ = sender.traces().listServices(ListServicesRequest.getDefaultInstance());
    }

    put("alert-receiver/test", receiver());
    put("alert-rule/many", ALWAYS);

    assertThat(message()).contains("\"root_cause\":\"The likely root cause is ledger: self time");
  }

  @Test
  void burning_slo_notifies_once_per_severity_and_resolves_when_paused() throws Exception {
    String slo =
        """
        {"title": "Shop {{ 1 }}", "service": "shop", "targetPercent": 99, "labels": {"team": "web"},
         "ratio": {"bad": "vector(1)", "total": "vector(5)", "sampled": true},
         "window": {"duration": "1d"}}\
        """;
    reject("slo/shop", slo.replace("99", "100"), "target_percent: 100.0");
    put("alert-receiver/test", receiver());
    put("slo/shop", slo);

    assertThat(message())
        .contains("\"status\":\"firing\"", "/slos/shop?tenant=default")
        .contains("Shop {{ 1 }} is burning its error budget at 20.0 times the sustainable rate")
        .contains(
            "\"service\":\"shop\",\"severity\":\"critical\",\"slo\":\"shop\",\"team\":\"web\"}");

    change("slo/shop", slo.replace("\"window\"", "\"alertsPaused\": true, \"window\""));
    assertThat(message()).contains("\"status\":\"resolved\",\"receiver\"");
    assertThat(rules()).contains("\"file\":\"slo/shop/critical\"", "\"name\":\"SLOs\"");
  }

  @Test
  void routed_alert_reaches_slack_by_a_secret_and_pagerduty_gets_the_rest() throws Exception {
    String address = "http://127.0.0.1:" + webhook.getAddress().getPort();
    for (Map.Entry<String, String> secret : Map.of("chat", address, "key", "K3Y").entrySet()) {
      send(
          HttpRequest.newBuilder(path("/api/heliograph/v1/secrets/" + secret.getKey()))
              .PUT(HttpRequest.BodyPublishers.ofString(secret.getValue())));
    }
    String slack =
        """
        {"type": "TYPE_SLACK", "url": "${secret:chat}", "routes": [{"matchers":
         [{"name": "team", "comparison": "COMPARISON_EQUAL", "value": "shop"}]}]}\
        """;
    String pager =
        """
        {"type": "TYPE_PAGERDUTY", "url": "%s", "routingKey": "${secret:key}", "fallback": true}\
        """
            .formatted(address);
    reject(
        "alert-receiver/chat",
        slack.replace("${secret:chat}", address),
        "url: must not be stored in plain text");
    reject(
        "alert-receiver/pager",
        pager.replace("${secret:key}", "K3Y"),
        "routing_key: must not be stored in plain text");
    put("alert-receiver/chat", slack);
    put("alert-receiver/pager", pager);
    String moved = pager.replace(address, address + "/other");
    reject("alert-receiver/moved", moved, "secret key: bound to another address");
    assertThat(call("TestReceiver", "{\"unsaved\": " + moved + "}"))
        .contains("secret key: bound to another address");
    reject("secret-binding/key", "{}", "key.kind");
    put("alert-rule/many", ALWAYS);
    put("alert-rule/other", ALWAYS.replace("Too many", "Other").replace("\"shop\"", "\"x\""));

    assertThat(List.of(message(), message()))
        .satisfiesExactlyInAnyOrder(
            chat ->
                assertThat(chat)
                    .startsWith("{\"text\":\"Firing: Too many\"")
                    .contains("/incidents/", "/metrics/explore?expr="),
            page -> assertThat(page).contains("\"routing_key\":\"K3Y\"", "Other: 7 open"));
    assertThat(send(HttpRequest.newBuilder(path("/graph?g0.expr=a%26b"))).headers().map())
        .containsEntry("location", List.of("/metrics/explore?expr=a%26b"));
  }

  @Test
  void broken_rules_report_their_errors_and_block_no_other_rule() throws Exception {
    put("alert-rule/broken", "{\"title\": \"B\", \"expression\": \"sum(\"}");
    put(
        "alert-rule/lines",
        "{\"title\": \"L\", \"language\": \"logql\", \"expression\": \"{a=\\\"b\\\"}\"}");
    put("alert-receiver/test", receiver());
    put("alert-rule/many", ALWAYS);

    assertThat(message()).contains("Too many");
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(rules())
                .contains("\"lastError\":\"expression: ")
                .contains("is a log query"));
  }

  @Test
  void invalid_documents_are_rejected() throws Exception {
    reject("alert-rule/typo", "{\"title\": \"U\", \"treshold\": 5}", "treshold");
    reject("alert-receiver/typeless", "{\"url\": \"http://a\"}", "type: none");
    reject(
        "alert-receiver/a",
        "{\"type\": \"TYPE_WEBHOOK\", \"url\": \"nowhere\"}",
        "url: invalid address");
    reject("alert-silence/everything", "{\"endUnixNano\": \"4000000000000000000\"}", "matchers");
    put("dashboard/any", "{\"treshold\": 5}");
  }

  @Test
  void silenced_alert_is_notified_when_the_silence_ends() throws Exception {
    put(
        "alert-silence/night",
        "{\"matchers\": [{\"name\": \"team\", \"comparison\": \"COMPARISON_EQUAL\", \"value\":"
            + " \"shop\"}], \"endUnixNano\": \"4000000000000000000\"}");
    put("alert-receiver/test", receiver());
    put("alert-rule/many", ALWAYS);
    put("alert-rule/other", ALWAYS.replace("Too many", "Other").replace("\"shop\"", "\"x\""));
    assertThat(message()).contains("Other");
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(rules()).contains("\"silencedBy\":[\"night\"]"));
    assertThat(messages).isEmpty();

    change(
        "alert-silence/night",
        "{\"matchers\": [{\"name\": \"a\", \"comparison\": \"COMPARISON_EQUAL\", \"value\": \"b\"}], \"endUnixNano\": \"4000000000000000000\"}");
    assertThat(message()).contains("Too many");
  }

  @Test
  void preview_and_trial_respond_before_anything_is_saved() throws Exception {
    long now = ServerIT.nowUnixNanos();
    String range =
        "\"range\": {\"startUnixNano\": \"%d\", \"endUnixNano\": \"%d\"}"
            .formatted(now - Duration.ofDays(7).toNanos(), now);
    assertThat(call("PreviewRule", "{\"rule\": " + ALWAYS + ", " + range + "}"))
        .contains("\"alertCount\":1", "\"seriesTotal\":1", "\"complete\":true");
    for (String rule :
        new String[] {
          "\"language\": \"traceql\", \"expression\": \"{ } | rate() by (resource.service.name)\"",
          "\"language\": \"logql\", \"expression\": \"sum(count_over_time({a=~\\\".+\\\"}[5m]))\""
        }) {
      assertThat(call("PreviewRule", "{\"rule\": {\"title\": \"a\", " + rule + "}, " + range + "}"))
          .contains("\"complete\":true");
    }
    assertThat(
            call(
                "PreviewRule",
                "{\"rule\": {\"title\": \"a\", \"expression\": \"sum(\"}, " + range + "}"))
        .contains("rule: expression: ");

    assertThat(call("TestReceiver", "{\"unsaved\": " + receiver() + "}"))
        .contains("\"delivered\":true", "\"answer\":\"status 200\"");
    assertThat(message()).contains("\"alertname\":\"Test\"");
    put("alert-receiver/saved", receiver().replace("/\"}", "/saved\", \"paused\": true}"));
    assertThat(
            call(
                "TestReceiver", "{\"saved\": {\"kind\": \"alert-receiver\", \"name\": \"saved\"}}"))
        .contains("\"delivered\":true");
  }
}
