package io.heliograph.gateway.tempo;

import static io.heliograph.gateway.tempo.TempoFixture.START;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.gateway.tempo.tempopb.SearchResponse;
import io.heliograph.gateway.tempo.tempopb.ServiceStats;
import io.heliograph.gateway.tempo.tempopb.Span;
import io.heliograph.gateway.tempo.tempopb.SpanSet;
import io.heliograph.gateway.tempo.tempopb.TraceSearchMetadata;
import io.heliograph.query.Telemetry;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests searches over HTTP, by TraceQL and by legacy tags. */
class TempoSearchTest {

  @TempDir static Path directory;

  private static TempoFixture tempo;

  @BeforeAll
  static void open() {
    tempo = new TempoFixture(directory);
  }

  @AfterAll
  static void close() {
    tempo.close();
  }

  @AfterEach
  void hasTimeAgain() {
    tempo.nanosPerLook.set(0);
  }

  private static List<TraceSearchMetadata> search(String parameters) throws Exception {
    return tempo.read("/api/search?" + parameters, SearchResponse.newBuilder()).getTracesList();
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, UTF_8);
  }

  @Test
  void query_findsSpansWithTheFieldsThatItNames() throws Exception {
    String query =
        "{ span.order.number = 7 } | select(resource.service.name, name, event:timeSinceStart)";

    assertThat(search("q=" + encoded(query)))
        .containsExactly(
            TraceSearchMetadata.newBuilder()
                .setTraceID(Telemetry.traceIdText(7))
                .setRootServiceName("gateway")
                .setRootTraceName("GET /orders")
                .setStartTimeUnixNano((START + 7) * 1_000_000_000)
                .setDurationMs(8)
                .addSpanSets(
                    SpanSet.newBuilder()
                        .addSpans(
                            Span.newBuilder()
                                .setSpanID(Telemetry.spanIdText(7, 2))
                                .setName("place")
                                .setStartTimeUnixNano((START + 7) * 1_000_000_000 + 1_000)
                                .setDurationNanos(8_000_000)
                                .addAttributes(
                                    KeyValue.newBuilder()
                                        .setKey("order.number")
                                        .setValue(AnyValue.newBuilder().setIntValue(7)))
                                .addAttributes(Telemetry.text("service.name", "orders")))
                        .setMatched(1))
                .putServiceStats("gateway", ServiceStats.newBuilder().setSpanCount(1).build())
                .putServiceStats("orders", ServiceStats.newBuilder().setSpanCount(1).build())
                .build());
  }

  @Test
  void calculatedDurations_areWrittenWithUnits() throws Exception {
    String query = "{ span.order.number = 2 } | avg(duration) > 1ms";

    assertThat(search("q=" + encoded(query)).getFirst().getSpanSets(0).getAttributesList())
        .containsExactly(Telemetry.text("avg(duration)", "3ms"));
  }

  /** Traces that are found, by number; the newest first. */
  @ParameterizedTest
  @CsvSource({
    "tags=service.name%3DRDER&limit=2, 29 28",
    "tags=order.number%3D7, 7",
    "tags=name%3Dplace+status.code%3Derror&limit=1, 25",
    "tags=name%3D%22get+/%22+order.number%3D3, 3",
    "tags=root.service.name%3Dgate&limit=1, 29",
    "tags=order.number%3D7+service.name%3Dnone, ''",
    "tags=status.code%3Dstrange, ''",
    "minDuration=29ms, 29 28",
    "minDuration=28ms&maxDuration=29ms, 27",
    "q=%7B%7D&start=1790856005&end=1790856007, 6 5",
    "'', 29 28 27 26 25 24 23 22 21 20 19 18 17 16 15 14 13 12 11 10"
  })
  void search_findsMatchingTraces(String parameters, String found) throws Exception {
    List<String> expected =
        Stream.of(found.split(" "))
            .filter(number -> !number.isEmpty())
            .map(number -> Telemetry.traceIdText(Integer.parseInt(number)))
            .toList();

    assertThat(search(parameters)).extracting(TraceSearchMetadata::getTraceID).isEqualTo(expected);
  }

  @Test
  void spansPerSpanset_followTheLimit() throws Exception {
    SpanSet one = search("q=%7B%7D&limit=1&spss=1").getFirst().getSpanSets(0);
    SpanSet all = search("q=%7B%7D&limit=1&spss=0").getFirst().getSpanSets(0);

    assertThat(one.getSpansCount()).isEqualTo(1);
    assertThat(one.getMatched()).isEqualTo(2);
    assertThat(all.getSpansCount()).isEqualTo(2);
  }

  @Test
  void searchTimeout_isReported() throws Exception {
    tempo.nanosPerLook.set(TempoFixture.TIMEOUT.toNanos());

    HttpResponse<byte[]> response = tempo.get("/api/search?q=%7B%7D");

    assertThat(response.statusCode()).isEqualTo(503);
    assertThat(TempoFixture.text(response))
        .startsWith("nothing was found, but the search was incomplete: search time limit exceeded");
  }

  @Test
  void searchWithoutAMatch_isAnEmptyList() throws Exception {
    assertThat(TempoFixture.text(tempo.get("/api/search?tags=a%3Db")))
        .startsWith("{\"traces\":[],\"metrics\":{");
  }

  @ParameterizedTest
  @CsvSource({
    "q=%7B+status, 'query: 1:3: parse error: condition: status'",
    "q=%7B%7D&tags=a%3Db, 'tags: cannot be combined with q'",
    "tags=a%3Db+a%3Dc, 'tags: ''a'' twice (expected: once)'",
    "limit=many, 'limit: ''many'' (expected: a whole number)'",
    "limit=100000, 'limit: 100000 (expected: 1 to 10000, or none)'",
    "minDuration=soon, 'minDuration: ''soon'' (expected: a duration such as 15s)'"
  })
  void invalidSearch_isRejectedInPlainText(String parameters, String message) throws Exception {
    HttpResponse<byte[]> response = tempo.get("/api/search?" + parameters);

    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(TempoFixture.text(response)).startsWith(message);
  }
}
