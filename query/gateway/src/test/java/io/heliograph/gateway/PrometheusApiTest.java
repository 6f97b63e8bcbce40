package io.heliograph.gateway;

import static io.heliograph.gateway.PrometheusFixture.END;
import static io.heliograph.gateway.PrometheusFixture.START;
import static io.heliograph.gateway.PrometheusFixture.encoded;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Queries as Prometheus clients send them. */
class PrometheusApiTest {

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

  private static HttpResponse<String> get(String path) throws Exception {
    return prometheus.get(path);
  }

  private static String queried(String query) throws Exception {
    return prometheus.queried(query);
  }

  private static String vector(String series) {
    return "{\"resultType\":\"vector\",\"result\":[" + series + "]}";
  }

  private static String one(String labels, String value) {
    return vector("{\"metric\":{" + labels + "},\"value\":[" + END + ",\"" + value + "\"]}");
  }

  @Test
  void metric_hasTheNameAndLabelsThatPrometheusGivesIt() throws Exception {
    assertThat(queried("orders_placed_total"))
        .isEqualTo(
            one(
                "\"__name__\":\"orders_placed_total\",\"instance\":\"gateway-1\","
                    + "\"job\":\"gateway\",\"venue_name\":\"xetra\"",
                "1200"));
    assertThat(queried("queue_usage_ratio")).contains("\"0.25\"");
  }

  @Test
  void selector_understandsTheNamesOfOtlp() throws Exception {
    assertThat(queried("sum({\"orders.placed\", \"host.name\"=\"host-gateway\"})"))
        .isEqualTo(one("", "1200"));
    assertThat(queried("sum({\"orders.placed\", host_name=\"host-orders\"})"))
        .isEqualTo(vector(""));
    assertThat(queried("count(orders_placed_total{venue_name=~\"x.*\",job=\"gateway\"})"))
        .isEqualTo(one("", "1"));
  }

  @Test
  void rate_isExactForBothTemporalities() throws Exception {
    assertThat(queried("sum(rate(orders_placed_total[5m]))")).isEqualTo(one("", "2"));
    assertThat(queried("sum(increase(orders_cancelled_total[5m]))")).isEqualTo(one("", "150"));
  }

  @Test
  void histogram_isClassicAndNative() throws Exception {
    assertThat(
            queried(
                "histogram_quantile(0.75, sum by (le) (rate(order_latency_seconds_bucket[5m])))"))
        .isEqualTo(one("", "1.5"));
    assertThat(queried("histogram_quantile(0.75, sum(rate(order_latency_seconds[5m])))"))
        .isEqualTo(one("", "1.5"));
    assertThat(queried("sum(order_latency_seconds_count)")).isEqualTo(one("", "200"));
    assertThat(queried("sum(wait)"))
        .isEqualTo(
            vector(
                "{\"metric\":{},\"histogram\":["
                    + END
                    + ",{\"count\":\"40\",\"sum\":\"60\",\"buckets\":["
                    + "[0,\"1\",\"1.189207115002721\",\"10\"],"
                    + "[0,\"1.189207115002721\",\"1.414213562373095\",\"10\"],"
                    + "[0,\"1.414213562373095\",\"1.6817928305074288\",\"10\"],"
                    + "[0,\"1.6817928305074288\",\"2\",\"10\"]]}]}"));
  }

  @Test
  void targetInfo_describesTheResource() throws Exception {
    assertThat(queried("info(orders_placed_total)")).contains("\"host_name\":\"host-gateway\"");
  }

  @Test
  void rangeQuery_byForm_givesAValueAtEachStep() throws Exception {
    String form =
        "query=%s&start=%d&end=%s&step=1m"
            .formatted(encoded("sum(orders_placed_total)"), START, "2026-10-01T12:02:00Z");

    assertThat(prometheus.post("query_range", form).body())
        .isEqualTo(
            "{\"status\":\"success\",\"data\":{\"resultType\":\"matrix\",\"result\":["
                + "{\"metric\":{},\"values\":[[%d,\"0\"],[%d,\"120\"],[%d,\"240\"]]}]}}"
                    .formatted(START, START + 60, START + 120));
  }

  @Test
  void scalarsAndStrings_haveNoLabels() throws Exception {
    assertThat(queried("1 + 1"))
        .isEqualTo("{\"resultType\":\"scalar\",\"result\":[" + END + ",\"2\"]}");
    assertThat(queried("1e30")).contains("\"1000000000000000000000000000000\"");
    assertThat(queried("\"text\""))
        .isEqualTo("{\"resultType\":\"string\",\"result\":[" + END + ",\"text\"]}");
  }

  @Test
  void statistics_areCountedOnRequest() throws Exception {
    String query =
        "query?time=" + END + "&query=" + encoded("sum_over_time(queue_usage_ratio[5m])");
    assertThat(get(query).body()).doesNotContain("stats");
    assertThat(get(query + "&stats=true").body())
        .contains("\"stats\":{\"timings\":{\"evalTotalTime\":")
        .contains("\"totalQueryableSamples\":5,")
        .doesNotContain("PerStep");
    assertThat(get(query + "&stats=all").body())
        .contains("\"totalQueryableSamplesPerStep\":[[" + END + ",5]]")
        .contains(
            "\"parts\":[{\"depth\":0,\"expression\":\"sum_over_time(queue_usage_ratio[5m])\","
                + "\"series\":1,\"seconds\":");
    assertThat(get(query + "&stats=some").body()).contains("stats").contains("warnings");
  }

  @Test
  void lookback_limitsTheAgeOfAValue() throws Exception {
    String later = "query?query=queue_usage_ratio&time=" + (END + 400);
    assertThat(get(later).body()).contains("\"result\":[]");
    assertThat(get(later + "&lookback_delta=10m").body()).contains("0.25");
  }

  @Test
  void query_beyondItsTimeout_reportsTheTimeout() throws Exception {
    HttpResponse<String> response =
        get("query?timeout=0.000001&query=" + encoded("count({__name__=~\".+\"})"));
    assertThat(response.statusCode()).isEqualTo(503);
    assertThat(response.body())
        .contains("\"errorType\":\"timeout\"")
        .contains("exceeded the requested timeout");
    assertThat(get("query?query=1&timeout=x").body()).contains("valid duration");
  }

  @Test
  void limit_truncatesTheResponse_withAWarning() throws Exception {
    String body =
        get("query?limit=1&time=" + END + "&query=" + encoded("orders_placed_total or wait"))
            .body();
    assertThat(body)
        .contains("orders_placed_total")
        .doesNotContain("\"wait\"")
        .contains("\"warnings\":[\"results truncated due to limit\"]");
  }

  @Test
  void annotations_areInTheResponse() throws Exception {
    assertThat(get("query?time=" + END + "&query=" + encoded("rate(queue_usage_ratio[5m])")).body())
        .contains("\"infos\":[\"PromQL info: metric might not be a counter");
  }

  @Test
  void invalidQuery_isReportedWithItsPosition() throws Exception {
    HttpResponse<String> malformed = get("query?query=" + encoded("sum(up"));
    assertThat(malformed.statusCode()).isEqualTo(400);
    assertThat(malformed.body())
        .startsWith(
            "{\"status\":\"error\",\"errorType\":\"bad_data\","
                + "\"error\":\"invalid parameter \\\"query\\\": 1:");

    HttpResponse<String> failed =
        get(
            "query?time="
                + END
                + "&query="
                + encoded("wait + on() {__name__=~\"order_latency_seconds_(count|sum)\"}"));
    assertThat(failed.statusCode()).isEqualTo(422);
    assertThat(failed.body()).contains("\"execution\"").contains("found duplicate series");
  }

  @Test
  void range_withTooManySteps_isRejected() throws Exception {
    HttpResponse<String> response = get("query_range?query=up&start=0&end=11001&step=1");
    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).contains("exceeded maximum resolution of 11,000 points");
    assertThat(get("query_range?query=up&start=1&end=2&step=0").statusCode()).isEqualTo(400);
    assertThat(get("query_range?query=up&start=2&end=1&step=1").statusCode()).isEqualTo(400);
    assertThat(get("query_range?query=up&start=x&end=1&step=1").body()).contains("valid timestamp");
  }

  @Test
  void expression_isWrittenAsPrometheusWritesIt() throws Exception {
    assertThat(prometheus.data("format_query?query=" + encoded("sum(a)by(b)")))
        .isEqualTo("\"sum by (b) (a)\"");
    assertThat(prometheus.data("parse_query?query=" + encoded("-a")))
        .isEqualTo(
            "{\"expr\":{\"anchored\":false,\"matchers\":[{\"name\":\"__name__\",\"type\":\"=\","
                + "\"value\":\"a\"}],\"name\":\"a\",\"offset\":0,\"offsetExpr\":null,"
                + "\"smoothed\":false,\"startOrEnd\":null,\"timestamp\":null,"
                + "\"type\":\"vectorSelector\"},\"op\":\"-\",\"type\":\"unaryExpr\"}");
    assertThat(get("parse_query?query=" + encoded("sum(")).statusCode()).isEqualTo(400);
  }

  @Test
  void unsupportedPath_isReported() throws Exception {
    HttpResponse<String> response = get("status/self_metrics");
    assertThat(response.statusCode()).isEqualTo(404);
    assertThat(response.body()).contains("\"errorType\":\"not_found\"").contains("self_metrics");
    assertThat(prometheus.post("metadata", "").statusCode()).isEqualTo(404);
  }
}
