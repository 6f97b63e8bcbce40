package io.heliograph.gateway.jaeger;

import static io.heliograph.gateway.jaeger.JaegerFixture.START;
import static io.heliograph.gateway.jaeger.JaegerFixture.attribute;
import static io.heliograph.gateway.jaeger.JaegerFixture.span;
import static io.heliograph.gateway.jaeger.JaegerFixture.spanId;
import static io.heliograph.gateway.jaeger.JaegerFixture.spans;
import static io.heliograph.gateway.jaeger.JaegerFixture.traceId;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.util.Durations;
import com.google.protobuf.util.Timestamps;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.gateway.jaeger.storagev2.FindTraceIDsRequest;
import io.heliograph.gateway.jaeger.storagev2.FindTraceSummariesRequest;
import io.heliograph.gateway.jaeger.storagev2.FindTracesRequest;
import io.heliograph.gateway.jaeger.storagev2.FoundTraceID;
import io.heliograph.gateway.jaeger.storagev2.ServiceSummary;
import io.heliograph.gateway.jaeger.storagev2.TraceQueryParameters;
import io.heliograph.gateway.jaeger.storagev2.TraceReaderGrpc.TraceReaderBlockingStub;
import io.heliograph.gateway.jaeger.storagev2.TraceSummary;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.Telemetry;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests Jaeger's searches through the remote storage API. */
@Timeout(60)
class StorageSearchTest {

  @TempDir static Path directory;

  private static JaegerFixture fixture;
  private static TraceReaderBlockingStub reader;

  @BeforeAll
  static void open() {
    fixture = new JaegerFixture(directory);
    reader = fixture.stub(TraceReaderBlockingStub.class);
    storePlaces();
  }

  @AfterAll
  static void close() {
    fixture.close();
  }

  private static void store(TracesData... traces) {
    Arrays.stream(traces).forEach(fixture::store);
    fixture.tick();
  }

  private static FindTracesRequest find(TraceQueryParameters.Builder query) {
    return FindTracesRequest.newBuilder().setQuery(query).build();
  }

  private static TraceQueryParameters.Builder service(String service) {
    return TraceQueryParameters.newBuilder().setServiceName(service);
  }

  private static KeyValue text(String key, String value) {
    return Telemetry.text(key, value);
  }

  private static <T> List<T> list(Iterator<T> elements) {
    List<T> list = new ArrayList<>();
    elements.forEachRemaining(list::add);
    return list;
  }

  /** The names of the spans that a search finds, each the only one of its trace. */
  private static List<String> names(TraceQueryParameters.Builder query) {
    return SpanInPlace.of(list(reader.findTraces(find(query)))).stream()
        .map(found -> found.span().getName())
        .toList();
  }

  @Test
  void search_without_a_service_covers_all_services() {
    store(
        spans("cross-a", span(30, 1, "left").addAttributes(text("marker", "yes"))),
        spans("cross-b", span(31, 1, "right").addAttributes(text("marker", "yes"))),
        spans("cross-b", span(32, 1, "neither").addAttributes(text("marker", "no"))));

    assertThat(names(TraceQueryParameters.newBuilder().addAttributes(text("marker", "yes"))))
        .containsExactly("right", "left");
  }

  @Test
  void conditions_hold_on_the_same_span() {
    store(
        spans(
            "split",
            span(33, 1, "fast").addAttributes(text("side", "buy")),
            span(33, 2, "slow").setEndTimeUnixNano(START + 60_000_000_000L)));

    TraceQueryParameters.Builder slow = service("split").setDurationMin(Durations.fromSeconds(1));
    assertThat(names(slow.clone())).hasSize(2);
    assertThat(names(slow.clone().setOperationName("fast"))).isEmpty();
    assertThat(names(slow.clone().addAttributes(text("side", "buy")))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "http.status_code, 500, integer text",
    "http.status_code, 500.0, integer",
    "ratio, 0.5, real",
    "cached, true, truth",
    "host, h1, resource",
    "resource.host, h1, resource",
    "library, l1, scope",
    "message, m1, event",
    "reason, r1, link",
    "error, true, failed",
    "span.kind, server, server",
    "span.kind, SERVER, server",
    "otel.status_code, ERROR, failed",
    "otel.status_description, refused, failed",
    "otel.scope.name, lib, scope",
    "otel.scope.version, 7, scope",
    "event, opened, event",
    "span.kind, other, ''",
    "http.status_code, 50, ''"
  })
  void attribute_is_found_at_any_level_and_as_a_string(String key, String value, String expected) {
    assertThat(
            String.join(" ", names(service("places").addAttributes(text(key, value))).reversed()))
        .isEqualTo(expected);
  }

  /** Ten traces, each with a searchable value in a different field. */
  private static void storePlaces() {
    AnyValue.Builder value = AnyValue.newBuilder();
    store(
        spans("places", span(40, 1, "integer").addAttributes(number("http.status_code", 500))),
        spans("places", span(41, 1, "text").addAttributes(text("http.status_code", "500"))),
        spans(
            "places",
            span(42, 1, "real")
                .addAttributes(attribute("ratio", value.clone().setDoubleValue(0.5)))),
        spans(
            "places",
            span(43, 1, "truth")
                .addAttributes(attribute("cached", value.clone().setBoolValue(true)))),
        ofResource(spans("places", span(44, 1, "resource"))),
        ofScope(spans("places", span(45, 1, "scope"))),
        spans(
            "places",
            span(46, 1, "event")
                .addEvents(
                    Span.Event.newBuilder()
                        .setName("opened")
                        .addAttributes(text("message", "m1")))),
        spans(
            "places",
            span(47, 1, "link")
                .addLinks(
                    Span.Link.newBuilder()
                        .setTraceId(ByteString.fromHex(traceId(1)))
                        .setSpanId(spanId(1))
                        .addAttributes(text("reason", "r1")))),
        spans(
            "places",
            span(48, 1, "failed")
                .setStatus(
                    io.opentelemetry.proto.trace.v1.Status.newBuilder()
                        .setCode(
                            io.opentelemetry.proto.trace.v1.Status.StatusCode.STATUS_CODE_ERROR)
                        .setMessage("refused"))),
        spans("places", span(49, 1, "server").setKind(SpanKind.SPAN_KIND_SERVER)));
  }

  private static KeyValue number(String key, long value) {
    return attribute(key, AnyValue.newBuilder().setIntValue(value));
  }

  private static TracesData ofResource(TracesData trace) {
    TracesData.Builder changed = trace.toBuilder();
    changed.getResourceSpansBuilder(0).getResourceBuilder().addAttributes(text("host", "h1"));
    return changed.build();
  }

  private static TracesData ofScope(TracesData trace) {
    TracesData.Builder changed = trace.toBuilder();
    changed
        .getResourceSpansBuilder(0)
        .getScopeSpansBuilder(0)
        .setScope(
            InstrumentationScope.newBuilder()
                .setName("lib")
                .setVersion("7")
                .addAttributes(text("library", "l1")));
    return changed.build();
  }

  @Test
  void spans_without_error_are_all_others() {
    assertThat(names(service("places").addAttributes(text("error", "false"))))
        .hasSize(9)
        .doesNotContain("failed");
  }

  @Test
  void bytes_are_found_by_bytes() {
    AnyValue.Builder blob = AnyValue.newBuilder().setBytesValue(ByteString.copyFromUtf8("blob"));
    store(spans("binary", span(50, 1, "blob").addAttributes(attribute("b", blob))));

    assertThat(names(service("binary").addAttributes(attribute("b", blob))))
        .containsExactly("blob");
  }

  @Test
  void search_returns_the_newest_traces_of_the_range_up_to_the_limit() {
    store(
        spans("order", span(60, 1, "oldest")),
        spans("order", span(62, 1, "newest")),
        spans("order", span(61, 1, "middle")));

    assertThat(names(service("order").setSearchDepth(2))).containsExactly("newest", "middle");
    assertThat(
            names(
                service("order")
                    .setStartTimeMin(Timestamps.fromNanos(START + 60_000_000_000L))
                    .setStartTimeMax(Timestamps.fromNanos(START + 62_000_000_000L))))
        .containsExactly("middle", "oldest");
  }

  @Test
  void search_depth_may_exceed_the_limit_of_one_api_call() {
    TraceReaderBlockingStub deep =
        fixture.stub(TraceReaderBlockingStub.class, "x-scope-orgid", "deep");
    for (int trace = 0; trace < 1_300; trace++) {
      fixture.send(Signal.TRACES, "deep", spans("deep", span(trace, 1, "a")));
    }
    fixture.tick();

    List<FoundTraceID> found =
        deep.findTraceIDs(
                FindTraceIDsRequest.newBuilder()
                    .setQuery(service("deep").setSearchDepth(1_200))
                    .build())
            .getTraceIdsList();

    assertThat(found).hasSize(1_200).doesNotHaveDuplicates();
    assertThat(found.getLast())
        .isEqualTo(
            FoundTraceID.newBuilder()
                .setTraceId(ByteString.fromHex(traceId(100)))
                .setStart(Timestamps.fromNanos(START + 100_000_000_000L))
                .setEnd(Timestamps.fromNanos(START + 100_001_000_000L))
                .build());
  }

  @Test
  void summary_has_services_by_name() {
    store(
        spans("zoo", span(70, 1, "visit"), span(70, 2, "feed").setParentSpanId(spanId(1))),
        spans("ape", span(70, 3, "eat").setParentSpanId(spanId(9))));

    TraceSummary summary =
        reader
            .findTraceSummaries(
                FindTraceSummariesRequest.newBuilder().setQuery(service("ape")).build())
            .next()
            .getSummaries(0);

    assertThat(summary.getRootServiceName()).isEqualTo("zoo");
    assertThat(summary.getRootOperationName()).isEqualTo("visit");
    assertThat(summary.getOrphanSpanCount()).isEqualTo(1);
    assertThat(summary.getServicesList())
        .containsExactly(
            ServiceSummary.newBuilder().setName("ape").setSpanCount(1).build(),
            ServiceSummary.newBuilder().setName("zoo").setSpanCount(2).build());
  }

  @Test
  void unknown_condition_is_rejected() {
    TraceQueryParameters.Builder filtered =
        service("any")
            .setUnknownFields(
                UnknownFieldSet.newBuilder()
                    .addField(
                        9,
                        UnknownFieldSet.Field.newBuilder()
                            .addLengthDelimited(ByteString.EMPTY)
                            .build())
                    .build());

    assertThatThrownBy(() -> names(filtered))
        .isInstanceOfSatisfying(
            StatusRuntimeException.class,
            e -> assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT))
        .hasMessageContaining("unknown fields [9]");
  }
}
