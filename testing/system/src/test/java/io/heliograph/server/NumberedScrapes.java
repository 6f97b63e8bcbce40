package io.heliograph.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.prometheus.PrometheusSeries;
import io.heliograph.testkit.prometheus.RemoteWrite;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * Sends the metrics of the pods a, b and c. Scrapes are half an hour apart, and each value is the
 * number of its scrape. The released data {@code 064b7a6-blocks} has these series, so their labels
 * must not change.
 */
final class NumberedScrapes {

  static final Duration INTERVAL = Duration.ofMinutes(30);
  static final List<String> REMOTE_WRITE_METRICS =
      List.of("typed_total", "typed_in_block_total", "typed_in_increment_total", "untyped_total");

  private static final Instant FIRST = Instant.parse("2016-03-01T20:05:00Z");
  private static final int COUNTER = 1;

  private NumberedScrapes() {}

  static Instant timeOf(int scrape) {
    return FIRST.plus(INTERVAL.multipliedBy(scrape));
  }

  static void send(ServerClient client, int scrape) throws IOException, InterruptedException {
    Instant time = timeOf(scrape);
    PrometheusSeries.Sample sample =
        new PrometheusSeries.Sample(time.toEpochMilli(), 0, Double.doubleToRawLongBits(scrape));
    for (String pod : List.of("a", "b", "c")) {
      List<PrometheusSeries> series =
          REMOTE_WRITE_METRICS.stream()
              .map(name -> Map.of("__name__", name, "job", "kubelet", "instance", "n1", "pod", pod))
              .map(labels -> PrometheusSeries.of(labels, sample))
              .toList();
      write(client, RemoteWrite.version1(series));
      byte[] json = otlp(pod, scrape).getBytes(UTF_8);
      assertThat(client.post("/v1/metrics", "application/json", json)).isEqualTo(200);
    }
  }

  /** The resource has an integer, and the point has two keys that become the same label. */
  private static String otlp(String pod, int scrape) {
    return """
    {"resourceMetrics": [{
      "resource": {"attributes": [
        {"key": "service.name", "value": {"stringValue": "queue"}},
        {"key": "service.instance.id", "value": {"stringValue": "%1$s"}},
        {"key": "pod", "value": {"stringValue": "%1$s"}},
        {"key": "process.pid", "value": {"intValue": 7}}]},
      "scopeMetrics": [{"scope": {"name": "broker"}, "metrics": [
        {"name": "queue.length", "gauge": {"dataPoints": [{
          "timeUnixNano": "%2$s000000000", "asInt": %3$s, "attributes": [
            {"key": "queue.name", "value": {"stringValue": "in"}},
            {"key": "queue_name", "value": {"stringValue": "out"}}]}]}},
        {"name": "queue.wait", "histogram": {"aggregationTemporality": 2, "dataPoints": [{
          "timeUnixNano": "%2$s000000000", "count": %3$s, "sum": %3$s,
          "explicitBounds": [2], "bucketCounts": [%3$s, 0],
          "exemplars": [{"timeUnixNano": "%2$s000000000", "asDouble": 1,
            "traceId": "0000000000000000000000000000012c", "spanId": "000000000000012c"}]}]}}]}]}]}
    """
        .formatted(pod, timeOf(scrape).getEpochSecond(), scrape);
  }

  static void sendMetadata(ServerClient client, String metric)
      throws IOException, InterruptedException {
    write(
        client,
        RemoteWrite.metadata(metric, new PrometheusSeries.Metadata(COUNTER, "Scrapes.", "")));
  }

  private static void write(ServerClient client, byte[] message)
      throws IOException, InterruptedException {
    assertThat(client.remoteWrite(RemoteWrite.snappy(message))).isEqualTo(204);
  }
}
