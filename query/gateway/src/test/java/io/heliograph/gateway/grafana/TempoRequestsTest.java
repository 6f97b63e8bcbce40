package io.heliograph.gateway.grafana;

import com.google.protobuf.ByteString;
import io.heliograph.gateway.GatewayFixture;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.Telemetry;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Grafana's Tempo requests, on traces of which some failed. */
class TempoRequestsTest {

  private static final long START = Telemetry.START.getEpochSecond();

  @TempDir static Path directory;

  private static GatewayFixture gateway;

  @BeforeAll
  static void send() {
    gateway = new GatewayFixture(directory);
    Telemetry.send(gateway);
    gateway.send(Signal.TRACES, GatewayFixture.TENANT, failedTrace());
    gateway.tick();
  }

  private static TracesData failedTrace() {
    long start = Telemetry.START_UNIX_NANOS + 40_000_000_000L;
    Span.Builder span =
        Span.newBuilder()
            .setTraceId(Telemetry.traceId(40))
            .setSpanId(ByteString.fromHex(Telemetry.spanIdText(40, 1)))
            .setName("GET /orders")
            .setKind(Span.SpanKind.SPAN_KIND_SERVER)
            .setStartTimeUnixNano(start)
            .setEndTimeUnixNano(start + 1_000_000)
            .setStatus(Status.newBuilder().setCode(Status.StatusCode.STATUS_CODE_ERROR));
    return TracesData.newBuilder()
        .addResourceSpans(
            ResourceSpans.newBuilder()
                .setResource(Telemetry.resource("gateway"))
                .addScopeSpans(ScopeSpans.newBuilder().addSpans(span)))
        .build();
  }

  @AfterAll
  static void close() {
    gateway.close();
  }

  @TestFactory
  Stream<DynamicTest> requests_fromGrafana_getTheResponsesThatItExpects() throws IOException {
    Map<String, String> places =
        Map.of(
            "START_UNIX", "" + START,
            "END_UNIX", "" + (START + 60),
            "TRACE_ID", Telemetry.traceIdText(0));
    return CapturedRequest.of("tempo").stream()
        .map(request ->
            DynamicTest.dynamicTest(
                request.name(),
                () -> request.check(gateway, "/tempo", places, DecodedTempoResponse::read)));
  }
}
