package io.heliograph.gateway.jaeger;

import static io.heliograph.gateway.jaeger.JaegerFixture.span;
import static io.heliograph.gateway.jaeger.JaegerFixture.spanId;
import static io.heliograph.gateway.jaeger.JaegerFixture.spans;
import static io.heliograph.gateway.jaeger.JaegerFixture.traceId;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.util.Timestamps;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.gateway.jaeger.apiv3.FindTraceSummariesRequest;
import io.heliograph.gateway.jaeger.apiv3.FindTracesRequest;
import io.heliograph.gateway.jaeger.apiv3.GetDependenciesRequest;
import io.heliograph.gateway.jaeger.apiv3.GetOperationsRequest;
import io.heliograph.gateway.jaeger.apiv3.GetServicesRequest;
import io.heliograph.gateway.jaeger.apiv3.GetTraceRequest;
import io.heliograph.gateway.jaeger.apiv3.QueryServiceGrpc.QueryServiceBlockingStub;
import io.heliograph.gateway.jaeger.apiv3.TraceQueryParameters;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryFixture;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests Jaeger's stable API as its clients use it. */
@Timeout(60)
class ApiV3Test {

  private static final String DAY =
      "query.startTimeMin=2026-10-01T00:00:00Z&query.startTimeMax=2026-10-02T00:00:00Z";

  private static final TracesData TRACE =
      spans("front end", span(1, 1, "GET /").setKind(SpanKind.SPAN_KIND_SERVER));

  @TempDir static Path directory;

  private static JaegerFixture fixture;
  private static QueryServiceBlockingStub service;

  @BeforeAll
  static void open() {
    fixture = new JaegerFixture(directory);
    fixture.store(TRACE);
    fixture.store(spans("store", span(1, 2, "read").setParentSpanId(spanId(1))));
    fixture.tick();
    service = fixture.stub(QueryServiceBlockingStub.class);
  }

  @AfterEach
  void isWellAgain() {
    fixture.nanosPerLook.set(0);
  }

  @AfterAll
  static void close() {
    fixture.close();
  }

  /** Grafana uses the old parameter names, and does not encode the plus sign of a zone offset. */
  @ParameterizedTest
  @CsvSource({
    "query.startTimeMin=2026-10-01T12:00:01Z&query.startTimeMax=2026-10-01T12:00:01.000000001Z,"
        + " 200",
    "query.startTimeMin=2026-10-01T11:00:00Z&query.startTimeMax=2026-10-01T12:00:01Z, 404",
    "query.start_time_min=2026-10-01T14:00:00+02:00&query.start_time_max=2026-10-01T14:00:02+02:00,"
        + " 200",
    "query.start_time_min=2026-10-01T12:00:00%2B02:00&query.start_time_max=2026-10-01T12:00:02%2B02:00,"
        + " 404"
  })
  void times_have_offsets_and_the_second_is_exclusive(String range, int status) throws Exception {
    HttpResponse<String> response = fixture.get("/api/v3/traces?" + range);

    assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
  }

  @ParameterizedTest
  @CsvSource({
    "query.service_name=front+end&query.operation_name=GET+/, 200",
    "query.service_name=other, 404",
    "query.operationName=GET+/&query.durationMin=1ms&query.durationMax=1000us&query.num_traces=1,"
        + " 200",
    "query.durationMin=1.5ms, 404",
    "query.attributes=%7B%22span.kind%22%3A%22server%22%7D, 200",
    "query.attributes=%7B%22span.kind%22%3A%22client%22%7D, 404",
    "query.attributes=%5B%5D, 400",
    "query.durationMin=soon, 400",
    "query.searchDepth=many, 400",
    "query.searchDepth=1000000, 400",
    "query.filter=%7B%7D, 400"
  })
  void search_has_all_of_jaegers_parameters(String parameters, int status) throws Exception {
    HttpResponse<String> response = fixture.get("/api/v3/traces?" + DAY + "&" + parameters);

    assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
    if (status != 200) {
      assertThat(response.body())
          .startsWith("{\"error\":{\"httpCode\":" + status + ",\"message\":");
    }
  }

  @Test
  void search_needs_its_times() throws Exception {
    assertThat(fixture.get("/api/v3/traces").body())
        .isEqualTo(
            "{\"error\":{\"httpCode\":400,"
                + "\"message\":\"query.startTimeMin: missing (expected: a time)\"}}");
  }

  @Test
  void search_without_a_match_is_not_found_but_summaries_are_an_empty_list() throws Exception {
    assertThat(fixture.get("/api/v3/traces?query.serviceName=none&" + DAY).body())
        .isEqualTo("{\"error\":{\"httpCode\":404,\"message\":\"No traces found\"}}");
    assertThat(fixture.get("/api/v3/trace-summaries?query.serviceName=none&" + DAY).body())
        .isEqualTo("{\"summaries\":[]}");
  }

  @Test
  void unknown_trace_is_not_found() throws Exception {
    assertThat(fixture.get("/api/v3/traces/" + traceId(9)).statusCode()).isEqualTo(404);
    assertThat(fixture.get("/api/v3/traces/nonsense").statusCode()).isEqualTo(400);
  }

  @Test
  void operation_without_a_kind_is_internal() throws Exception {
    assertThat(fixture.get("/api/v3/operations?service=store").body())
        .isEqualTo("{\"operations\":[{\"name\":\"read\",\"spanKind\":\"internal\"}]}");
  }

  @Test
  void dependencies_and_capabilities_have_proto3s_json() throws Exception {
    assertThat(
            fixture
                .get(
                    "/api/v3/dependencies?startTime=2026-10-01T12:00:00Z"
                        + "&endTime=2026-10-01T13:00:00Z")
                .body())
        .isEqualTo(
            "{\"dependencies\":"
                + "[{\"parent\":\"front end\",\"child\":\"store\",\"callCount\":\"1\"}]}");
    assertThat(fixture.get("/api/v3/capabilities").body())
        .isEqualTo("{\"search\":{\"withoutServiceName\":true,\"sameSpanConjunction\":true}}");
  }

  @Test
  void grpc_returns_the_same_results() {
    TraceQueryParameters day =
        TraceQueryParameters.newBuilder()
            .setServiceName("front end")
            .setStartTimeMin(Timestamps.EPOCH)
            .setStartTimeMax(Timestamps.MAX_VALUE)
            .build();

    assertThat(service.getServices(GetServicesRequest.getDefaultInstance()).getServicesList())
        .containsExactly("front end", "store");
    assertThat(
            service
                .getOperations(GetOperationsRequest.newBuilder().setService("store").build())
                .getOperations(0)
                .getName())
        .isEqualTo("read");
    assertThat(
            SpanInPlace.of(
                List.of(
                    service
                        .findTraces(FindTracesRequest.newBuilder().setQuery(day).build())
                        .next())))
        .hasSize(2)
        .containsAll(SpanInPlace.of(List.of(TRACE)));
    assertThat(
            service
                .findTraceSummaries(FindTraceSummariesRequest.newBuilder().setQuery(day).build())
                .next()
                .getSummaries(0)
                .getTraceId())
        .isEqualTo(traceId(1));
    assertThat(
            service
                .getDependencies(
                    GetDependenciesRequest.newBuilder()
                        .setStartTime(Timestamps.EPOCH)
                        .setEndTime(Timestamps.MAX_VALUE)
                        .build())
                .getDependenciesCount())
        .isEqualTo(1);
  }

  @Test
  void grpc_error_names_the_cause() {
    assertThat(code(GetTraceRequest.newBuilder().setTraceId(traceId(9)).build()))
        .isEqualTo(Status.Code.NOT_FOUND);
    assertThat(code(GetTraceRequest.newBuilder().setTraceId("nonsense").build()))
        .isEqualTo(Status.Code.INVALID_ARGUMENT);
    assertThatThrownBy(() -> service.findTraces(FindTracesRequest.getDefaultInstance()).hasNext())
        .hasMessageContaining("expected: start_time_min and start_time_max");
  }

  private static Status.Code code(GetTraceRequest request) {
    try {
      return service.getTrace(request).hasNext() ? Status.Code.OK : Status.Code.UNKNOWN;
    } catch (StatusRuntimeException e) {
      return e.getStatus().getCode();
    }
  }

  @Test
  void incomplete_response_is_flagged() throws Exception {
    for (int part = 0; part < 20; part++) {
      int first = part * 1_000;
      fixture.send(
          Signal.TRACES,
          "many",
          spans(
              "service" + part,
              IntStream.range(first, first + 1_000)
                  .mapToObj(trace -> span(trace, 1, "a"))
                  .toArray(Span.Builder[]::new)));
      fixture.tick();
    }
    fixture.nanosPerLook.set(QueryFixture.TIMEOUT.toNanos() / 4);

    HttpResponse<String> response = fixture.get("/api/v3/services", "x-scope-orgid", "many");

    assertThat(response.headers().firstValue("x-heliograph-incomplete").orElse(""))
        .startsWith("search time limit exceeded");
    assertThat(response.body()).contains("service").doesNotContain("\"service19\"");
  }

  @Test
  void search_that_ended_early_is_not_reported_as_empty() throws Exception {
    fixture.nanosPerLook.set(QueryFixture.TIMEOUT.toNanos());

    HttpResponse<String> response = fixture.get("/api/v3/traces?" + DAY);

    assertThat(response.statusCode()).isEqualTo(503);
    assertThat(response.body()).contains("the search was incomplete: search time limit exceeded");
  }
}
