package io.heliograph.gateway.zipkin;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.heliograph.gateway.bridge.IncompleteHeader;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.Telemetry;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Zipkin's API over spans that came as OTLP. */
class ZipkinApiTest {

  private static final String TRACE_0 = Telemetry.traceIdText(0).substring(16);
  private static final String TRACE_1 = Telemetry.traceIdText(1).substring(16);

  @TempDir static Path directory;

  private static ZipkinServer server;

  @BeforeAll
  static void open() {
    server = ZipkinServer.open(directory, () -> Telemetry.START.plusSeconds(60));
    Telemetry.send(server);
    server.send(Signal.TRACES, "shop", shop());
    server.tick();
  }

  @AfterAll
  static void close() {
    server.close();
  }

  /** Two services with capitals in their names, of which one calls the other and a database. */
  private static TracesData shop() {
    Span call =
        span(1, "Place Order").toBuilder()
            .setKind(SpanKind.SPAN_KIND_CLIENT)
            .addAttributes(Telemetry.text("server.address", "Orders.example"))
            .build();
    Span serverSpan =
        span(2, "place").toBuilder()
            .setParentSpanId(call.getSpanId())
            .setKind(SpanKind.SPAN_KIND_SERVER)
            .build();
    Span query =
        span(3, "SELECT").toBuilder()
            .setParentSpanId(serverSpan.getSpanId())
            .setKind(SpanKind.SPAN_KIND_CLIENT)
            .addAttributes(Telemetry.text("peer.service", "DB"))
            .build();
    return TracesData.newBuilder()
        .addResourceSpans(spans("Shop", call))
        .addResourceSpans(spans("Orders", serverSpan, query))
        .build();
  }

  private static Span span(int number, String name) {
    return Telemetry.trace(0).getResourceSpans(0).getScopeSpans(0).getSpans(0).toBuilder()
        .setSpanId(ByteString.fromHex(Telemetry.spanIdText(0, number)))
        .setName(name)
        .build();
  }

  private static ResourceSpans spans(String service, Span... spans) {
    return ResourceSpans.newBuilder()
        .setResource(Telemetry.resource(service))
        .addScopeSpans(ScopeSpans.newBuilder().addAllSpans(List.of(spans)))
        .build();
  }

  private static HttpResponse<String> get(String path, String... headers) throws IOException {
    HttpRequest.Builder request = HttpRequest.newBuilder();
    return server.send(path, headers.length == 0 ? request : request.headers(headers));
  }

  private static String body(String path) throws IOException {
    HttpResponse<String> response = get(path);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    assertThat(response.headers().firstValue("content-type")).hasValue("application/json");
    return response.body();
  }

  private static String ofShop(String path) throws IOException {
    return get(path, "x-scope-orgid", "shop").body();
  }

  @Test
  void names_areInLowerCase_andQueriedInAnyCase() throws IOException {
    assertThat(ofShop("/api/v2/services")).isEqualTo("[\"orders\",\"shop\"]");
    assertThat(ofShop("/api/v2/spans?serviceName=SHOP")).isEqualTo("[\"place order\"]");
    assertThat(ofShop("/api/v2/spans?serviceName=")).isEqualTo("[]");
    assertThat(ofShop("/api/v2/remoteServices?serviceName=shop")).isEqualTo("[\"orders.example\"]");
    assertThat(ofShop("/api/v2/remoteServices?serviceName=orders")).isEqualTo("[\"db\"]");
  }

  @Test
  void names_areThoseOfTheLastDay(@TempDir Path other) throws IOException {
    assertThat(body("/api/v2/services")).isEqualTo("[\"gateway\",\"orders\"]");
    try (ZipkinServer later =
        ZipkinServer.open(other, () -> Telemetry.START.plus(Duration.ofDays(2)))) {
      Telemetry.send(later);
      assertThat(later.send("/api/v2/services", HttpRequest.newBuilder()).body()).isEqualTo("[]");
    }
  }

  @Test
  void tags_areListedWithTheirValues() throws IOException {
    assertThat(body("/api/v2/autocompleteKeys"))
        .isEqualTo("[\"host.name\",\"order.number\",\"service.instance.id\"]");
    assertThat(body("/api/v2/autocompleteValues?key=host.name"))
        .isEqualTo("[\"host-gateway\",\"host-orders\"]");
    assertThat(body("/api/v2/autocompleteValues?key=order.number")).startsWith("[\"0\",\"1\",");
  }

  @Test
  void trace_isFoundByShortAndLongId() throws IOException {
    String trace = body("/api/v2/trace/" + TRACE_0);
    assertThat(trace)
        .startsWith("[{\"traceId\":\"" + TRACE_0 + "\",\"id\":\"" + Telemetry.spanIdText(0, 1))
        .contains("\"localEndpoint\":{\"serviceName\":\"gateway\"}", "\"name\":\"get /orders\"");
    assertThat(body("/api/v2/trace/" + Telemetry.traceIdText(0))).isEqualTo(trace);
    assertThat(body("/api/v2/trace/" + TRACE_0.replaceFirst("^0+", ""))).isEqualTo(trace);
  }

  @Test
  void unknownTrace_isNotFound() throws IOException {
    HttpResponse<String> response = get("/api/v2/trace/ff");
    assertThat(response.statusCode()).isEqualTo(404);
    assertThat(response.headers().firstValue("content-type").orElse("")).startsWith("text/plain");
    assertThat(response.body()).isEqualTo("ff not found");
  }

  @Test
  void trace_ofAnySize_isReturnedCompletely() throws IOException {
    server.send(Signal.TRACES, "large", Telemetry.largeTrace());
    server.tick();
    HttpResponse<String> response = get("/api/v2/trace/" + TRACE_0, "x-scope-orgid", "large");
    assertThat(response.body()).hasSizeGreaterThan(3 << 20).endsWith("}]");
    assertThat(response.headers().firstValue(IncompleteHeader.NAME)).isEmpty();
  }

  @Test
  void partiallyReadTrace_isFlagged() throws IOException {
    server.nanosPerLook.set(ZipkinServer.TIMEOUT.toNanos() / 3);
    try {
      assertThat(get("/api/v2/trace/" + TRACE_0).headers().firstValue(IncompleteHeader.NAME).get())
          .contains("time");
    } finally {
      server.nanosPerLook.set(0);
    }
  }

  @Test
  void manyTraces_omitUnknownIds() throws IOException {
    assertThat(body("/api/v2/traceMany?traceIds=" + TRACE_0 + ",ff," + TRACE_1))
        .isEqualTo(
            "[" + body("/api/v2/trace/" + TRACE_0) + "," + body("/api/v2/trace/" + TRACE_1) + "]");
  }

  @ParameterizedTest
  @CsvSource({
    "serviceName=Orders&limit=100, 30",
    "serviceName=nobody, 0",
    "'', 10",
    "limit=3, 3",
    "spanName=PLACE&limit=100, 30",
    "spanName=all&limit=100, 30",
    "serviceName=gateway&spanName=place, 0",
    "annotationQuery=error&limit=100, 6",
    "annotationQuery=otel.status_code=ERROR&limit=100, 6",
    "annotationQuery=order.number=7, 1",
    "annotationQuery=order.number=7%20and%20error, 0",
    "annotationQuery=host.name=host-orders%20and%20order.number&limit=100, 30",
    "annotationQuery=otel.scope.name=trading&limit=100, 30",
    "minDuration=28000&limit=100, 3",
    "minDuration=28000&maxDuration=29000&limit=100, 2",
    "lookback=35000, 5",
    "endTs=1790856000000, 1",
    "endTs=1790856002000&lookback=1000, 2"
  })
  void search_findsTracesWithAMatchingSpan(String query, int traces) throws IOException {
    String found = body("/api/v2/traces?" + query);
    assertThat(found.split("\\[\\{\"traceId\"", -1)).as(found).hasSize(traces + 1);
  }

  @Test
  void search_returnsWholeTraces_newestFirst() throws IOException {
    assertThat(body("/api/v2/traces?serviceName=orders&endTs=1790856001001"))
        .isEqualTo(
            "[" + body("/api/v2/trace/" + TRACE_1) + "," + body("/api/v2/trace/" + TRACE_0) + "]");
  }

  @Test
  void search_findsRemoteServices_inAnyCase() throws IOException {
    String ofOne = "/api/v2/traces?serviceName=shop&remoteServiceName=";
    assertThat(ofShop(ofOne + "orders.example")).startsWith("[[{");
    assertThat(ofShop(ofOne + "db")).isEqualTo("[]");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "traces?limit=0",
        "traces?endTs=x",
        "traces?lookback=-1",
        "traces?maxDuration=5",
        "traces?minDuration=5&maxDuration=4",
        "trace/xyz",
        "trace/00",
        "traceMany",
        "traceMany?traceIds=",
        "traceMany?traceIds=a",
        "traceMany?traceIds=a,0a",
        "spans",
        "remoteServices",
        "autocompleteValues",
        "dependencies"
      })
  void invalidRequest_isRejectedInPlainText(String path) throws IOException {
    HttpResponse<String> response = get("/api/v2/" + path);
    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).contains(": ").contains("expected: ").doesNotContain("{");
  }

  @Test
  void dependencies_areCallsBetweenServices() throws IOException {
    assertThat(ofShop("/api/v2/dependencies?endTs=1790856060000"))
        .isEqualTo(
            "[{\"parent\":\"shop\",\"child\":\"orders\",\"callCount\":1},"
                + "{\"parent\":\"orders\",\"child\":\"db\",\"callCount\":1}]");
    assertThat(body("/api/v2/dependencies?endTs=1790856060000"))
        .isEqualTo(
            "[{\"parent\":\"gateway\",\"child\":\"orders\",\"callCount\":30,\"errorCount\":6}]");
  }

  /**
   * With whole traces, an orphan would be linked to the root; the service graph has no such link.
   */
  @Test
  void dependencies_beyondTheSpanLimit_comeFromTheServiceGraph() throws IOException {
    Span orphan =
        span(4, "far").toBuilder()
            .setParentSpanId(ByteString.fromHex(Telemetry.spanIdText(0, 5)))
            .setKind(SpanKind.SPAN_KIND_CLIENT)
            .build();
    server.send(Signal.TRACES, "busy", shop());
    server.send(
        Signal.TRACES,
        "busy",
        TracesData.newBuilder().addResourceSpans(spans("far", orphan)).build());
    server.tick();
    String path = "/api/v2/dependencies?endTs=1790856060000";
    assertThat(get(path, "x-scope-orgid", "busy").body())
        .contains("{\"parent\":\"shop\",\"child\":\"far\",\"callCount\":1}");

    server.send(Signal.TRACES, "busy", work(Dependencies.READ_SPANS_MAX));
    server.tick();
    assertThat(get(path, "x-scope-orgid", "busy").body())
        .isEqualTo(
            "[{\"parent\":\"orders\",\"child\":\"db\",\"callCount\":1},"
                + "{\"parent\":\"shop\",\"child\":\"orders\",\"callCount\":1}]");
  }

  private static TracesData work(int spans) {
    Span[] work = new Span[spans];
    Arrays.setAll(
        work, i -> span(i + 10, "work").toBuilder().setKind(SpanKind.SPAN_KIND_INTERNAL).build());
    return TracesData.newBuilder().addResourceSpans(spans("Shop", work)).build();
  }

  @Test
  void server_reportsThatItIsHealthy() throws IOException {
    assertThat(body("/health")).isEqualTo("{\"status\":\"UP\",\"zipkin\":{\"status\":\"UP\"}}");
  }

  @Test
  void zipkinUiSettings_areItsDefaults() throws IOException {
    assertThat(body("/config.json")).isEqualTo("{}");
  }

  @Test
  void unknownPath_isNotFound() throws IOException {
    assertThat(get("/api/v2/other").statusCode()).isEqualTo(404);
    assertThat(get("/api/v1/traces").body())
        .startsWith("unknown endpoint: GET /zipkin/api/v1/traces");
  }
}
