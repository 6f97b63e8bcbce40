package io.heliograph.gateway.jaeger;

import static io.heliograph.gateway.jaeger.JaegerFixture.START;
import static io.heliograph.gateway.jaeger.JaegerFixture.span;
import static io.heliograph.gateway.jaeger.JaegerFixture.spanId;
import static io.heliograph.gateway.jaeger.JaegerFixture.spans;
import static io.heliograph.gateway.jaeger.JaegerFixture.traceId;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.util.Timestamps;
import io.heliograph.gateway.jaeger.storagev2.CapabilitiesGrpc.CapabilitiesBlockingStub;
import io.heliograph.gateway.jaeger.storagev2.Dependency;
import io.heliograph.gateway.jaeger.storagev2.DependencyReaderGrpc.DependencyReaderBlockingStub;
import io.heliograph.gateway.jaeger.storagev2.GetCapabilitiesRequest;
import io.heliograph.gateway.jaeger.storagev2.GetDependenciesRequest;
import io.heliograph.gateway.jaeger.storagev2.GetOperationsRequest;
import io.heliograph.gateway.jaeger.storagev2.GetServicesRequest;
import io.heliograph.gateway.jaeger.storagev2.GetTraceParams;
import io.heliograph.gateway.jaeger.storagev2.GetTracesRequest;
import io.heliograph.gateway.jaeger.storagev2.Operation;
import io.heliograph.gateway.jaeger.storagev2.TraceReaderGrpc.TraceReaderBlockingStub;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.Telemetry;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Jaeger's remote storage API. */
@Timeout(60)
class StorageTest {

  private static final int LARGE = 10_008;

  @TempDir static Path directory;

  private static JaegerFixture fixture;
  private static TraceReaderBlockingStub reader;

  @BeforeAll
  static void open() {
    fixture = new JaegerFixture(directory);
    reader = fixture.stub(TraceReaderBlockingStub.class);
  }

  @AfterEach
  void isWellAgain() {
    fixture.nanosPerLook.set(0);
  }

  @AfterAll
  static void close() {
    fixture.close();
  }

  private static void store(TracesData... traces) {
    Arrays.stream(traces).forEach(fixture::store);
    fixture.tick();
  }

  private static GetTracesRequest traces(int... traces) {
    GetTracesRequest.Builder request = GetTracesRequest.newBuilder();
    for (int trace : traces) {
      request.addQuery(GetTraceParams.newBuilder().setTraceId(ByteString.fromHex(traceId(trace))));
    }
    return request.build();
  }

  private static KeyValue text(String key, String value) {
    return Telemetry.text(key, value);
  }

  private static <T> List<T> list(Iterator<T> elements) {
    List<T> list = new ArrayList<>();
    elements.forEachRemaining(list::add);
    return list;
  }

  @Test
  void operations_are_distinguished_and_filtered_by_kind() {
    store(
        spans(
            "kinds",
            span(1, 1, "listen").setKind(SpanKind.SPAN_KIND_SERVER),
            span(1, 2, "listen").setKind(SpanKind.SPAN_KIND_CLIENT),
            span(1, 3, "think")));

    assertThat(reader.getServices(GetServicesRequest.getDefaultInstance()).getServicesList())
        .contains("kinds");
    assertThat(operations("kinds", ""))
        .containsExactlyInAnyOrder(
            operation("listen", "server"), operation("listen", "client"), operation("think", ""));
    assertThat(operations("kinds", "client")).containsExactly(operation("listen", "client"));
  }

  private static List<Operation> operations(String service, String spanKind) {
    return reader
        .getOperations(
            GetOperationsRequest.newBuilder().setService(service).setSpanKind(spanKind).build())
        .getOperationsList();
  }

  private static Operation operation(String name, String spanKind) {
    return Operation.newBuilder().setName(name).setSpanKind(spanKind).build();
  }

  @Test
  void trace_of_any_size_is_returned_completely() {
    TracesData large =
        spans(
            "large",
            IntStream.rangeClosed(1, LARGE)
                .mapToObj(
                    span -> span(10, span, "repeated").addAttributes(text("a", "x".repeat(200))))
                .toArray(Span.Builder[]::new));
    store(large);

    List<TracesData> chunks = list(reader.getTraces(traces(10)));

    assertThat(chunks).hasSizeGreaterThan(1);
    assertThat(SpanInPlace.of(chunks)).hasSize(LARGE);
    assertThat(Set.copyOf(SpanInPlace.of(chunks)))
        .isEqualTo(Set.copyOf(SpanInPlace.of(List.of(large))));
  }

  @Test
  void spans_with_the_same_id_are_kept_unless_identical() {
    Span.Builder early = span(11, 1, "early");
    store(spans("twins", early, span(11, 1, "late")), spans("twins", early));

    assertThat(SpanInPlace.of(list(reader.getTraces(traces(11)))))
        .extracting(found -> found.span().getName())
        .containsExactlyInAnyOrder("early", "late");
  }

  @Test
  void traces_are_returned_in_sequence_and_unknown_ones_are_skipped() {
    for (int trace = 20; trace < 30; trace++) {
      fixture.store(spans("first", span(trace, 1, "a")));
      fixture.store(spans("second", span(trace, 2, "b")));
    }
    fixture.tick();

    List<TracesData> chunks =
        list(reader.getTraces(traces(29, 99, 20, 21, 98, 97, 96, 95, 94, 22)));

    assertThat(chunks).allMatch(chunk -> chunk.getResourceSpansCount() > 0);
    assertThat(chunks.stream().map(StorageTest::traceIds).distinct())
        .containsExactly(
            List.of(traceId(29)), List.of(traceId(20)), List.of(traceId(21)), List.of(traceId(22)));
  }

  private static List<String> traceIds(TracesData chunk) {
    return SpanInPlace.of(List.of(chunk)).stream()
        .map(found -> HexFormat.of().formatHex(found.span().getTraceId().toByteArray()))
        .distinct()
        .toList();
  }

  @Test
  void unknown_trace_is_not_an_error() {
    assertThat(list(reader.getTraces(traces(99)))).isEmpty();
  }

  @Test
  void dependencies_count_calls_both_ways() {
    String tenant = "calls";
    for (int trace = 0; trace < 4; trace++) {
      String caller = trace == 0 ? "hello" : "world";
      String called = trace == 0 ? "world" : "hello";
      fixture.send(Signal.TRACES, tenant, spans(caller, span(trace, 1, "ask")));
      fixture.send(
          Signal.TRACES,
          tenant,
          spans(called, span(trace, 2, "answer").setParentSpanId(spanId(1))));
    }
    fixture.tick();

    assertThat(
            fixture
                .stub(DependencyReaderBlockingStub.class, "x-scope-orgid", tenant)
                .getDependencies(
                    GetDependenciesRequest.newBuilder()
                        .setStartTime(Timestamps.fromNanos(START))
                        .setEndTime(Timestamps.fromNanos(START + 300_000_000_000L))
                        .build())
                .getDependenciesList())
        .containsExactly(dependency("world", "hello", 3), dependency("hello", "world", 1));
  }

  private static Dependency dependency(String parent, String child, long callCount) {
    return Dependency.newBuilder()
        .setParent(parent)
        .setChild(child)
        .setCallCount(callCount)
        .build();
  }

  @Test
  void partially_read_trace_has_a_warning() {
    store(
        spans(
            "slow",
            IntStream.rangeClosed(1, LARGE)
                .mapToObj(span -> span(80, span, "s"))
                .toArray(Span.Builder[]::new)));
    fixture.nanosPerLook.set(QueryFixture.TIMEOUT.toNanos() / (LARGE / 2));

    List<SpanInPlace> found = SpanInPlace.of(list(reader.getTraces(traces(80))));

    assertThat(found).hasSizeBetween(1, LARGE - 1);
    assertThat(found.stream().flatMap(span -> span.span().getAttributesList().stream()))
        .extracting(KeyValue::getKey)
        .containsExactly("@jaeger@warnings");
    fixture.nanosPerLook.set(QueryFixture.TIMEOUT.toNanos());
    assertThatThrownBy(() -> reader.getTraces(traces(80)).hasNext())
        .hasMessageContaining("UNAVAILABLE");
  }

  @Test
  void capabilities_match_the_search_features() {
    var search =
        fixture
            .stub(CapabilitiesBlockingStub.class)
            .getCapabilities(GetCapabilitiesRequest.getDefaultInstance())
            .getSearch();

    assertThat(search.getWithoutServiceName()).isTrue();
    assertThat(search.getSameSpanConjunction()).isTrue();
  }
}
