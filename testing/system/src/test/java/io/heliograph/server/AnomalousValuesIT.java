package io.heliograph.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.metrics.v1.Gauge;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the baseline band of a user-selected metric and a rule that fires when the metric leaves
 * it.
 */
@Timeout(120)
class AnomalousValuesIT {

  private static final long MINUTE = Duration.ofMinutes(1).toNanos();
  private static final long INTERVAL = Duration.ofSeconds(1).toNanos();
  private static final int HISTORY_MINUTES = 300;

  private static final String RULE =
      ("{\"title\": \"Odd queue\", \"expression\": \"jobs_waiting\", \"unusual\": {\"side\":"
              + " \"SIDE_ABOVE\"}, \"intervalNanos\": \"%d\"}")
          .formatted(INTERVAL);

  @TempDir Path directory;

  private final BlockingQueue<String> messages = new LinkedBlockingQueue<>();
  private final HttpClient http = HttpClient.newHttpClient();
  private HttpServer webhook;
  private HeliographServer server;
  private ServerClient client;

  @BeforeEach
  void start() throws IOException {
    webhook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    webhook.createContext(
        "/",
        exchange -> {
          messages.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    webhook.start();
    server =
        RunningServer.start(
            directory.resolve("data"),
            Map.of("alerts.webhooks", "http://127.0.0.1:" + webhook.getAddress().getPort()));
    client = ServerClient.of(server);
  }

  @AfterEach
  void stop() {
    client.close();
    server.close();
    http.close();
    webhook.stop(0);
  }

  private void send(Gauge.Builder points) {
    Metric metric = Metric.newBuilder().setName("jobs.waiting").setGauge(points).build();
    client.send(
        ExportMetricsServiceRequest.newBuilder()
            .addResourceMetrics(
                ResourceMetrics.newBuilder()
                    .addScopeMetrics(ScopeMetrics.newBuilder().addMetrics(metric)))
            .build());
  }

  private static NumberDataPoint point(long unixNanos, double value) {
    return NumberDataPoint.newBuilder().setTimeUnixNano(unixNanos).setAsDouble(value).build();
  }

  private void put(String document, String json) throws Exception {
    HttpResponse<String> answer =
        http.send(
            HttpRequest.newBuilder(
                    URI.create(
                        "http://127.0.0.1:"
                            + server.queryPort()
                            + "/api/heliograph/v1/documents/"
                            + document))
                .header("content-type", "application/json")
                .header("if-none-match", "*")
                .PUT(HttpRequest.BodyPublishers.ofString(json))
                .build(),
            HttpResponse.BodyHandlers.ofString());
    assertThat(answer.statusCode()).as(answer.body()).isBetween(200, 201);
  }

  @Test
  void rule_notifies_when_a_value_leaves_its_baseline_and_not_before() throws Exception {
    long now = ServerIT.nowUnixNanos();
    Gauge.Builder history = Gauge.newBuilder();
    for (int minute = HISTORY_MINUTES; minute >= 0; minute--) {
      history.addDataPoints(point(now - minute * MINUTE, 10 + minute % 3));
    }
    send(history);
    put("alert-rule/odd", RULE);
    await()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(() ->
            assertThat(client.get("/prometheus/api/v1/rules").body())
                .contains("jobs_waiting # above the baseline", "\"health\":\"ok\"")
                .contains("\"state\":\"inactive\""));
    assertThat(messages).isEmpty();

    long raised = ServerIT.nowUnixNanos();
    send(Gauge.newBuilder().addDataPoints(point(raised, 50)));
    assertThat(messages.poll(30, TimeUnit.SECONDS)).contains("Odd queue", "\"status\":\"firing\"");

    // A preview evaluates at multiples of the interval: the range must hold one after the point.
    long end = raised + INTERVAL;
    String range = "start=%d&end=%d".formatted(end - 60 * MINUTE, end);
    assertThat(
            client.get("/api/heliograph/v1/expectations/series?query=jobs_waiting&" + range).body())
        .contains("\"__name__\":\"jobs_waiting\"", "\"high\":[1");
    assertThat(
            client
                .postQuery(
                    "/api/heliograph/v1/AlertService/PreviewRule",
                    "{\"rule\": %s, \"range\": {\"startUnixNano\": \"%d\", \"endUnixNano\": \"%d\"}}"
                        .formatted(RULE, end - 60 * MINUTE, end))
                .body())
        .contains("\"alertCount\":1", "\"complete\":true");
  }

  @Test
  void rule_in_another_language_or_with_a_threshold_reports_an_error() throws Exception {
    put("alert-rule/logs", RULE.replace("\"title\"", "\"language\": \"logql\", \"title\""));
    put("alert-rule/both", RULE.replace("\"title\"", "\"threshold\": {\"value\": 1}, \"title\""));
    await()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(() ->
            assertThat(client.get("/prometheus/api/v1/rules").body())
                .contains("unusual: not supported in logql (expected: promql)")
                .contains("unusual: cannot be combined with a threshold"));
  }
}
