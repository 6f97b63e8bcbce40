package io.heliograph.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.heliograph.testkit.otlp.OtlpValues;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A server is killed before its stores persist acknowledged data. After the restart, responses warn
 * of missing data until the log is replayed.
 */
@Timeout(300)
class CatchUpIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String WHY =
      " may be missing: the server is still replaying the ingest log after startup";

  private static final String RULES =
      """
      groups:
      - name: absence
        interval: 200ms
        rules:
        - {alert: NoQueue, expr: 'absent(queue_depth)'}
      """;

  @TempDir Path directory;

  private final NumberedRequests requests = new NumberedRequests(InstantSource.system());
  private final ByteString traceId =
      requests.trace(0).getResourceSpans(0).getScopeSpans(0).getSpans(0).getTraceId();

  /** Leaves a server's data as its end by force does. */
  private Path killed() throws Exception {
    Path data = directory.resolve("data");
    QuickJava java = QuickJava.open(directory.resolve("java"));
    try (ServerProcess process = new ServerProcess(java, data, directory)) {
      process.start();
      process.awaitReady();
      try (ServerClient client = process.client()) {
        var _ = client.send(requests.trace(0));
        client.send(requests.logs(2));
        client.send(requests.metrics(4));
      }
      process.kill();
    }
    return data;
  }

  private static HttpResponse<String> get(HeliographServer server, String path) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + server.queryPort() + path);
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
    }
  }

  private static String answer(HeliographServer server, String path) throws Exception {
    HttpResponse<String> response = get(server, path);
    return response.statusCode() + " " + response.headers().map() + "\n" + response.body();
  }

  private List<String> paths() {
    String id = OtlpValues.hex(traceId);
    return List.of(
        "/api/heliograph/v1/traces",
        "/api/heliograph/v1/traces/" + id,
        "/api/heliograph/v1/traces/" + id + "/skeleton",
        "/api/heliograph/v1/traces/" + id + "/critical-path",
        "/api/heliograph/v1/traces/" + id + "/correlated",
        "/api/heliograph/v1/services",
        "/api/heliograph/v1/logs",
        "/api/heliograph/v1/logs/patterns",
        "/api/heliograph/v1/logs/query?query=%7Bservice_name%3D%22orders%22%7D",
        "/api/heliograph/v1/metrics",
        "/api/heliograph/v1/metrics/queue.depth",
        "/prometheus/api/v1/query?query=queue_depth",
        "/prometheus/api/v1/series?match[]=queue_depth",
        "/prometheus/api/v1/labels",
        "/prometheus/api/v1/label/job/values",
        "/prometheus/api/v1/metadata",
        "/loki/loki/api/v1/query_range?query=%7Bservice_name%3D%22orders%22%7D",
        "/loki/loki/api/v1/labels",
        "/tempo/api/search?q=%7B%7D",
        "/tempo/api/traces/" + id,
        "/tempo/api/v2/traces/" + id,
        "/tempo/api/v2/search/tags",
        "/jaeger/api/traces?service=orders",
        "/jaeger/api/traces/" + id,
        "/jaeger/api/services",
        "/jaeger/api/v3/traces/" + id,
        "/jaeger/api/v3/services",
        "/zipkin/api/v2/traces?serviceName=orders",
        "/zipkin/api/v2/trace/" + id,
        "/zipkin/api/v2/services");
  }

  @Test
  void responses_are_marked_incomplete_until_the_stores_have_caught_up() throws Exception {
    Path data = killed();
    try (HeldStores stores = new HeldStores();
        HeliographServer server = RunningServer.start(data, rules(), stores);
        // Before the server is closed, whatever fails.
        HeldStores ignored = stores) {
      assertThat(get(server, "/readyz").statusCode()).isEqualTo(200);
      HttpResponse<String> behind = get(server, "/readyz/queries");
      assertThat(behind.statusCode()).isEqualTo(503);
      assertThat(behind.body())
          .contains("traces: traces" + WHY, "logs: logs" + WHY, "metrics: metrics" + WHY);
      for (String path : paths()) {
        assertThat(answer(server, path)).as(path).contains(WHY);
      }

      await().atMost(TIMEOUT).until(() -> count(server, "heliograph_rules_missed_total") > 0);
      assertThat(count(server, "heliograph_rules_evaluations_total")).isZero();

      stores.release();
      try (ServerClient strong = ServerClient.of(server)) {
        assertThat(strong.trace(traceId)).isNotEmpty();
      }
      assertThat(get(server, "/readyz/queries").statusCode()).isEqualTo(200);
      for (String path : paths()) {
        assertThat(answer(server, path)).as(path).startsWith("200").doesNotContain(WHY);
      }

      await().atMost(TIMEOUT).until(() -> count(server, "heliograph_rules_evaluations_total") > 0);
      assertThat(get(server, "/prometheus/api/v1/alerts").body()).contains("\"alerts\":[]");
    }
  }

  private Map<String, String> rules() throws IOException {
    Path rules = Files.writeString(directory.resolve("rules.yml"), RULES);
    return Map.of("rules.files", rules.toString());
  }

  private static long count(HeliographServer server, String metric) throws Exception {
    return get(server, "/metrics")
        .body()
        .lines()
        .filter(line -> line.startsWith(metric))
        .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .sum();
  }
}
