package io.heliograph.gateway.loki;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.gateway.GatewayFixture;
import io.heliograph.gateway.bridge.IncompleteHeader;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.Telemetry;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.SeverityNumber;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Loki's API over the lines of two services: the shop writes JSON each second, the bank pairs in
 * the first two.
 */
class LokiApiTest {

  private static final long SECOND = 1_000_000_000;
  private static final long START = Telemetry.START_UNIX_NANOS;
  private static final long START_SECONDS = START / SECOND;
  private static final int LINES = 10;

  /** The time range of the ten seconds of lines. */
  private static final String RANGE = "start=" + START + "&end=" + (START + LINES * SECOND);

  private static final String SHOP =
      "\"host_name\":\"host-shop\",\"service_instance_id\":\"shop-1\",\"service_name\":\"shop\"";

  /** A tenant with one line per millisecond, more than one batch of a filtered read. */
  private static final String BUSY = "busy";

  @TempDir static Path directory;

  private static GatewayFixture gateway;

  @BeforeAll
  static void send() {
    gateway = new GatewayFixture(directory);
    List<LogRecord> ofShop = new ArrayList<>();
    for (int i = 0; i < LINES; i++) {
      ofShop.add(record(i, "{\"user\":{\"id\":%d},\"took\":\"%dms\"}".formatted(i, i + 10)));
    }
    gateway.send(Signal.LOGS, GatewayFixture.TENANT, Telemetry.logs("shop", ofShop));
    gateway.send(
        Signal.LOGS,
        GatewayFixture.TENANT,
        Telemetry.logs("bank", List.of(record(0, "size=5KB"), record(1, "size=12MB"))));
    gateway.send(Signal.LOGS, BUSY, Telemetry.noise());
    gateway.tick();
  }

  private static LogRecord record(int second, String line) {
    return LogRecord.newBuilder()
        .setTimeUnixNano(START + second * SECOND)
        .setSeverityNumber(SeverityNumber.SEVERITY_NUMBER_WARN)
        .setBody(AnyValue.newBuilder().setStringValue(line))
        .build();
  }

  @AfterAll
  static void close() {
    gateway.close();
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, UTF_8);
  }

  private static HttpResponse<String> get(String path, String... headers) throws Exception {
    return gateway.send(gateway.at("/loki" + path, headers));
  }

  private static String body(String path) throws Exception {
    HttpResponse<String> response = get("/loki/api/v1" + path);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    assertThat(response.headers().firstValue("content-type"))
        .hasValue("application/json; charset=utf-8");
    return response.body();
  }

  private static String lines(String query, String parameters) throws Exception {
    return body("/query_range?" + RANGE + "&query=" + encoded(query) + parameters);
  }

  /** Grafana's test of a data source. */
  @Test
  void query_ofConstants_isEvaluatedAtAnyTime() throws Exception {
    assertThat(body("/query?query=vector(1)%2Bvector(1)&time=4000000000"))
        .startsWith(
            "{\"status\":\"success\",\"data\":{\"resultType\":\"vector\","
                + "\"result\":[{\"metric\":{},\"value\":[4000000000,\"2\"]}],\"stats\":{");
    assertThat(body("/query?query=1%2B1&time=5"))
        .contains("\"resultType\":\"scalar\",\"result\":[5,\"2\"]");
  }

  @Test
  void query_forLinesAtOneTime_isRejected() throws Exception {
    HttpResponse<String> response = get("/loki/api/v1/query?query=%7B%7D");
    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.headers().firstValue("content-type")).hasValue("text/plain; charset=utf-8");
    assertThat(response.body()).startsWith("query: log queries are not supported");
  }

  @Test
  void invalidQuery_isReportedWithItsPosition() throws Exception {
    HttpResponse<String> response = get("/loki/api/v1/query_range?query=%7Ba%3D");
    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).startsWith("query: parse error at line 1, col 4");
  }

  @Test
  void lines_ofOneStream_areTogether() throws Exception {
    String labels =
        "{\"detected_level\":\"warn\","
            + SHOP.replace(
                "\"service_i", "\"scope_name\":\"trading\",\"scope_version\":\"1\",\"service_i")
            + ",\"severity_number\":\"13\"}";
    assertThat(lines("{service_name=\"shop\"} | line_format \"x\"", "&limit=2"))
        .startsWith(
            "{\"status\":\"success\",\"data\":{\"resultType\":\"streams\",\"result\":[{\"stream\":"
                + labels
                + ",\"values\":[[\""
                + (START + 9 * SECOND)
                + "\",\"x\"],[\""
                + (START + 8 * SECOND)
                + "\",\"x\"]]}],\"stats\":{\"summary\":{");
  }

  @Test
  void lines_withCategorizedLabels_haveTheirOwnLabelsAttached() throws Exception {
    HttpResponse<String> response =
        get(
            "/loki/api/v1/query_range?"
                + RANGE
                + "&limit=1&query="
                + encoded("{service_name=\"shop\"} | json took | drop severity_number"),
            "X-Loki-Response-Encoding-Flags",
            "categorize-labels");
    assertThat(response.body())
        .contains("\"resultType\":\"streams\",\"encodingFlags\":[\"categorize-labels\"],")
        .contains("\"stream\":{" + SHOP + "}")
        .contains(
            "{\"structuredMetadata\":{\"detected_level\":\"warn\",\"scope_name\":\"trading\","
                + "\"scope_version\":\"1\"},\"parsed\":{\"took\":\"19ms\"}}]]");
  }

  @Test
  void lines_withoutOwnLabels_keepTheLabelsElement() throws Exception {
    HttpResponse<String> response =
        get(
            "/loki/api/v1/query_range?"
                + RANGE
                + "&limit=1&query="
                + encoded("{service_name=\"bank\"} | keep service_name"),
            "X-Loki-Response-Encoding-Flags",
            "categorize-labels");
    assertThat(response.body())
        .contains("\"stream\":{\"service_name\":\"bank\"},")
        .contains("\"size=12MB\",{}]]");
  }

  private static String secondsOf(String interval, String direction) throws Exception {
    String found =
        lines(
            "{service_name=\"shop\"} | line_format \"{{ __timestamp__ | unixEpoch }}\" | keep x",
            "&interval=" + interval + "&direction=" + direction);
    List<String> seconds = new ArrayList<>();
    for (int i = 0; i < LINES; i++) {
      if (found.contains("\"" + (START_SECONDS + i) + "\"]")) {
        seconds.add("" + i);
      }
    }
    return String.join(" ", seconds);
  }

  @ParameterizedTest
  @CsvSource({
    "0, forward, 0 1 2 3 4 5 6 7 8 9",
    "3, forward, 0 3 6 9",
    "2500ms, forward, 0 3 6 9",
    "4s, backward, 1 5 9"
  })
  void lines_withAnInterval_areSpacedByIt(String interval, String direction, String seconds)
      throws Exception {
    assertThat(secondsOf(interval, direction)).isEqualTo(seconds);
  }

  @ParameterizedTest
  @CsvSource({"forward, 0 500 1000", "backward, 199 699 1199"})
  void lines_withAnInterval_areFoundHoweverManyAreBetween(String direction, String numbers)
      throws Exception {
    String found =
        get(
                "/loki/api/v1/query_range?interval=0.5&direction="
                    + direction
                    + "&query="
                    + encoded("{} | keep x")
                    + "&"
                    + RANGE,
                "X-Scope-OrgID",
                BUSY)
            .body();
    assertThat(found.split("heartbeat number", -1)).hasSize(4);
    for (String number : numbers.split(" ")) {
      assertThat(found).contains("\"heartbeat number" + number + "\"");
    }
  }

  @Test
  void values_overARange_areSeries() throws Exception {
    String query = "sum by (service_name) (count_over_time({service_name=\"shop\"}[2s]))";
    assertThat(
            body(
                "/query_range?start=%d&end=%d&step=2&query=%s"
                    .formatted(START_SECONDS + 1, START_SECONDS + 3, encoded(query))))
        .contains(
            "{\"resultType\":\"matrix\",\"result\":[{\"metric\":{\"service_name\":\"shop\"},"
                + "\"values\":[[%d,\"2\"],[%d,\"2\"]]}],"
                    .formatted(START_SECONDS + 1, START_SECONDS + 3));
  }

  @Test
  void parameters_areTakenFromAForm() throws Exception {
    HttpResponse<String> response =
        gateway.send(
            gateway
                .at("/loki/loki/api/v1/series", "Content-Type", "application/x-www-form-urlencoded")
                .POST(
                    HttpRequest.BodyPublishers.ofString(
                        RANGE
                            + "&match[]="
                            + encoded("{service_name=\"shop\"}")
                            + "&match[]="
                            + encoded("{host_name=~\".*shop\"}"))));
    assertThat(response.body()).isEqualTo("{\"status\":\"success\",\"data\":[{" + SHOP + "}]}");
  }

  @Test
  void labels_areThoseOfStreams() throws Exception {
    assertThat(body("/labels?" + RANGE))
        .isEqualTo(
            "{\"status\":\"success\","
                + "\"data\":[\"host_name\",\"service_instance_id\",\"service_name\"]}");
    assertThat(body("/label/service_name/values?" + RANGE))
        .isEqualTo("{\"status\":\"success\",\"data\":[\"bank\",\"shop\"]}");
    assertThat(
            body(
                "/label/host_name/values?"
                    + RANGE
                    + "&query="
                    + encoded("{service_name=\"bank\"}")))
        .isEqualTo("{\"status\":\"success\",\"data\":[\"host-bank\"]}");
    assertThat(body("/label/other/values?" + RANGE))
        .isEqualTo("{\"status\":\"success\",\"data\":[]}");
  }

  @Test
  void statistics_countStreamsAndTheirLines() throws Exception {
    assertThat(body("/index/stats?" + RANGE + "&query=" + encoded("{service_name=\"bank\"}")))
        .matches("\\{\"streams\":1,\"chunks\":[0-9]+,\"entries\":2,\"bytes\":17}");
  }

  @Test
  void volume_isGroupedByTheLabelsOfTheSelector() throws Exception {
    long end = START_SECONDS + LINES;
    assertThat(body("/index/volume?" + RANGE + "&query=" + encoded("{service_name=~\".+\"}")))
        .isEqualTo(
            ("{\"status\":\"success\",\"data\":{\"resultType\":\"vector\",\"result\":["
                    + "{\"metric\":{\"service_name\":\"shop\"},\"value\":[%d,\"310\"]},"
                    + "{\"metric\":{\"service_name\":\"bank\"},\"value\":[%d,\"17\"]}]}}")
                .formatted(end, end));
  }

  @Test
  void volume_ofSteps_isTimestampedAtTheirEnds() throws Exception {
    assertThat(
            body(
                "/index/volume_range?step=5&targetLabels=host_name&"
                    + RANGE
                    + "&query="
                    + encoded("{service_name=\"shop\"}")))
        .contains(
            "\"resultType\":\"matrix\",\"result\":[{\"metric\":{\"host_name\":\"host-shop\"},")
        .contains(
            "\"values\":[[%d,\"155\"],[%d,\"155\"]]"
                .formatted(START_SECONDS + 5, START_SECONDS + 10));
  }

  @Test
  void volume_byLabels_isReportedForEachName() throws Exception {
    assertThat(
            body("/index/volume?limit=1&aggregateBy=labels&" + RANGE + "&query=" + encoded("{}")))
        .contains("\"result\":[{\"metric\":{\"host_name\":\"\"},\"value\":[")
        .contains(",\"327\"]}]");
  }

  @Test
  void detectedLabels_haveUsefulValues() throws Exception {
    assertThat(body("/detected_labels?" + RANGE))
        .isEqualTo(
            "{\"detectedLabels\":[{\"label\":\"host_name\",\"cardinality\":2},"
                + "{\"label\":\"service_instance_id\",\"cardinality\":2},"
                + "{\"label\":\"service_name\",\"cardinality\":2}]}");
  }

  @Test
  void detectedFields_haveTypesAndParsers() throws Exception {
    assertThat(body("/detected_fields?" + RANGE))
        .startsWith("{\"fields\":[{\"label\":\"detected_level\",")
        .contains(
            "{\"label\":\"severity_number\",\"type\":\"int\",\"cardinality\":1,\"parsers\":null}")
        .contains(
            "{\"label\":\"size\",\"type\":\"bytes\",\"cardinality\":2,\"parsers\":[\"logfmt\"]}")
        .contains(
            "{\"label\":\"took\",\"type\":\"duration\",\"cardinality\":10,\"parsers\":[\"json\"],"
                + "\"jsonPath\":[\"took\"]}")
        .contains(
            "{\"label\":\"user_id\",\"type\":\"int\",\"cardinality\":10,\"parsers\":[\"json\"],"
                + "\"jsonPath\":[\"user\",\"id\"]}")
        .endsWith("],\"limit\":1000}");
  }

  @Test
  void detectedField_hasValues() throws Exception {
    assertThat(body("/detected_field/size/values?" + RANGE))
        .isEqualTo("{\"values\":[\"12MB\",\"5KB\"],\"limit\":1000}");
    assertThat(body("/detected_field/user_id/values?limit=2&" + RANGE))
        .isEqualTo("{\"values\":[\"0\",\"1\"],\"limit\":2}");
  }

  @Test
  void patterns_haveACaptureWhereLinesDiffer() throws Exception {
    assertThat(body("/patterns?step=5&" + RANGE + "&query=" + encoded("{service_name=\"shop\"}")))
        .isEqualTo(
            ("{\"status\":\"success\",\"data\":[{\"pattern\":\"{\\\"user\\\":{\\\"id\\\":<_>},"
                    + "\\\"took\\\":\\\"<_>\\\"}\",\"level\":\"warn\",\"samples\":[[%d,5],[%d,5]]}]}")
                .formatted(START_SECONDS, START_SECONDS + 5));
  }

  @Test
  void patterns_coverOnlyLinesThatPassTheFilters() throws Exception {
    String filtered = "{service_name=\"shop\"} |= `\"id\":3` | json | user_id=\"3\"";
    assertThat(body("/patterns?step=10&" + RANGE + "&query=" + encoded(filtered)))
        .endsWith("\"samples\":[[%d,1]]}]}".formatted(START_SECONDS));
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '`',
      value = {
        "{}, shop bank",
        "{service_name!=\"shop\"}, bank",
        "{service_name=~\"b.+\"}, bank",
        "{service_name!~\"b.+\"}, shop",
        "`{service_name=~\"shop|bank\", host_name=\"host-bank\"}`, bank",
        "{service_name=\"unknown_service\"}, ``",
        "{absent=\"\"}, shop bank",
        "{absent=~\".+\"}, ``",
        "{service_name!=\"\"}, shop bank"
      })
  void patterns_areThoseOfTheSelectedStreams(String selector, String services) throws Exception {
    String found = body("/patterns?" + RANGE + "&query=" + encoded(selector));
    assertThat(found.contains("took")).isEqualTo(services.contains("shop"));
    assertThat(found.contains("size")).isEqualTo(services.contains("bank"));
  }

  @Test
  void formatQuery_reformatsIt() throws Exception {
    assertThat(body("/format_query?query=" + encoded("{a=\"b\"}|json")))
        .isEqualTo("{\"status\":\"success\",\"data\":\"{a=\\\"b\\\"} | json\"}");
    HttpResponse<String> wrong = get("/loki/api/v1/format_query?query=%7B");
    assertThat(wrong.statusCode()).isEqualTo(400);
    assertThat(wrong.body())
        .startsWith("{\"status\":\"invalid-query\",\"error\":\"parse error at ");
  }

  @Test
  void server_reportsItsBuildInfo() throws Exception {
    assertThat(body("/status/buildinfo")).startsWith("{\"version\":\"3.");
    assertThat(body("/drilldown-limits")).contains("\"volume_enabled\":true");
    assertThat(get("/ready").body()).isEqualTo("ready");
    assertThat(get("/loki/api/v1/rules").statusCode()).isEqualTo(404);
  }

  @Test
  void rules_and_alerts_are_empty_lists_that_cannot_be_edited() throws Exception {
    assertThat(get("/prometheus/api/v1/rules").body())
        .isEqualTo("{\"status\":\"success\",\"data\":{\"groups\":[]}}");
    assertThat(get("/prometheus/api/v1/alerts").body()).contains("\"alerts\":[]");
    assertThat(get("/api/prom/rules/test/test").body()).contains("page not found");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"detected_fields", "detected_field/took/values", "detected_labels", "index/stats"})
  void partialResultWithoutEnvelope_isFlaggedInAHeader(String endpoint) throws Exception {
    String path =
        "/loki/api/v1/" + endpoint + "?" + RANGE + "&query=" + encoded("{service_name=\"shop\"}");
    assertThat(get(path).headers().firstValue(IncompleteHeader.NAME)).isEmpty();

    gateway.nanosPerLook.set(GatewayFixture.TIMEOUT.toNanos());
    try {
      HttpResponse<String> response = get(path);
      assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
      assertThat(response.headers().firstValue(IncompleteHeader.NAME).orElse("")).contains("time");
    } finally {
      gateway.nanosPerLook.set(0);
    }
  }
}
