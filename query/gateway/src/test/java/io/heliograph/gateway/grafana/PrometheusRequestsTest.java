package io.heliograph.gateway.grafana;

import io.heliograph.gateway.GatewayFixture;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.Telemetry;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.Sum;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Grafana's Prometheus requests, about the in-flight queries of three services. */
class PrometheusRequestsTest {

  /** One of the requests queries these ten minutes. */
  private static final long START = 1_781_002_800;

  private static final long END = START + 600;
  private static final int STEP = 15;

  /** The query language of each service. */
  private static final Map<String, String> LANGUAGES =
      Map.of(
          "cerberus-api", "promql",
          "cerberus-loki", "logql",
          "cerberus-tempo", "traceql");

  @TempDir static Path directory;

  private static GatewayFixture gateway;

  @BeforeAll
  static void send() {
    gateway = new GatewayFixture(directory);
    gateway.clock.jump(Duration.between(gateway.clock.instant(), Instant.ofEpochSecond(END)));
    for (long time = START - 300; time <= END; time += STEP) {
      MetricsData.Builder metrics = MetricsData.newBuilder();
      for (String service : LANGUAGES.keySet()) {
        metrics.addResourceMetrics(
            Telemetry.metrics(service, inFlight(time, LANGUAGES.get(service)), up(time)));
      }
      gateway.send(Signal.METRICS, GatewayFixture.TENANT, metrics.build());
    }
    gateway.tick();
  }

  private static Metric inFlight(long time, String language) {
    return Metric.newBuilder()
        .setName("cerberus.query.inflight")
        .setSum(
            Sum.newBuilder()
                .setAggregationTemporality(
                    AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE)
                .addDataPoints(
                    NumberDataPoint.newBuilder()
                        .setTimeUnixNano(time * 1_000_000_000)
                        .setAsInt(time % 7)
                        .addAttributes(Telemetry.text("cerberus.ql", language))))
        .build();
  }

  private static Metric up(long time) {
    NumberDataPoint.Builder point =
        NumberDataPoint.newBuilder().setTimeUnixNano(time * 1_000_000_000).setAsInt(1);
    Metric.Builder metric = Metric.newBuilder().setName("up");
    metric.getGaugeBuilder().addDataPoints(point);
    return metric.build();
  }

  @AfterAll
  static void close() {
    gateway.close();
  }

  @TestFactory
  Stream<DynamicTest> requests_fromGrafana_getTheResponsesThatItExpects() throws IOException {
    Map<String, String> places = Map.of("START_UNIX", "" + START, "END_UNIX", "" + END);
    return CapturedRequest.of("prom").stream()
        .map(request ->
            DynamicTest.dynamicTest(
                request.name(),
                () ->
                    request.check(
                        gateway, "/prometheus", places, DecodedPrometheusResponse::read)));
  }
}
