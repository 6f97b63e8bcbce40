package io.heliograph.gateway.jaeger;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Duration;
import com.google.protobuf.Struct;
import com.google.protobuf.Timestamp;
import com.google.protobuf.Value;
import com.google.protobuf.util.Durations;
import com.google.protobuf.util.JsonFormat;
import com.google.protobuf.util.Timestamps;
import io.heliograph.gateway.jaeger.apiv3.QueryServiceGrpc.QueryServiceBlockingStub;
import io.heliograph.gateway.jaeger.storagev2.FindTracesRequest;
import io.heliograph.gateway.jaeger.storagev2.GetTraceParams;
import io.heliograph.gateway.jaeger.storagev2.GetTracesRequest;
import io.heliograph.gateway.jaeger.storagev2.TraceQueryParameters;
import io.heliograph.gateway.jaeger.storagev2.TraceReaderGrpc.TraceReaderBlockingStub;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The queries of Jaeger's storage tests find their traces through every API. */
class UpstreamStorageTest {

  @TempDir static Path directory;

  private static UpstreamFixtures upstream;
  private static Map<String, TracesData> stored;
  private static JaegerFixture fixture;

  @BeforeAll
  static void store() throws IOException {
    upstream = UpstreamFixtures.find();
    stored = upstream.traces();
    fixture = new JaegerFixture(directory);
    stored.values().forEach(fixture::store);
    fixture.tick();
  }

  @AfterAll
  static void close() {
    if (fixture != null) {
      fixture.close();
    }
  }

  static Stream<Arguments> queries() throws IOException {
    return upstream.queries().stream()
        .map(query ->
            Arguments.of(
                query.getFieldsOrThrow("Caption").getStringValue(),
                query.getFieldsOrThrow("Query").getStructValue(),
                query.getFieldsOrThrow("ExpectedFixtures").getListValue().getValuesList().stream()
                    .map(Value::getStringValue)
                    .toList()));
  }

  static Stream<String> names() {
    return stored.keySet().stream();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("queries")
  void query_of_a_storage_finds_its_traces(String caption, Struct query, List<String> expected)
      throws ParseException {
    TraceQueryParameters.Builder parameters =
        TraceQueryParameters.newBuilder()
            .setServiceName(text(query, "ServiceName"))
            .setOperationName(text(query, "OperationName"))
            .setStartTimeMin(time(query, "StartTimeMin"))
            .setStartTimeMax(time(query, "StartTimeMax"))
            .setDurationMin(duration(query, "DurationMin"))
            .setDurationMax(duration(query, "DurationMax"))
            .setSearchDepth((int) number(query, "NumTraces"));
    tags(query)
        .forEach(
            (key, value) -> parameters.addAttributes(JaegerFixture.attribute(key, typed(value))));

    assertSame(
        fixture
            .stub(TraceReaderBlockingStub.class)
            .findTraces(FindTracesRequest.newBuilder().setQuery(parameters).build()),
        expected);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("queries")
  void query_of_api_v3_finds_its_traces(String caption, Struct query, List<String> expected)
      throws ParseException {
    io.heliograph.gateway.jaeger.apiv3.TraceQueryParameters.Builder parameters =
        io.heliograph.gateway.jaeger.apiv3.TraceQueryParameters.newBuilder()
            .setServiceName(text(query, "ServiceName"))
            .setOperationName(text(query, "OperationName"))
            .putAllAttributes(texts(query))
            .setStartTimeMin(time(query, "StartTimeMin"))
            .setStartTimeMax(time(query, "StartTimeMax"))
            .setDurationMin(duration(query, "DurationMin"))
            .setDurationMax(duration(query, "DurationMax"))
            .setSearchDepth((int) number(query, "NumTraces"));

    assertSame(
        fixture
            .stub(QueryServiceBlockingStub.class)
            .findTraces(
                io.heliograph.gateway.jaeger.apiv3.FindTracesRequest.newBuilder()
                    .setQuery(parameters)
                    .build()),
        expected);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("queries")
  void query_over_http_finds_its_traces(String caption, Struct query, List<String> expected)
      throws Exception {
    HttpResponse<String> response =
        fixture.get(
            "/api/v3/traces?query.serviceName=%s&query.operationName=%s&query.attributes=%s"
                    .formatted(
                        text(query, "ServiceName"),
                        text(query, "OperationName"),
                        encoded(JsonFormat.printer().print(tagTexts(query))))
                + "&query.startTimeMin=%s&query.startTimeMax=%s"
                    .formatted(text(query, "StartTimeMin"), text(query, "StartTimeMax"))
                + "&query.durationMin=%.0fns&query.durationMax=%.0fns&query.searchDepth=%.0f"
                    .formatted(
                        number(query, "DurationMin"),
                        number(query, "DurationMax"),
                        number(query, "NumTraces")));

    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    assertSame(List.of(result(response.body())).iterator(), expected);
  }

  @ParameterizedTest
  @MethodSource("names")
  void trace_is_read_as_it_was_sent(String name) {
    TracesData trace = requireNonNull(stored.get(name), name);
    GetTracesRequest request =
        GetTracesRequest.newBuilder()
            .addQuery(GetTraceParams.newBuilder().setTraceId(traceId(trace)))
            .build();

    assertSame(fixture.stub(TraceReaderBlockingStub.class).getTraces(request), List.of(name));
  }

  @Test
  void all_data_is_stored() throws IOException {
    assertThat(stored).hasSize(32);
    assertThat(upstream.queries()).hasSize(25);
  }

  private static void assertSame(Iterator<TracesData> found, List<String> expected) {
    List<TracesData> chunks = new ArrayList<>();
    found.forEachRemaining(chunks::add);

    assertThat(SpanInPlace.of(chunks))
        .containsExactlyInAnyOrderElementsOf(
            SpanInPlace.of(expected.stream().map(stored::get).toList()));
  }

  private static TracesData result(String body) throws IOException {
    assertThat(body).startsWith("{\"result\":").endsWith("}");
    return UpstreamFixtures.otlp(body.substring("{\"result\":".length(), body.length() - 1));
  }

  private static com.google.protobuf.ByteString traceId(TracesData trace) {
    return trace.getResourceSpans(0).getScopeSpans(0).getSpans(0).getTraceId();
  }

  private static String text(Struct query, String field) {
    return query.getFieldsOrThrow(field).getStringValue();
  }

  private static double number(Struct query, String field) {
    return query.getFieldsOrThrow(field).getNumberValue();
  }

  private static Timestamp time(Struct query, String field) throws ParseException {
    return Timestamps.parse(text(query, field));
  }

  private static Duration duration(Struct query, String field) {
    return Durations.fromNanos((long) number(query, field));
  }

  private static Map<String, Value> tags(Struct query) {
    return query.getFieldsOrThrow("Tags").getStructValue().getFieldsMap();
  }

  /** A whole number is an integer. */
  private static AnyValue.Builder typed(Value value) {
    AnyValue.Builder typed = AnyValue.newBuilder();
    double number = value.getNumberValue();
    return switch (value.getKindCase()) {
      case BOOL_VALUE -> typed.setBoolValue(value.getBoolValue());
      case NUMBER_VALUE ->
          number == Math.rint(number)
              ? typed.setIntValue((long) number)
              : typed.setDoubleValue(number);
      default -> typed.setStringValue(value.getStringValue());
    };
  }

  private static Map<String, String> texts(Struct query) {
    Map<String, String> texts = new HashMap<>();
    tags(query)
        .forEach((key, value) -> {
          AnyValue.Builder typed = typed(value);
          texts.put(
              key,
              switch (typed.getValueCase()) {
                case BOOL_VALUE -> Boolean.toString(typed.getBoolValue());
                case INT_VALUE -> Long.toString(typed.getIntValue());
                case DOUBLE_VALUE -> Double.toString(typed.getDoubleValue());
                default -> typed.getStringValue();
              });
        });
    return texts;
  }

  private static Struct tagTexts(Struct query) {
    Struct.Builder object = Struct.newBuilder();
    texts(query)
        .forEach(
            (key, text) -> object.putFields(key, Value.newBuilder().setStringValue(text).build()));
    return object.build();
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }
}
