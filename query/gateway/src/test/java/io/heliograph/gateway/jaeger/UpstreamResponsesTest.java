package io.heliograph.gateway.jaeger;

import static io.heliograph.gateway.jaeger.JaegerFixture.spanId;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.ListValue;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import io.heliograph.ingestlog.Signal;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The {@code api_v3} responses that Jaeger's tests expect, each in its own tenant. */
class UpstreamResponsesTest {

  private static final ByteString TRACE_ID = ByteString.fromHex("00000000000000000000000000000001");

  @TempDir static Path directory;

  private static UpstreamFixtures upstream;
  private static JaegerFixture fixture;

  @BeforeAll
  static void store() {
    upstream = UpstreamFixtures.find();
    fixture = new JaegerFixture(directory);
    Span.Builder error =
        Span.newBuilder()
            .setTraceId(TRACE_ID)
            .setSpanId(spanId(2))
            .setStatus(Status.newBuilder().setCode(Status.StatusCode.STATUS_CODE_ERROR));
    send(
        "trace",
        TracesData.newBuilder()
            .addResourceSpans(
                ResourceSpans.newBuilder()
                    .addScopeSpans(
                        ScopeSpans.newBuilder()
                            .addSpans(
                                error
                                    .clone()
                                    .setName("foobar")
                                    .setKind(Span.SpanKind.SPAN_KIND_SERVER))))
            .build());
    send("names", JaegerFixture.spans("foo", server("get_users"), server("get_users")));
    send(
        "summary",
        JaegerFixture.spans(
            "frontend",
            Span.newBuilder()
                .setTraceId(TRACE_ID)
                .setSpanId(spanId(1))
                .setName("HTTP GET /")
                .setStartTimeUnixNano(1_000_000_000_000L)
                .setEndTimeUnixNano(1_001_000_000_000L),
            error
                .clone()
                .setParentSpanId(spanId(1))
                .setStartTimeUnixNano(1_000_000_000_100L)
                .setEndTimeUnixNano(1_000_000_000_900L)));
    fixture.tick();
  }

  private static Span.Builder server(String name) {
    return JaegerFixture.span(1, 1, name).setKind(Span.SpanKind.SPAN_KIND_SERVER);
  }

  private static void send(String tenant, TracesData trace) {
    fixture.send(Signal.TRACES, tenant, trace);
  }

  @AfterAll
  static void close() {
    if (fixture != null) {
      fixture.close();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "GetServices, names, /services",
    "GetOperations, names, /operations?service=foo&spanKind=server",
    "GetTrace, trace, /traces/1",
    "FindTraces, trace, /traces",
    "FindTraceSummaries, summary, /trace-summaries"
  })
  void response_matches_jaeger(String call, String tenant, String path) throws Exception {
    String range =
        "?query.startTimeMin=1970-01-01T00:00:00Z&query.startTimeMax=2000-01-01T00:00:00Z";

    HttpResponse<String> response =
        fixture.get(
            "/api/v3" + path + (call.startsWith("Find") ? range : ""), "x-scope-orgid", tenant);

    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    assertThat(UpstreamFixtures.json(response.body())).isEqualTo(withoutEmpty(expected(call)));
  }

  private static Struct expected(String call) throws IOException {
    return upstream.response(call);
  }

  /** Jaeger has objects for a resource and a scope that were not sent. */
  private static Struct withoutEmpty(Struct object) {
    Struct.Builder rest = Struct.newBuilder();
    object
        .getFieldsMap()
        .forEach((name, value) -> {
          Value shorter = withoutEmpty(value);
          if (!shorter.equals(Value.newBuilder().setStructValue(Struct.newBuilder()).build())) {
            rest.putFields(name, shorter);
          }
        });
    return rest.build();
  }

  private static Value withoutEmpty(Value value) {
    return switch (value.getKindCase()) {
      case STRUCT_VALUE ->
          Value.newBuilder().setStructValue(withoutEmpty(value.getStructValue())).build();
      case LIST_VALUE -> {
        ListValue.Builder list = ListValue.newBuilder();
        value
            .getListValue()
            .getValuesList()
            .forEach(element -> list.addValues(withoutEmpty(element)));
        yield Value.newBuilder().setListValue(list).build();
      }
      default -> value;
    };
  }
}
