package io.heliograph.gateway;

import static io.heliograph.gateway.PrometheusFixture.END;
import static io.heliograph.gateway.PrometheusFixture.START;
import static io.heliograph.gateway.PrometheusFixture.encoded;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.ingestlog.Signal;
import io.heliograph.query.Telemetry;
import io.opentelemetry.proto.metrics.v1.Histogram;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The list endpoints: series, labels, exemplars, metadata, counts. */
class PrometheusListsTest {

  private static final String ONE_SERIES = "match%5B%5D=";

  @TempDir static Path directory;

  private static PrometheusFixture prometheus;

  @BeforeAll
  static void open() {
    prometheus = new PrometheusFixture(directory);
  }

  @AfterAll
  static void close() {
    prometheus.close();
  }

  @Test
  void series_haveTheLabelsOfQueries() throws Exception {
    assertThat(prometheus.data("series?" + ONE_SERIES + "queue_usage_ratio"))
        .isEqualTo(
            "[{\"__name__\":\"queue_usage_ratio\",\"instance\":\"gateway-1\","
                + "\"job\":\"gateway\"}]");
    assertThat(prometheus.get("series").statusCode()).isEqualTo(400);
    assertThat(prometheus.get("series?" + ONE_SERIES + encoded("{}")).statusCode()).isEqualTo(400);
  }

  @Test
  void series_ofHistogramsAndSummaries_haveTheirBoundaries() throws Exception {
    assertThat(prometheus.data("series?" + ONE_SERIES + "order_latency_seconds_bucket"))
        .contains("\"le\":\"1\"", "\"le\":\"2\"", "\"le\":\"+Inf\"");
    assertThat(prometheus.data("label/le/values")).isEqualTo("[\"+Inf\",\"1\",\"2\"]");
    assertThat(prometheus.data("label/quantile/values")).isEqualTo("[\"0.5\",\"0.99\"]");
    assertThat(
            prometheus.data(
                "label/__name__/values?" + ONE_SERIES + encoded("{le=\"2\",job=\"gateway\"}")))
        .isEqualTo("[\"order_latency_seconds_bucket\"]");
  }

  /** A service that ended early is listed with the bounds of the active ones. */
  @Test
  void series_withoutNewPoints_haveTheBoundariesOfTheOthers(@TempDir Path other) throws Exception {
    try (PrometheusFixture fixture = new PrometheusFixture(other)) {
      fixture.queries.send(Signal.METRICS, GatewayFixture.TENANT, latency("old", START, 8));
      fixture.queries.send(Signal.METRICS, GatewayFixture.TENANT, latency("new", END, 4));
      fixture.queries.tick();

      String ofOld = ONE_SERIES + encoded("latency_bucket{job=\"old\"}");
      assertThat(fixture.data("label/le/values?" + ofOld)).isEqualTo("[\"+Inf\",\"4\"]");
      assertThat(fixture.data("label/le/values?end=" + (START + 1) + "&" + ofOld))
          .isEqualTo("[\"+Inf\",\"8\"]");
    }
  }

  private static MetricsData latency(String service, long time, double bound) {
    return MetricsData.newBuilder()
        .addResourceMetrics(
            Telemetry.metrics(
                service,
                Metric.newBuilder()
                    .setName("latency")
                    .setHistogram(
                        Histogram.newBuilder()
                            .addDataPoints(
                                HistogramDataPoint.newBuilder()
                                    .setTimeUnixNano(time * 1_000_000_000L)
                                    .addExplicitBounds(bound)
                                    .addBucketCounts(1)
                                    .addBucketCounts(0)
                                    .setCount(1)))
                    .build()))
        .build();
  }

  @Test
  void labels_areThoseOfTheSeriesThatMatch() throws Exception {
    assertThat(prometheus.data("labels?" + ONE_SERIES + "orders_placed_total"))
        .isEqualTo("[\"__name__\",\"instance\",\"job\",\"venue_name\"]");
    assertThat(prometheus.data("labels")).contains("\"le\"", "\"quantile\"", "\"host_name\"");
    HttpResponse<String> posted =
        prometheus.post(
            "labels?" + ONE_SERIES + "fill_size",
            ONE_SERIES + "queue_usage_ratio&" + ONE_SERIES + "orders_placed_total");
    assertThat(posted.body()).contains("\"quantile\"", "\"venue_name\"").doesNotContain("\"le\"");
  }

  @Test
  void values_ofANameThatIsEscaped_areFound() throws Exception {
    assertThat(prometheus.data("label/U__venue__name/values")).isEqualTo("[\"xetra\"]");
    assertThat(prometheus.data("label/U__venue_2e_name/values")).isEqualTo("[\"xetra\"]");
    assertThat(prometheus.data("label/U__venue_name/values")).isEqualTo("[]");
    assertThat(prometheus.data("label/service_name/values")).isEqualTo("[\"gateway\"]");
  }

  @Test
  void names_ofMetrics_areListedWithTheirParts() throws Exception {
    assertThat(prometheus.data("label/__name__/values"))
        .isEqualTo(
            "[\"fill_size\",\"fill_size_count\",\"fill_size_sum\",\"order_latency_seconds\","
                + "\"order_latency_seconds_bucket\",\"order_latency_seconds_count\","
                + "\"order_latency_seconds_sum\",\"orders_cancelled_total\","
                + "\"orders_placed_total\",\"queue_usage_ratio\",\"target_info\",\"wait\"]");
    String some = encoded("{__name__=~\".*(info|usage).*\"}");
    assertThat(prometheus.data("label/__name__/values?" + ONE_SERIES + some))
        .isEqualTo("[\"queue_usage_ratio\",\"target_info\"]");
  }

  @Test
  void lists_endAtTheirLimitAndRange() throws Exception {
    assertThat(prometheus.get("label/__name__/values?limit=1").body())
        .isEqualTo(
            "{\"status\":\"success\",\"data\":[\"fill_size\"],"
                + "\"warnings\":[\"results truncated due to limit\"]}");
    assertThat(prometheus.data("labels?start=" + (END + 3600))).isEqualTo("[]");
    assertThat(prometheus.data("labels?end=1")).isEqualTo("[]");
    assertThat(prometheus.data("labels?start=5&end=1")).isEqualTo("[]");
    String always = "start=-292273086-05-16T16:47:06Z&end=292277025-08-18T07:12:54.999999999Z";
    assertThat(prometheus.data("labels?" + always)).contains("\"job\"");
  }

  @Test
  void exemplars_belongToTheBucketThatTheyFallInto() throws Exception {
    String ofOne = "query_exemplars?start=%d&end=%d&query=".formatted(END - 30, END);
    String quantile = "histogram_quantile(0.9, rate(order_latency_seconds_bucket[5m] offset 1h))";
    assertThat(prometheus.data(ofOne + encoded(quantile)))
        .isEqualTo(
            "[{\"seriesLabels\":{\"__name__\":\"order_latency_seconds_bucket\","
                + "\"instance\":\"gateway-1\",\"job\":\"gateway\",\"le\":\"2\"},\"exemplars\":[{"
                + "\"labels\":{\"client.id\":\"c7\",\"span_id\":\""
                + Telemetry.spanIdText(0, 1)
                + "\",\"trace_id\":\""
                + Telemetry.traceIdText(0)
                + "\"},\"value\":\"1.5\",\"timestamp\":"
                + (END - 1)
                + ".500}]}]");
    assertThat(prometheus.data(ofOne + encoded("order_latency_seconds + orders_placed_total")))
        .contains("\"__name__\":\"order_latency_seconds\"", "\"__name__\":\"orders_placed_total\"");
    assertThat(prometheus.data(ofOne + encoded("order_latency_seconds_bucket{le=\"1\"}")))
        .isEqualTo("[]");
    assertThat(prometheus.data(ofOne + "order_latency_seconds_count")).isEqualTo("[]");
  }

  @Test
  void exemplars_ofAnExpressionWithoutSelector_haveNoContent() throws Exception {
    assertThat(prometheus.get("query_exemplars?query=" + encoded("1 + 1")).statusCode())
        .isEqualTo(204);
    assertThat(prometheus.get("query_exemplars?query=up&start=2&end=1").statusCode())
        .isEqualTo(400);
  }

  @Test
  void metadata_usesPrometheusTerms() throws Exception {
    assertThat(prometheus.data("metadata?metric=order_latency_seconds"))
        .isEqualTo(
            "{\"order_latency_seconds\":[{\"type\":\"histogram\",\"unit\":\"seconds\","
                + "\"help\":\"until the venue answers\"}]}");
    assertThat(prometheus.data("metadata?metric=orders_placed_total"))
        .isEqualTo(
            "{\"orders_placed_total\":[{\"type\":\"counter\",\"unit\":\"\",\"help\":\"\"}]}");
    assertThat(prometheus.data("metadata?limit=1"))
        .startsWith("{\"fill_size\":")
        .doesNotContain("order");
  }

  @Test
  void otherPaths_respondAsPrometheusDoes() throws Exception {
    assertThat(prometheus.data("status/buildinfo")).contains("\"version\":\"3.");
    assertThat(prometheus.data("status/tsdb")).startsWith("{\"headStats\":{\"numSeries\":");
    assertThat(prometheus.get("status/tsdb?limit=10001").statusCode()).isEqualTo(400);
    assertThat(prometheus.data("features"))
        .contains("\"rate\":true", "\"limitk\":true", "\"native_histograms\":true");
    for (String path : List.of("targets", "scrape_pools", "status/config", "status/flags")) {
      assertThat(prometheus.data(path)).startsWith("{");
    }
  }
}
