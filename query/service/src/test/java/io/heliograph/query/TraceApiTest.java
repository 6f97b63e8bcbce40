package io.heliograph.query;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.heliograph.api.v1.AttributeKey;
import io.heliograph.api.v1.Comparison;
import io.heliograph.api.v1.Condition;
import io.heliograph.api.v1.Filter;
import io.heliograph.api.v1.GetOperationMetricsRequest;
import io.heliograph.api.v1.GetServiceGraphRequest;
import io.heliograph.api.v1.GetSpansRequest;
import io.heliograph.api.v1.GetTraceRequest;
import io.heliograph.api.v1.GetTraceResponse;
import io.heliograph.api.v1.GetTraceSkeletonRequest;
import io.heliograph.api.v1.GraphNode;
import io.heliograph.api.v1.ListAttributeKeysRequest;
import io.heliograph.api.v1.ListAttributeValuesRequest;
import io.heliograph.api.v1.ListOperationsRequest;
import io.heliograph.api.v1.ListServicesRequest;
import io.heliograph.api.v1.NumberRange;
import io.heliograph.api.v1.Operation;
import io.heliograph.api.v1.OperationMetrics;
import io.heliograph.api.v1.SearchTracesRequest;
import io.heliograph.api.v1.SearchTracesResponse;
import io.heliograph.api.v1.ServiceCalls;
import io.heliograph.api.v1.SpanMetrics;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.api.v1.TraceServiceGrpc.TraceServiceBlockingStub;
import io.heliograph.api.v1.TraceSummary;
import io.heliograph.ingestlog.Signal;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TraceApiTest {

  private static final String UNKNOWN = "000000000000000000000000000000ff";

  @TempDir static Path directory;

  private static QueryFixture fixture;
  private static TraceServiceBlockingStub traces;

  @BeforeAll
  static void open() {
    fixture = new QueryFixture(directory);
    Telemetry.send(fixture);
    traces = fixture.stub(TraceServiceBlockingStub.class);
  }

  @AfterAll
  static void close() {
    fixture.close();
  }

  private static List<GetTraceResponse> trace(TraceServiceBlockingStub stub, String traceId) {
    List<GetTraceResponse> parts = new ArrayList<>();
    stub.getTrace(GetTraceRequest.newBuilder().setTraceId(traceId).build())
        .forEachRemaining(parts::add);
    return parts;
  }

  private static List<ResourceSpans> spans(List<GetTraceResponse> parts) {
    return parts.stream().flatMap(part -> part.getResourceSpansList().stream()).toList();
  }

  @Test
  void trace_is_returned_as_sent_and_its_last_part_marks_it_complete() {
    List<GetTraceResponse> parts = trace(traces, Telemetry.traceIdText(7));

    assertThat(spans(parts))
        .containsExactlyInAnyOrderElementsOf(Telemetry.trace(7).getResourceSpansList());
    assertThat(parts.getLast().getStatistics().getComplete()).isTrue();
  }

  @Test
  void small_trace_is_one_message() {
    assertThat(trace(traces, Telemetry.traceIdText(7))).hasSize(1);
  }

  @Test
  void large_trace_is_returned_in_parts() {
    TracesData sent = Telemetry.largeTrace();
    fixture.send(Signal.TRACES, "large", sent);
    fixture.tick();

    List<GetTraceResponse> parts =
        trace(
            fixture.stub(TraceServiceBlockingStub.class, "x-scope-orgid", "large"),
            Telemetry.traceIdText(0));

    assertThat(parts).hasSizeGreaterThan(1);
    assertThat(spans(parts).stream().flatMap(TraceApiTest::spans))
        .containsExactlyInAnyOrderElementsOf(
            sent.getResourceSpansList().stream().flatMap(TraceApiTest::spans).toList());
    assertThat(parts.getLast().getStatistics().getComplete()).isTrue();
    assertThat(parts.subList(0, parts.size() - 1)).noneMatch(GetTraceResponse::hasStatistics);
  }

  private static Stream<Span> spans(ResourceSpans resource) {
    return resource.getScopeSpansList().stream().flatMap(scope -> scope.getSpansList().stream());
  }

  @Test
  void trace_id_may_have_upper_case_digits() {
    assertThat(spans(trace(traces, Telemetry.traceIdText(7).toUpperCase(Locale.ROOT)))).hasSize(2);
  }

  @Test
  void trace_of_another_tenant_is_another_trace() {
    TraceServiceBlockingStub others =
        fixture.stub(TraceServiceBlockingStub.class, "x-scope-orgid", "other");

    assertThat(spans(trace(others, Telemetry.traceIdText(0))))
        .singleElement()
        .satisfies(
            part -> assertThat(part.getScopeSpans(0).getSpans(0).getName()).isEqualTo("theirs"));
    Failures.failure(() -> trace(others, Telemetry.traceIdText(1)), Status.Code.NOT_FOUND);
  }

  @Test
  void trace_of_a_tenant_without_data_is_not_found() {
    TraceServiceBlockingStub emptyTenant =
        fixture.stub(TraceServiceBlockingStub.class, "x-scope-orgid", "nobody");

    Failures.failure(() -> trace(emptyTenant, Telemetry.traceIdText(0)), Status.Code.NOT_FOUND);
    assertThat(emptyTenant.listServices(ListServicesRequest.getDefaultInstance()).getServicesList())
        .isEmpty();
  }

  @Test
  void unknown_trace_is_not_found() {
    Failures.failure(() -> trace(traces, UNKNOWN), Status.Code.NOT_FOUND);
    Failures.failure(
        () ->
            traces
                .getTraceSkeleton(GetTraceSkeletonRequest.newBuilder().setTraceId(UNKNOWN).build())
                .next(),
        Status.Code.NOT_FOUND);
  }

  @Test
  void invalid_trace_id_is_rejected() {
    Failures.rejected(() -> trace(traces, "abx"), "trace_id", "32 hexadecimal digits");
    Failures.rejected(() -> trace(traces, ""), "trace_id", "32 hexadecimal digits");
    Failures.rejected(() -> trace(traces, "x".repeat(32)), "trace_id", "32 hexadecimal digits");
  }

  @Test
  void trace_is_found_without_the_leading_zeros_of_its_id() {
    for (String text : List.of(Telemetry.traceIdText(7).substring(16), "ABC00007", "abc00007")) {
      assertThat(spans(trace(traces, text))).hasSize(2);
    }
    Failures.failure(() -> trace(traces, "abc0ffff"), Status.Code.NOT_FOUND);
  }

  @Test
  void trace_is_found_by_the_last_digits_of_its_id_unless_they_are_the_id_of_another_trace() {
    String digits = "b3b3b3b3b3b3b3b3";
    TraceServiceBlockingStub short64 =
        fixture.stub(TraceServiceBlockingStub.class, "x-scope-orgid", "b3");
    for (String begin : List.of("1".repeat(16), "0".repeat(16))) {
      ResourceSpans sent = ResourceSpans.newBuilder().addScopeSpans(span(begin + digits)).build();
      fixture.send(Signal.TRACES, "b3", TracesData.newBuilder().addResourceSpans(sent).build());
      fixture.tick();

      assertThat(spans(trace(short64, digits)))
          .extracting(found -> found.getScopeSpans(0).getSpans(0).getTraceId())
          .containsExactly(ByteString.fromHex(begin + digits));
    }
  }

  private static ScopeSpans span(String traceId) {
    return ScopeSpans.newBuilder()
        .addSpans(
            Span.newBuilder()
                .setTraceId(ByteString.fromHex(traceId))
                .setSpanId(ByteString.fromHex("b3b3b3b3b3b3b3b3"))
                .setName("get")
                .setStartTimeUnixNano(Telemetry.START_UNIX_NANOS)
                .setEndTimeUnixNano(Telemetry.START_UNIX_NANOS + 1))
        .build();
  }

  @Test
  void skeleton_begins_with_its_magic() {
    var chunk =
        traces
            .getTraceSkeleton(
                GetTraceSkeletonRequest.newBuilder()
                    .setTraceId(Telemetry.traceIdText(3))
                    .setWithoutSpanIds(true)
                    .build())
            .next()
            .getChunk();

    assertThat(chunk.substring(0, 4).toStringUtf8()).isEqualTo("HGSK");
    assertThat(chunk.toString(StandardCharsets.ISO_8859_1))
        .contains("\"spanCount\":2")
        .doesNotContain("spanId");
  }

  @Test
  void only_requested_spans_are_returned() {
    var response =
        traces.getSpans(
            GetSpansRequest.newBuilder()
                .setTraceId(Telemetry.traceIdText(4))
                .addSpanIds(Telemetry.spanIdText(4, 2))
                .addSpanIds(Telemetry.spanIdText(5, 2))
                .build());

    assertThat(response.getResourceSpansList())
        .containsExactly(Telemetry.trace(4).getResourceSpans(1));
    assertThat(response.getStatistics().getComplete()).isTrue();
  }

  @Test
  void spans_with_a_bad_id_or_too_many_are_rejected() {
    GetSpansRequest.Builder request =
        GetSpansRequest.newBuilder().setTraceId(Telemetry.traceIdText(4)).addSpanIds("12");

    Failures.rejected(() -> traces.getSpans(request.build()), "span_ids", "16 hexadecimal digits");
    IntStream.range(0, 1_000).forEach(i -> request.addSpanIds(Telemetry.spanIdText(i, 0)));
    Failures.rejected(() -> traces.getSpans(request.build()), "span_ids", "at most 1000");
  }

  @Test
  void search_paged_to_the_end_gives_each_trace_once_newest_first() {
    SearchTracesRequest.Builder request = SearchTracesRequest.newBuilder().setLimit(7);
    List<String> found = new ArrayList<>();
    SearchTracesResponse page;
    do {
      page = traces.searchTraces(request.build());
      page.getTracesList().forEach(trace -> found.add(trace.getTraceId()));
      request.setCursor(page.getNextCursor());
    } while (!page.getNextCursor().isEmpty());

    assertThat(found)
        .containsExactlyElementsOf(
            IntStream.range(0, Telemetry.TRACES)
                .mapToObj(i -> Telemetry.traceIdText(Telemetry.TRACES - 1 - i))
                .toList());
  }

  @Test
  void search_by_duration_gives_the_longest_first() {
    SearchTracesResponse page =
        traces.searchTraces(
            SearchTracesRequest.newBuilder()
                .setOrder(SearchTracesRequest.Order.ORDER_DURATION)
                .setLimit(2)
                .build());

    assertThat(page.getTracesList().stream().map(TraceSummary::getTraceId))
        .containsExactly(Telemetry.traceIdText(29), Telemetry.traceIdText(28));
  }

  @Test
  void search_combines_filter_and_range() {
    SearchTracesResponse page =
        traces.searchTraces(
            SearchTracesRequest.newBuilder()
                .setFilter(equal("status", AnyValue.newBuilder().setStringValue("error").build()))
                .setRange(
                    TimeRange.newBuilder()
                        .setStartUnixNano(Telemetry.START_UNIX_NANOS + 10_000_000_000L)
                        .setEndUnixNano(Telemetry.START_UNIX_NANOS + 20_000_000_000L))
                .build());

    assertThat(page.getTracesList().stream().map(TraceSummary::getTraceId))
        .containsExactly(Telemetry.traceIdText(15), Telemetry.traceIdText(10));
    assertThat(page.getStatistics().getComplete()).isTrue();
  }

  @Test
  void search_finds_a_trace_by_the_last_digits_of_its_id() {
    String trace = Telemetry.traceIdText(7);
    SearchTracesResponse found =
        traces.searchTraces(
            SearchTracesRequest.newBuilder()
                .setFilter(
                    equal(
                        "short_trace_id",
                        AnyValue.newBuilder().setStringValue(trace.substring(16)).build()))
                .build());
    assertThat(found.getTracesList()).extracting(TraceSummary::getTraceId).containsExactly(trace);
  }

  @Test
  void search_that_matches_nothing_is_empty_and_complete() {
    SearchTracesResponse page =
        traces.searchTraces(
            SearchTracesRequest.newBuilder()
                .setFilter(equal("name", AnyValue.newBuilder().setStringValue("none").build()))
                .build());

    assertThat(page.getTracesList()).isEmpty();
    assertThat(page.getNextCursor()).isEmpty();
    assertThat(page.getStatistics().getComplete()).isTrue();
  }

  @Test
  void search_with_a_foreign_cursor_is_rejected() {
    SearchTracesRequest.Builder request = SearchTracesRequest.newBuilder().setLimit(3);
    String cursor = traces.searchTraces(request.build()).getNextCursor();

    for (String bad : List.of("nonsense", "%%%", cursor.substring(0, 12))) {
      Failures.rejected(
          () -> traces.searchTraces(request.setCursor(bad).build()), "cursor", "next_cursor");
    }
    Failures.rejected(
        () ->
            traces.searchTraces(
                request
                    .setCursor(cursor)
                    .setOrder(SearchTracesRequest.Order.ORDER_DURATION)
                    .build()),
        "cursor",
        "next_cursor");
  }

  @Test
  void search_outside_its_limits_is_rejected() {
    Failures.rejected(
        () -> traces.searchTraces(SearchTracesRequest.newBuilder().setLimit(1_001).build()),
        "limit",
        "1 to 1000");
    Failures.rejected(
        () -> traces.searchTraces(SearchTracesRequest.newBuilder().setLimit(-1).build()),
        "limit",
        "4294967295 (expected: 1 to 1000");
    Failures.rejected(
        () -> traces.searchTraces(SearchTracesRequest.newBuilder().setOrderValue(99).build()),
        "order",
        "unknown");
    Failures.rejected(
        () ->
            traces.searchTraces(
                SearchTracesRequest.newBuilder()
                    .setRange(TimeRange.newBuilder().setStartUnixNano(5).setEndUnixNano(4))
                    .build()),
        "range",
        "start <= end");
    Failures.rejected(
        () ->
            traces.searchTraces(
                SearchTracesRequest.newBuilder()
                    .setRange(TimeRange.newBuilder().setStartUnixNano(-1))
                    .build()),
        "range",
        "unix nanoseconds");
  }

  @Test
  void services_and_operations_are_counted() {
    assertThat(
            traces.listServices(ListServicesRequest.getDefaultInstance()).getServicesList().stream()
                .map(found ->
                    found.getName() + " " + found.getSpanCount() + " " + found.getErrorCount()))
        .containsExactly("gateway 30 0", "orders 30 6");
    assertThat(
            traces
                .listOperations(ListOperationsRequest.newBuilder().setService("orders").build())
                .getOperationsList())
        .containsExactly(
            Operation.newBuilder()
                .setService("orders")
                .setName("place")
                .setKindValue(2)
                .setSpanCount(30)
                .setErrorCount(6)
                .build());
    assertThat(
            traces.listOperations(ListOperationsRequest.getDefaultInstance()).getOperationsCount())
        .isEqualTo(2);
    assertThat(
            traces
                .listOperations(ListOperationsRequest.newBuilder().setService("none").build())
                .getOperationsCount())
        .isZero();
  }

  @Test
  void attribute_keys_and_values_are_listed() {
    assertThat(
            traces
                .listAttributeKeys(ListAttributeKeysRequest.getDefaultInstance())
                .getKeysList()
                .stream()
                .map(AttributeKey::getKey))
        .contains("order.number", "host.name", "service.name");
    var values =
        traces.listAttributeValues(
            ListAttributeValuesRequest.newBuilder().setKey("host.name").setContains("ord").build());
    assertThat(values.getValuesList())
        .singleElement()
        .satisfies(value -> {
          assertThat(value.getValue().getStringValue()).isEqualTo("host-orders");
          assertThat(value.getCount()).isEqualTo(30);
        });
    var ofOne =
        traces.listAttributeValues(
            ListAttributeValuesRequest.newBuilder()
                .setKey("host.name")
                .setQuery("{ resource.service.name != nil }")
                .setFilter(
                    equal("service", AnyValue.newBuilder().setStringValue("gateway").build()))
                .build());
    assertThat(ofOne.getValuesList())
        .extracting(value -> value.getValue().getStringValue())
        .containsExactly("host-gateway");
    for (String intrinsic : List.of("kind", "status")) {
      var words =
          traces.listAttributeValues(
              ListAttributeValuesRequest.newBuilder().setIntrinsic(intrinsic).build());
      assertThat(words.getValuesList())
          .as(intrinsic)
          .isNotEmpty()
          .allSatisfy(value -> assertThat(value.getValue().getStringValue()).matches("[a-z]+"));
    }
    Failures.rejected(
        () -> traces.listAttributeValues(ListAttributeValuesRequest.getDefaultInstance()),
        "key",
        "exactly one of key and intrinsic");
    Failures.rejected(
        () ->
            traces.listAttributeValues(
                ListAttributeValuesRequest.newBuilder().setKey("k").setLevelValue(9).build()),
        "level",
        "an attribute level");
  }

  private static Filter equal(String intrinsic, AnyValue value) {
    return Filter.newBuilder()
        .setCondition(
            Condition.newBuilder()
                .setIntrinsic(intrinsic)
                .setComparison(Comparison.COMPARISON_EQUAL)
                .setValue(value))
        .build();
  }

  @Test
  void operation_metrics_are_exact_in_every_step() {
    GetOperationMetricsRequest.Builder request =
        GetOperationMetricsRequest.newBuilder()
            .setService("orders")
            .setRange(
                TimeRange.newBuilder()
                    .setStartUnixNano(Telemetry.START_UNIX_NANOS)
                    .setEndUnixNano(Telemetry.START_UNIX_NANOS + 10_000_000_000L))
            .setStepNanos(5_000_000_000L);

    OperationMetrics place =
        traces.getOperationMetrics(request.build()).getOperationsList().getFirst();

    assertThat(place.getName()).isEqualTo("place");
    assertThat(place.getStepsList())
        .extracting(OperationMetrics.Step::getStartUnixNano)
        .containsExactly(Telemetry.START_UNIX_NANOS, Telemetry.START_UNIX_NANOS + 5_000_000_000L);
    SpanMetrics first = place.getSteps(0).getMetrics();
    assertThat(first.getSpanCount()).isEqualTo(5);
    assertThat(first.getErrorCount()).isEqualTo(1);
    assertThat(first.getDurationNanos()).isEqualTo(15_000_000);
    assertThat(first.getP50Nanos()).isBetween(2_868_000L, 3_132_000L);
    assertThat(first.hasHistogram()).isFalse();
  }

  @Test
  void operation_metrics_reject_unbounded_and_too_many_steps() {
    GetOperationMetricsRequest.Builder request =
        GetOperationMetricsRequest.newBuilder().setStepNanos(1);
    Failures.rejected(
        () -> traces.getOperationMetrics(request.build()), "step_nanos", "a start and an end");
    request.setRange(TimeRange.newBuilder().setStartUnixNano(1).setEndUnixNano(1_000_000));
    Failures.rejected(
        () -> traces.getOperationMetrics(request.build()), "step_nanos", "at most 1500");
  }

  @Test
  void environments_can_be_listed_without_services() {
    ListServicesRequest.Builder request = ListServicesRequest.newBuilder().setWithMetrics(true);
    var all = traces.listServices(request.build());
    var only = traces.listServices(request.setOnlyEnvironments(true).build());

    assertThat(only.getEnvironmentsList()).isEqualTo(all.getEnvironmentsList());
    assertThat(only.getServicesList()).isEmpty();
  }

  @Test
  void compact_calls_keep_their_nodes_and_figures() {
    GetServiceGraphRequest.Builder request = GetServiceGraphRequest.newBuilder();
    ServiceCalls.Builder whole = traces.getServiceGraph(request.build()).getCalls(0).toBuilder();
    whole.getMetricsBuilder().clearDurationSeconds().clearPercentileError();

    assertThat(traces.getServiceGraph(request.setCompactCalls(true).build()).getCalls(0))
        .isEqualTo(whole.build());
  }

  @Test
  void service_graph_has_callers_and_callees() {
    ServiceCalls calls =
        traces.getServiceGraph(GetServiceGraphRequest.getDefaultInstance()).getCalls(0);

    assertThat(calls.getFrom().getName()).isEqualTo("gateway");
    assertThat(calls.getTo().getName()).isEqualTo("orders");
    assertThat(calls.getTo().getType()).isEqualTo(GraphNode.Type.TYPE_SERVICE);
    assertThat(calls.getMetrics().getSpanCount()).isGreaterThan(5);
  }

  @Test
  void search_takes_conditions_on_self_time_and_on_the_whole_trace() {
    SearchTracesRequest.Builder request =
        SearchTracesRequest.newBuilder()
            .setErrorCount(NumberRange.newBuilder().setMin(1))
            .setSpanCount(NumberRange.newBuilder().setMin(2).setMax(2))
            .setServiceCount(NumberRange.newBuilder().setMin(2))
            .setDurationNanos(NumberRange.newBuilder().setMax(6_001_000))
            // The gateway waits for orders, except in the first microsecond.
            .setSelfTimeNanos(NumberRange.newBuilder().setMin(1_000).setMax(1_000));

    assertThat(traces.searchTraces(request.build()).getTracesList())
        .extracting(TraceSummary::getTraceId)
        .containsExactly(Telemetry.traceIdText(5), Telemetry.traceIdText(0));

    request.setErrorCount(NumberRange.newBuilder().setMin(2).setMax(1));
    Failures.rejected(() -> traces.searchTraces(request.build()), "error_count", "min <= max");
  }
}
