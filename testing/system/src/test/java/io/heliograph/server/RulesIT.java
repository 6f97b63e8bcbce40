package io.heliograph.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.heliograph.server.config.ConfigException;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.Gauge;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import io.opentelemetry.proto.resource.v1.Resource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests alert rules from data point ingestion to the webhook notification. */
@Timeout(120)
@Tag("smoke")
class RulesIT {

  private static final String RULES =
      """
      groups:
      - name: shop
        interval: 200ms
        rules:
        - {record: 'job:open_orders:sum', expr: sum by (job) (orders_open), labels: {team: shop}}
        - alert: ManyOrders
          expr: job:open_orders:sum > 10
          annotations: {text: '{{ $labels.job }} has {{ $value }}'}
      """;

  @TempDir Path directory;

  private final BlockingQueue<String> messages = new LinkedBlockingQueue<>();
  private HttpServer webhook;
  private Path rules;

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
    rules = Files.writeString(directory.resolve("rules.yml"), RULES);
  }

  @AfterEach
  void stop() {
    webhook.stop(0);
  }

  private HeliographServer open() {
    return RunningServer.start(
        directory.resolve("data"),
        Map.of(
            "rules.tenant-files", "alpha=" + rules,
            "alerts.webhooks", "http://127.0.0.1:" + webhook.getAddress().getPort(),
            "alerts.external-labels", "region=eu"));
  }

  private static ExportMetricsServiceRequest orders(double open) {
    KeyValue service =
        KeyValue.newBuilder()
            .setKey("service.name")
            .setValue(AnyValue.newBuilder().setStringValue("checkout"))
            .build();
    NumberDataPoint point =
        NumberDataPoint.newBuilder()
            .setTimeUnixNano(ServerIT.nowUnixNanos())
            .setAsDouble(open)
            .build();
    return ExportMetricsServiceRequest.newBuilder()
        .addResourceMetrics(
            ResourceMetrics.newBuilder()
                .setResource(Resource.newBuilder().addAttributes(service))
                .addScopeMetrics(
                    ScopeMetrics.newBuilder()
                        .addMetrics(
                            Metric.newBuilder()
                                .setName("orders.open")
                                .setGauge(Gauge.newBuilder().addDataPoints(point)))))
        .build();
  }

  private String message() throws InterruptedException {
    String message = messages.poll(60, TimeUnit.SECONDS);
    assertThat(message).as("message within a minute").isNotNull();
    return message;
  }

  private static HttpResponse<String> reload(HeliographServer server) throws Exception {
    URI path = URI.create("http://127.0.0.1:" + server.queryPort() + "/prometheus/-/reload");
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(
          HttpRequest.newBuilder(path).POST(HttpRequest.BodyPublishers.noBody()).build(),
          HttpResponse.BodyHandlers.ofString());
    }
  }

  @Test
  void received_points_become_recorded_series_and_alerts() throws Exception {
    try (HeliographServer server = open();
        ServerClient client = ServerClient.of(server, "alpha");
        ServerClient other = ServerClient.of(server)) {
      client.send(orders(12));

      assertThat(message())
          .contains("\"status\":\"firing\"", "\"text\":\"checkout has 12\"")
          .contains(
              "\"labels\":{\"alertname\":\"ManyOrders\",\"job\":\"checkout\",\"region\":\"eu\","
                  + "\"team\":\"shop\"}");
      // The notification is sent during an evaluation; the alert state is published afterwards.
      await()
          .pollDelay(Duration.ZERO)
          .atMost(Duration.ofSeconds(60))
          .untilAsserted(() ->
              assertThat(client.get("/prometheus/api/v1/rules?type=alert").body())
                  .contains("\"state\":\"firing\"", "\"health\":\"ok\""));
      assertThat(client.get("/prometheus/api/v1/alerts").body())
          .contains("\"alertname\":\"ManyOrders\"");
      assertThat(other.get("/prometheus/api/v1/rules").body()).contains("\"groups\":[]");
      assertThat(client.get("/prometheus/api/v1/query?query=job:open_orders:sum").body())
          .contains(
              "{\"__name__\":\"job:open_orders:sum\",\"job\":\"checkout\",\"team\":\"shop\"}");

      client.send(orders(3));
      assertThat(message()).contains("\"status\":\"resolved\",\"receiver\"");
    }
  }

  @Test
  void rule_file_that_is_broken_keeps_the_rules() throws Exception {
    try (HeliographServer server = open();
        ServerClient client = ServerClient.of(server, "alpha")) {
      assertThat(reload(server).statusCode()).isEqualTo(200);

      Files.writeString(rules, RULES.replace("> 10", "> > 10"));
      HttpResponse<String> rejected = reload(server);
      assertThat(rejected.statusCode()).isEqualTo(500);
      assertThat(rejected.body()).contains("group \"shop\", rule 2, \"ManyOrders\"");
      assertThat(client.get("/prometheus/api/v1/rules").body()).contains("ManyOrders");
    }
    assertThatThrownBy(this::open)
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("rules.yml: 7:");
  }
}
