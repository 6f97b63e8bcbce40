package io.heliograph.gateway.jaeger;

import com.google.protobuf.ByteString;
import com.linecorp.armeria.server.grpc.GrpcService;
import com.linecorp.armeria.server.grpc.GrpcServiceBuilder;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.Telemetry;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.ArrayValue;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import io.opentelemetry.proto.trace.v1.Status;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;

/** Jaeger's APIs on the query port, whose clock is an hour after {@link #START}. */
public final class JaegerFixture extends QueryFixture {

  /** When trace 0 begins; each begins a second after the one before. */
  public static final long START = Telemetry.START_UNIX_NANOS;

  private static final InstantSource CLOCK =
      InstantSource.fixed(Telemetry.START.plus(Duration.ofHours(1)));

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  public JaegerFixture(Path directory) {
    super(
        directory,
        TIMEOUT,
        (channel, builder) -> {
          JaegerApi jaeger = new JaegerApi(channel, CLOCK);
          jaeger.install(builder);
          GrpcServiceBuilder grpc = GrpcService.builder();
          jaeger.grpcServices().forEach(grpc::addService);
          builder.service(grpc.build());
        });
  }

  /** Stores a trace, or a part of one. */
  public void store(TracesData trace) {
    send(Signal.TRACES, TENANT, trace);
  }

  /** Requests a path below {@code /jaeger}. */
  public HttpResponse<String> get(String path, String... headers)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port() + "/jaeger" + path));
    return http.send(
        (headers.length == 0 ? request : request.headers(headers)).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  public static String traceId(int trace) {
    return "%032x".formatted(0xfade_0000L + trace);
  }

  public static ByteString spanId(int span) {
    return ByteString.fromHex("%016x".formatted(span));
  }

  /** A span of a millisecond. */
  public static Span.Builder span(int trace, int span, String name) {
    long start = START + trace * 1_000_000_000L;
    return Span.newBuilder()
        .setTraceId(ByteString.fromHex(traceId(trace)))
        .setSpanId(spanId(span))
        .setName(name)
        .setStartTimeUnixNano(start)
        .setEndTimeUnixNano(start + 1_000_000);
  }

  public static TracesData spans(String service, Span.Builder... spans) {
    ScopeSpans.Builder ofScope = ScopeSpans.newBuilder();
    for (Span.Builder span : spans) {
      ofScope.addSpans(span);
    }
    return TracesData.newBuilder()
        .addResourceSpans(
            ResourceSpans.newBuilder()
                .setResource(
                    Resource.newBuilder().addAttributes(Telemetry.text("service.name", service)))
                .addScopeSpans(ofScope))
        .build();
  }

  /** A span of trace 1 with everything that a span can have. */
  public static TracesData rich() {
    AnyValue.Builder value = AnyValue.newBuilder();
    TracesData.Builder trace =
        spans(
            "shop",
            span(1, 2, "buy")
                .setParentSpanId(spanId(1))
                .setFlags(0x301)
                .setKind(SpanKind.SPAN_KIND_CLIENT)
                .setTraceState("a=b")
                .setStatus(
                    Status.newBuilder()
                        .setCode(Status.StatusCode.STATUS_CODE_ERROR)
                        .setMessage("sold out"))
                .addAttributes(Telemetry.text("item", "tea"))
                .addAttributes(attribute("count", value.clone().setIntValue(3)))
                .addAttributes(attribute("large", value.clone().setIntValue(1L << 60)))
                .addAttributes(attribute("price", value.clone().setDoubleValue(2.5)))
                .addAttributes(attribute("gift", value.clone().setBoolValue(false)))
                .addAttributes(
                    attribute("raw", value.clone().setBytesValue(ByteString.copyFromUtf8("x"))))
                .addAttributes(
                    attribute(
                        "sizes",
                        value
                            .clone()
                            .setArrayValue(
                                ArrayValue.newBuilder()
                                    .addValues(value.clone().setIntValue(1))
                                    .addValues(value.clone().setStringValue("l")))))
                .addAttributes(
                    attribute(
                        "@jaeger@warnings",
                        value
                            .clone()
                            .setArrayValue(
                                ArrayValue.newBuilder()
                                    .addValues(value.clone().setStringValue("clock skew")))))
                .addEvents(
                    Span.Event.newBuilder()
                        .setTimeUnixNano(START + 5_000)
                        .setName("queued")
                        .addAttributes(attribute("place", value.clone().setIntValue(7))))
                .addLinks(
                    Span.Link.newBuilder()
                        .setTraceId(ByteString.fromHex(traceId(7)))
                        .setSpanId(spanId(8))))
            .toBuilder();
    trace
        .getResourceSpansBuilder(0)
        .getScopeSpansBuilder(0)
        .setScope(InstrumentationScope.newBuilder().setName("lib"));
    trace
        .getResourceSpansBuilder(0)
        .getResourceBuilder()
        .addAttributes(Telemetry.text("host.name", "h1"));
    return trace.build();
  }

  public static KeyValue attribute(String key, AnyValue.Builder value) {
    return KeyValue.newBuilder().setKey(key).setValue(value).build();
  }
}
