package io.heliograph.gateway;

import static io.opentelemetry.proto.metrics.v1.AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE;
import static io.opentelemetry.proto.metrics.v1.AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.Telemetry;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Exemplar;
import io.opentelemetry.proto.metrics.v1.ExponentialHistogram;
import io.opentelemetry.proto.metrics.v1.ExponentialHistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Gauge;
import io.opentelemetry.proto.metrics.v1.Histogram;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import io.opentelemetry.proto.metrics.v1.Sum;
import io.opentelemetry.proto.metrics.v1.Summary;
import io.opentelemetry.proto.metrics.v1.SummaryDataPoint;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;

/**
 * Prometheus's HTTP API over metrics that came as OTLP: ten minutes with a point in each, of every
 * type of metric.
 */
final class PrometheusFixture implements AutoCloseable {

  static final long START = Telemetry.START.getEpochSecond();
  static final long END = START + 600;

  private static final int POINTS = 11;

  final GatewayFixture queries;

  PrometheusFixture(Path directory) {
    queries = new GatewayFixture(directory);
    for (int i = 0; i < POINTS; i++) {
      queries.send(Signal.METRICS, GatewayFixture.TENANT, metrics(i));
    }
    queries.tick();
  }

  private static MetricsData metrics(int minute) {
    long time = (START + 60L * minute) * 1_000_000_000L;
    NumberDataPoint.Builder point = NumberDataPoint.newBuilder().setTimeUnixNano(time);
    return MetricsData.newBuilder()
        .addResourceMetrics(
            ResourceMetrics.newBuilder()
                .setResource(Telemetry.resource("gateway"))
                .addScopeMetrics(
                    ScopeMetrics.newBuilder()
                        .addMetrics(
                            sum(
                                "orders.placed",
                                AGGREGATION_TEMPORALITY_CUMULATIVE,
                                point
                                    .clone()
                                    .setStartTimeUnixNano(START * 1_000_000_000L)
                                    .setAsInt(120L * minute)
                                    .addAttributes(Telemetry.text("venue.name", "xetra"))
                                    .addExemplars(exemplar(time, minute))))
                        .addMetrics(
                            sum(
                                "orders.cancelled",
                                AGGREGATION_TEMPORALITY_DELTA,
                                point
                                    .clone()
                                    .setStartTimeUnixNano(time - 60_000_000_000L)
                                    .setAsInt(30)))
                        .addMetrics(
                            Metric.newBuilder()
                                .setName("queue.usage")
                                .setUnit("1")
                                .setGauge(
                                    Gauge.newBuilder()
                                        .addDataPoints(point.clone().setAsDouble(0.25))))
                        .addMetrics(latency(time, minute))
                        .addMetrics(waiting(time, minute))
                        .addMetrics(fill(time))))
        .build();
  }

  private static Metric sum(
      String name, AggregationTemporality temporality, NumberDataPoint.Builder point) {
    return Metric.newBuilder()
        .setName(name)
        .setUnit("{order}")
        .setSum(
            Sum.newBuilder()
                .setIsMonotonic(true)
                .setAggregationTemporality(temporality)
                .addDataPoints(point))
        .build();
  }

  private static Exemplar exemplar(long time, double value) {
    return Exemplar.newBuilder()
        .setTimeUnixNano(time)
        .setAsDouble(value)
        .setTraceId(Telemetry.traceId(0))
        .setSpanId(ByteString.fromHex(Telemetry.spanIdText(0, 1)))
        .addFilteredAttributes(Telemetry.text("client.id", "c7"))
        .build();
  }

  /** Ten observations a minute up to 1 s, and ten up to 2 s, with an exemplar of 1.5 s. */
  private static Metric latency(long time, int minute) {
    return Metric.newBuilder()
        .setName("order.latency")
        .setUnit("s")
        .setDescription("until the venue answers")
        .setHistogram(
            Histogram.newBuilder()
                .setAggregationTemporality(AGGREGATION_TEMPORALITY_CUMULATIVE)
                .addDataPoints(
                    HistogramDataPoint.newBuilder()
                        .setTimeUnixNano(time)
                        .setCount(20L * minute)
                        .setSum(20.0 * minute)
                        .addExplicitBounds(1)
                        .addExplicitBounds(2)
                        .addBucketCounts(10L * minute)
                        .addBucketCounts(10L * minute)
                        .addBucketCounts(0)
                        .addExemplars(exemplar(time - 500_000_000, 1.5))))
        .build();
  }

  /** Four observations a minute between 1 and 2, in sixteenths of a power of two. */
  private static Metric waiting(long time, int minute) {
    ExponentialHistogramDataPoint.Buckets.Builder buckets =
        ExponentialHistogramDataPoint.Buckets.newBuilder();
    for (int i = 0; i < 4; i++) {
      buckets.addBucketCounts(minute);
    }
    return Metric.newBuilder()
        .setName("wait")
        .setExponentialHistogram(
            ExponentialHistogram.newBuilder()
                .setAggregationTemporality(AGGREGATION_TEMPORALITY_CUMULATIVE)
                .addDataPoints(
                    ExponentialHistogramDataPoint.newBuilder()
                        .setTimeUnixNano(time)
                        .setScale(2)
                        .setCount(4L * minute)
                        .setSum(6.0 * minute)
                        .setPositive(buckets)))
        .build();
  }

  private static Metric fill(long time) {
    return Metric.newBuilder()
        .setName("fill.size")
        .setSummary(
            Summary.newBuilder()
                .addDataPoints(
                    SummaryDataPoint.newBuilder()
                        .setTimeUnixNano(time)
                        .setCount(4)
                        .setSum(40)
                        .addQuantileValues(quantile(0.5, 9))
                        .addQuantileValues(quantile(0.99, 12))))
        .build();
  }

  private static SummaryDataPoint.ValueAtQuantile.Builder quantile(double quantile, double value) {
    return SummaryDataPoint.ValueAtQuantile.newBuilder().setQuantile(quantile).setValue(value);
  }

  /**
   * @param path the path below the API's root, with its parameters
   */
  HttpResponse<String> get(String path) throws Exception {
    return queries.send(HttpRequest.newBuilder(uri(path)));
  }

  /** Posts a form. */
  HttpResponse<String> post(String path, String form) throws Exception {
    return queries.send(
        HttpRequest.newBuilder(uri(path))
            .header("content-type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString(form)));
  }

  private URI uri(String path) {
    return URI.create("http://127.0.0.1:" + queries.port() + "/prometheus/api/v1/" + path);
  }

  static String encoded(String text) {
    return URLEncoder.encode(text, UTF_8);
  }

  /** The {@code data} member of a response that has no other. */
  String data(String path) throws Exception {
    HttpResponse<String> response = get(path);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    assertThat(response.body()).startsWith("{\"status\":\"success\",\"data\":").endsWith("}");
    return response.body().replaceAll("^\\{\"status\":\"success\",\"data\":(.*)}$", "$1");
  }

  /** The {@code data} member of an instant query at {@link #END}. */
  String queried(String query) throws Exception {
    return data("query?time=" + END + "&query=" + encoded(query));
  }

  @Override
  public void close() {
    queries.close();
  }
}
