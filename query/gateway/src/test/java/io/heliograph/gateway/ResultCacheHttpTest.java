package io.heliograph.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.query.Telemetry;
import io.heliograph.query.cache.ResultCacheStatistics;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The result cache as clients of the HTTP APIs control it. */
class ResultCacheHttpTest {

  private static final long START = Telemetry.START.getEpochSecond();
  private static final String RANGE = "&step=60&start=" + (START - 593) + "&end=" + (START + 607);
  private static final String PROMETHEUS = "/prometheus/api/v1/query_range?query=up" + RANGE;
  private static final String LOKI =
      "/loki/loki/api/v1/query_range?query=" + encoded("sum(count_over_time({}[1h]))") + RANGE;
  private static final String TEMPO =
      "/tempo/api/metrics/query_range?q=" + encoded("{} | rate()") + RANGE;

  private static GatewayFixture gateway;

  @BeforeAll
  static void start(@TempDir Path directory) {
    gateway = new GatewayFixture(directory);
    Telemetry.send(gateway);
  }

  @AfterAll
  static void stop() {
    gateway.close();
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, UTF_8);
  }

  /** The number of lookups that a successful request causes. */
  private static long lookups(HttpRequest.Builder request) throws Exception {
    long before = lookups();
    HttpResponse<String> response = gateway.send(request);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return lookups() - before;
  }

  private static long lookups() {
    ResultCacheStatistics statistics = gateway.cacheStatistics();
    return statistics.hits() + statistics.partialHits() + statistics.misses();
  }

  @Test
  void header_and_parameter_bypass_the_cache() throws Exception {
    for (String path : List.of(PROMETHEUS, LOKI, TEMPO)) {
      assertThat(lookups(gateway.at(path))).as(path).isOne();
      assertThat(lookups(gateway.at(path + "&nocache=0"))).as(path).isOne();
      assertThat(lookups(gateway.at(path + "&nocache=1"))).as(path).isZero();
      assertThat(lookups(gateway.at(path, "Cache-Control", "no-cache"))).as(path).isZero();
    }
  }

  @Test
  void parameter_in_a_posted_form_bypasses_the_cache() throws Exception {
    for (String path : List.of(PROMETHEUS, LOKI)) {
      HttpRequest.Builder form =
          gateway
              .at(path)
              .setHeader("Content-Type", "application/x-www-form-urlencoded")
              .POST(HttpRequest.BodyPublishers.ofString("nocache=1"));
      assertThat(lookups(form)).as(path).isZero();
    }
  }

  @Test
  void own_api_takes_the_parameter() throws Exception {
    HttpRequest.BodyPublisher query =
        HttpRequest.BodyPublishers.ofString("{\"query\":\"up\",\"startUnixNano\":\"1000000\"}");

    assertThat(lookups(gateway.request("/MetricService/Query").POST(query))).isOne();
    assertThat(lookups(gateway.request("/MetricService/Query?nocache=1").POST(query))).isZero();
    assertThat(lookups(gateway.request("/services?nocache=1"))).isZero();
  }

  @Test
  void request_for_statistics_evaluates_all_steps() throws Exception {
    assertThat(lookups(gateway.at(PROMETHEUS + "&stats=all"))).isZero();
  }
}
