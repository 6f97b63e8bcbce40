package io.heliograph.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.LimitedMetric;
import io.heliograph.api.v1.StoreStatus;
import io.heliograph.testkit.otlp.OtlpValues;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.Gauge;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Five million series from three tenants, sent to a server with a small heap and default limits.
 */
@Timeout(600)
class SeriesFloodIT {

  private static final List<String> FLOODING = List.of("a", "b", "c");
  private static final int ROUNDS = 84;
  private static final int REQUEST_SERIES = 20_000;
  private static final int STEADY_SERIES = 100;
  private static final String[] JAVA_OPTIONS = {"-Xmx160m", "-XX:+ExitOnOutOfMemoryError"};

  @TempDir Path directory;

  @Test
  void flood_drops_only_points_beyond_the_limit_and_the_server_keeps_serving() throws Exception {
    QuickJava java = QuickJava.open(directory.resolve("java"));
    Map<String, String> settings =
        Map.of("ingest-log.segment-size", "64MiB", "query.strong-read-timeout", "5m");
    try (ServerProcess process =
        new ServerProcess(java, directory.resolve("data"), directory, settings)) {
      process.start(JAVA_OPTIONS);
      process.awaitReady();
      long start = System.nanoTime();
      flood(process);
      try (ServerClient newcomer = process.client("newcomer")) {
        newcomer.send(gauges("depth", STEADY_SERIES));
      }

      requireEveryPointStoredOrCounted(process);
      requireStored(process);
      requireMetrics(process);
      long minutes = Duration.ofNanos(System.nanoTime() - start).toMinutes();
      assertThat(Files.readAllLines(directory.resolve("server.out")))
          .filteredOn(line -> line.contains("series limit reached"))
          .hasSizeBetween(FLOODING.size(), FLOODING.size() * ((int) minutes + 1));

      process.kill();
      process.start(JAVA_OPTIONS);
      process.awaitReady();
      requireStored(process);
    }
  }

  /** Each request has its own metric, so only the server-wide limit stops the flood. */
  private static void flood(ServerProcess process) {
    try (ServerClient steady = process.client("steady");
        ServerClient a = process.client("a");
        ServerClient b = process.client("b");
        ServerClient c = process.client("c")) {
      ExportMetricsServiceRequest.Builder next = gauges("flood", REQUEST_SERIES).toBuilder();
      for (int round = 0; round < ROUNDS; round++) {
        steady.send(gauges("depth", STEADY_SERIES));
        next.getResourceMetricsBuilder(0)
            .getScopeMetricsBuilder(0)
            .getMetricsBuilder(0)
            .setName("flood" + round);
        ExportMetricsServiceRequest request = next.build();
        List.of(a, b, c).forEach(client -> client.send(request));
      }
    }
  }

  private static void requireEveryPointStoredOrCounted(ServerProcess process) throws Exception {
    for (String tenant : FLOODING) {
      try (ServerClient client = process.client(tenant)) {
        StoreStatus status = metricStore(client);
        long dropped =
            status.getLimitedMetricsList().stream()
                .mapToLong(LimitedMetric::getRefusedPointCount)
                .sum();
        assertThat(status.getItemCount()).as(tenant).isGreaterThan(1_000);
        assertThat(status.getItemCount() + dropped).isEqualTo(ROUNDS * REQUEST_SERIES);
        assertThat(status.getLastLimitDropUnixNano()).isPositive();
        HttpResponse<String> tsdb = client.get("/prometheus/api/v1/status/tsdb");
        assertThat(tsdb.body()).contains("\"numSeries\":" + status.getItemCount() + ",");
      }
    }
  }

  private static void requireStored(ServerProcess process) {
    try (ServerClient steady = process.client("steady");
        ServerClient newcomer = process.client("newcomer")) {
      assertThat(metricStore(steady).getItemCount()).isEqualTo(ROUNDS * STEADY_SERIES);
      assertThat(metricStore(newcomer).getItemCount()).isEqualTo(STEADY_SERIES);
    }
  }

  private static void requireMetrics(ServerProcess process) throws Exception {
    try (ServerClient client = process.client()) {
      String text = client.get("/metrics").body();
      double limit = value(text, "heliograph_metric_series_limit");
      assertThat(limit).isBetween(28_000.0, 34_000.0);
      assertThat(value(text, "heliograph_metric_series")).isLessThanOrEqualTo(1.25 * limit);
      assertThat(value(text, "heliograph_metric_points_dropped_total\\{.*series_limit.*\"a\".*}"))
          .isGreaterThan(1_500_000);
    }
  }

  private static double value(String metrics, String series) {
    Matcher line = Pattern.compile("(?m)^" + series + "(?:\\{.*})? (\\S+)$").matcher(metrics);
    assertThat(line.find()).as("%s in %s", series, metrics).isTrue();
    return Double.parseDouble(line.group(1));
  }

  /** The status once the store has applied all acknowledged requests. */
  private static StoreStatus metricStore(ServerClient client) {
    return client.status().getStoresList().stream()
        .filter(store -> store.getSignal().equals("metrics"))
        .findAny()
        .orElseThrow();
  }

  private static ExportMetricsServiceRequest gauges(String name, int series) {
    long now = ServerIT.nowUnixNanos();
    Gauge.Builder gauge = Gauge.newBuilder();
    for (int id = 0; id < series; id++) {
      gauge.addDataPoints(
          NumberDataPoint.newBuilder()
              .setTimeUnixNano(now)
              .setAsInt(1)
              .addAttributes(
                  KeyValue.newBuilder().setKey("id").setValue(OtlpValues.text("order-" + id))));
    }
    ExportMetricsServiceRequest.Builder request = ExportMetricsServiceRequest.newBuilder();
    request
        .addResourceMetricsBuilder()
        .addScopeMetricsBuilder()
        .addMetricsBuilder()
        .setName(name)
        .setGauge(gauge);
    return request.build();
  }
}
