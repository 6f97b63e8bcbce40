package io.heliograph.gateway.jaeger;

import static io.heliograph.gateway.jaeger.JaegerFixture.START;
import static io.heliograph.gateway.jaeger.JaegerFixture.span;
import static io.heliograph.gateway.jaeger.JaegerFixture.spanId;
import static io.heliograph.gateway.jaeger.JaegerFixture.spans;
import static io.heliograph.gateway.jaeger.JaegerFixture.traceId;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.google.common.collect.Streams;
import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Durations;
import com.google.protobuf.util.Timestamps;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.Telemetry;
import io.jaegertracing.api_v2.Model;
import io.jaegertracing.api_v2.Query.ArchiveTraceRequest;
import io.jaegertracing.api_v2.Query.FindTracesRequest;
import io.jaegertracing.api_v2.Query.GetDependenciesRequest;
import io.jaegertracing.api_v2.Query.GetOperationsRequest;
import io.jaegertracing.api_v2.Query.GetOperationsResponse;
import io.jaegertracing.api_v2.Query.GetServicesRequest;
import io.jaegertracing.api_v2.Query.GetTraceRequest;
import io.jaegertracing.api_v2.Query.Operation;
import io.jaegertracing.api_v2.Query.SpansResponseChunk;
import io.jaegertracing.api_v2.Query.TraceQueryParameters;
import io.jaegertracing.api_v2.QueryServiceGrpc.QueryServiceBlockingStub;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Jaeger's Java client from Maven Central can read the stored traces. */
@Timeout(60)
class ApiV2Test {

  private static final long MILLI = 1_000_000;

  @TempDir static Path directory;

  private static JaegerFixture fixture;
  private static QueryServiceBlockingStub client;

  @BeforeAll
  static void open() {
    fixture = new JaegerFixture(directory);
    fixture.store(JaegerFixture.rich());
    fixture.store(
        spans(
            "front end",
            span(2, 1, "GET /").setKind(SpanKind.SPAN_KIND_SERVER),
            span(2, 2, "GET /").setParentSpanId(spanId(1))));
    fixture.store(
        spans(
            "store",
            span(2, 3, "read")
                .setParentSpanId(spanId(2))
                .setEndTimeUnixNano(START + 2_000 * MILLI + 5 * MILLI)
                .addAttributes(Telemetry.text("table", "orders"))));
    fixture.tick();
    client = fixture.stub(QueryServiceBlockingStub.class);
  }

  @AfterEach
  void isWellAgain() {
    fixture.nanosPerLook.set(0);
  }

  @AfterAll
  static void close() {
    fixture.close();
  }

  @Test
  void services_and_operations_are_listed() {
    GetOperationsResponse operations =
        client.getOperations(GetOperationsRequest.newBuilder().setService("front end").build());

    assertThat(client.getServices(GetServicesRequest.getDefaultInstance()).getServicesList())
        .containsExactly("front end", "shop", "store");
    assertThat(operations.getOperationNamesList()).containsExactly("GET /");
    assertThat(operations.getOperationsList())
        .extracting(Operation::getName, Operation::getSpanKind)
        .containsExactlyInAnyOrder(tuple("GET /", "server"), tuple("GET /", ""));
  }

  @Test
  void trace_has_everything_that_was_sent() {
    Model.Span.Builder expected =
        Model.Span.newBuilder()
            .setTraceId(traceBytes(1))
            .setSpanId(spanId(2))
            .setOperationName("buy")
            .addReferences(
                Model.SpanRef.newBuilder().setTraceId(traceBytes(1)).setSpanId(spanId(1)))
            .addReferences(
                Model.SpanRef.newBuilder()
                    .setTraceId(traceBytes(7))
                    .setSpanId(spanId(8))
                    .setRefType(Model.SpanRefType.FOLLOWS_FROM))
            .setFlags(1)
            .setStartTime(time(START + 1_000 * MILLI))
            .setDuration(Durations.fromMillis(1))
            .addTags(text("otel.scope.name", "lib"))
            .addTags(text("item", "tea"))
            .addTags(integer("count", 3))
            .addTags(integer("large", 1L << 60))
            .addTags(tag("price").setVType(Model.ValueType.FLOAT64).setVFloat64(2.5))
            .addTags(tag("gift").setVType(Model.ValueType.BOOL))
            .addTags(
                tag("raw")
                    .setVType(Model.ValueType.BINARY)
                    .setVBinary(ByteString.copyFromUtf8("x")))
            .addTags(text("sizes", "[1,\"l\"]"))
            .addTags(text("span.kind", "client"))
            .addTags(text("otel.status_code", "ERROR"))
            .addTags(tag("error").setVType(Model.ValueType.BOOL).setVBool(true))
            .addTags(text("otel.status_description", "sold out"))
            .addTags(text("w3c.tracestate", "a=b"))
            .addLogs(
                Model.Log.newBuilder()
                    .setTimestamp(time(START + 5_000))
                    .addFields(text("event", "queued"))
                    .addFields(integer("place", 7)))
            .setProcess(
                Model.Process.newBuilder().setServiceName("shop").addTags(text("host.name", "h1")))
            .addWarnings("clock skew");

    assertThat(trace(traceBytes(1))).containsExactly(expected.build());
  }

  private static Model.KeyValue.Builder tag(String key) {
    return Model.KeyValue.newBuilder().setKey(key);
  }

  private static Model.KeyValue.Builder text(String key, String text) {
    return tag(key).setVStr(text);
  }

  private static Model.KeyValue.Builder integer(String key, long value) {
    return tag(key).setVType(Model.ValueType.INT64).setVInt64(value);
  }

  private static Timestamp time(long unixNanos) {
    return Timestamps.fromNanos(unixNanos);
  }

  private static ByteString traceBytes(int trace) {
    return ByteString.fromHex(traceId(trace));
  }

  private static List<Model.Span> trace(ByteString traceId) {
    return spansOf(client.getTrace(GetTraceRequest.newBuilder().setTraceId(traceId).build()));
  }

  private static List<Model.Span> spansOf(Iterator<SpansResponseChunk> response) {
    return Streams.stream(response).flatMap(chunk -> chunk.getSpansList().stream()).toList();
  }

  @Test
  void trace_is_found_by_an_id_of_64_bits() {
    assertThat(trace(traceBytes(2).substring(8)))
        .extracting(Model.Span::getTraceId)
        .containsOnly(traceBytes(2))
        .hasSize(3);
  }

  @Test
  void unknown_trace_is_not_found() {
    assertThatThrownBy(() -> trace(traceBytes(9))).hasMessage("NOT_FOUND: trace not found");
    assertThatThrownBy(() -> trace(ByteString.EMPTY)).hasMessageStartingWith("INVALID_ARGUMENT");
  }

  @Test
  void search_has_all_of_jaegers_parameters() {
    assertThat(found(query -> query)).containsExactly(2, 1);
    assertThat(found(query -> query.setSearchDepth(1))).containsExactly(2);
    assertThat(found(query -> query.setServiceName("shop").setOperationName("buy")))
        .containsExactly(1);
    assertThat(found(query -> query.setServiceName("shop").setOperationName("read"))).isEmpty();
    assertThat(found(query -> query.putTags("table", "orders"))).containsExactly(2);
    assertThat(found(query -> query.putTags("error", "true").putTags("count", "3")))
        .containsExactly(1);
    assertThat(found(query -> query.setDurationMin(Durations.fromMillis(5)))).containsExactly(2);
    assertThat(found(query -> query.setDurationMin(Durations.fromMillis(6)))).isEmpty();
    assertThat(
            found(query -> query.setServiceName("store").setDurationMax(Durations.fromMillis(4))))
        .isEmpty();
    assertThat(found(query -> query.setStartTimeMin(time(START + 2_000 * MILLI))))
        .containsExactly(2);
    assertThat(found(query -> query.setStartTimeMax(time(START + 2_000 * MILLI))))
        .containsExactly(1);
  }

  /** The numbers of the traces, each once, in the order of their first spans. */
  private static List<Integer> found(UnaryOperator<TraceQueryParameters.Builder> conditions) {
    FindTracesRequest request =
        FindTracesRequest.newBuilder()
            .setQuery(conditions.apply(TraceQueryParameters.newBuilder()))
            .build();
    return spansOf(client.findTraces(request)).stream()
        .map(Model.Span::getTraceId)
        .distinct()
        .map(id -> Stream.of(1, 2).filter(trace -> traceBytes(trace).equals(id)).findAny().get())
        .toList();
  }

  /** Where a time is not set, clients in Go send the year 1. */
  @Test
  void search_without_times_finds_all() {
    Timestamp unset = Timestamps.MIN_VALUE;

    assertThat(found(query -> query.setStartTimeMin(unset).setStartTimeMax(unset)))
        .containsExactly(2, 1);
  }

  @Test
  void dependencies_are_calls_between_services() {
    assertThat(
            client
                .getDependencies(
                    GetDependenciesRequest.newBuilder()
                        .setStartTime(time(START))
                        .setEndTime(time(START + 60_000 * MILLI))
                        .build())
                .getDependenciesList())
        .containsExactly(
            Model.DependencyLink.newBuilder()
                .setParent("front end")
                .setChild("store")
                .setCallCount(1)
                .build());
  }

  @Test
  void archive_is_rejected() {
    assertThatThrownBy(() -> client.archiveTrace(ArchiveTraceRequest.getDefaultInstance()))
        .hasMessageStartingWith("UNIMPLEMENTED: archiving is not supported");
  }

  /** Clients reject messages above 4 MiB, and each span carries its process. */
  @Test
  void large_trace_is_split_into_messages_that_clients_accept() {
    Span.Builder[] many =
        IntStream.rangeClosed(1, 3_000)
            .mapToObj(number -> span(3, number, "step"))
            .toArray(Span.Builder[]::new);
    fixture.send(Signal.TRACES, "large", spans("long ".repeat(1_000), many));
    fixture.tick();
    QueryServiceBlockingStub ofTenant =
        fixture.stub(QueryServiceBlockingStub.class, "x-scope-orgid", "large");

    Iterator<SpansResponseChunk> chunks =
        ofTenant.getTrace(GetTraceRequest.newBuilder().setTraceId(traceBytes(3)).build());

    int count = 0;
    while (chunks.hasNext()) {
      SpansResponseChunk chunk = chunks.next();
      count += chunk.getSpansCount();
      assertThat(chunk.getSerializedSize()).isLessThan(4 << 20);
    }
    assertThat(count).isEqualTo(3_000);
  }

  @Test
  void search_that_ended_early_is_not_reported_as_empty() {
    fixture.nanosPerLook.set(QueryFixture.TIMEOUT.toNanos());

    assertThatThrownBy(() -> found(query -> query))
        .hasMessageContaining("the search was incomplete");
  }
}
