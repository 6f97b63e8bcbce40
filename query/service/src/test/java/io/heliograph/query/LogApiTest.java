package io.heliograph.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Status;
import io.heliograph.api.v1.AttributeKey;
import io.heliograph.api.v1.AttributeLevel;
import io.heliograph.api.v1.AttributeValue;
import io.heliograph.api.v1.GetLogContextRequest;
import io.heliograph.api.v1.GetLogContextResponse;
import io.heliograph.api.v1.GetLogFacetsRequest;
import io.heliograph.api.v1.GetLogFacetsResponse;
import io.heliograph.api.v1.GetLogHistogramRequest;
import io.heliograph.api.v1.GetLogHistogramResponse;
import io.heliograph.api.v1.GetLogPatternsRequest;
import io.heliograph.api.v1.GetLogPatternsResponse;
import io.heliograph.api.v1.ListLogFieldsRequest;
import io.heliograph.api.v1.LogEntry;
import io.heliograph.api.v1.LogFacet;
import io.heliograph.api.v1.LogPattern;
import io.heliograph.api.v1.LogServiceGrpc.LogServiceBlockingStub;
import io.heliograph.api.v1.QueriedLine;
import io.heliograph.api.v1.QueryReading;
import io.heliograph.api.v1.SearchLogsRequest;
import io.heliograph.api.v1.SearchLogsResponse;
import io.heliograph.api.v1.TailLogLinesRequest;
import io.heliograph.api.v1.TailLogLinesResponse;
import io.heliograph.api.v1.TailLogsRequest;
import io.heliograph.api.v1.TailLogsResponse;
import io.heliograph.ingestlog.Signal;
import io.opentelemetry.proto.common.v1.AnyValue;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class LogApiTest {

  @TempDir static Path directory;

  private static QueryFixture fixture;
  private static LogServiceBlockingStub logs;

  @BeforeAll
  static void open() {
    fixture = new QueryFixture(directory);
    Telemetry.send(fixture);
    logs = fixture.stub(LogServiceBlockingStub.class);
  }

  @AfterAll
  static void close() {
    fixture.close();
  }

  private static List<SearchLogsResponse> search(SearchLogsRequest request) {
    List<SearchLogsResponse> parts = new ArrayList<>();
    logs.searchLogs(request).forEachRemaining(parts::add);
    return parts;
  }

  private static List<LogEntry> entries(List<SearchLogsResponse> parts) {
    return parts.stream().flatMap(part -> part.getBatch().getEntriesList().stream()).toList();
  }

  private static String body(LogEntry entry) {
    return entry.getBody().getStringValue();
  }

  @Test
  void records_of_a_trace_have_all_exported_fields() {
    List<SearchLogsResponse> parts =
        search(
            SearchLogsRequest.newBuilder()
                .setQuery("trace:" + Telemetry.traceIdText(4))
                .setOrder(SearchLogsRequest.Order.ORDER_OLDEST)
                .build());

    assertThat(entries(parts).stream().map(LogApiTest::body))
        .containsExactly("order 4 step 0", "order 4 step 1");
    LogEntry entry = entries(parts).getFirst();
    assertThat(entry.getTraceId()).isEqualTo(Telemetry.traceIdText(4));
    assertThat(entry.getSpanId()).isEqualTo(Telemetry.spanIdText(4, 1));
    assertThat(parts.getFirst().getBatch().getResources(entry.getResourceIndex()).getResource())
        .isEqualTo(Telemetry.resource("gateway"));
    assertThat(parts.getFirst().getBatch().getScopes(entry.getScopeIndex()).getScope().getName())
        .isEqualTo("trading");
  }

  @Test
  void response_of_several_messages_has_every_record_once_and_statistics_at_its_end() {
    List<SearchLogsResponse> parts =
        search(SearchLogsRequest.newBuilder().setQuery("heartbeat").setLimit(10_000).build());

    assertThat(parts).hasSizeGreaterThan(1);
    assertThat(entries(parts).stream().map(LogEntry::getId))
        .doesNotHaveDuplicates()
        .hasSize(Telemetry.NOISE_RECORDS);
    assertThat(entries(parts).stream().map(LogEntry::getOrderUnixNano))
        .isSortedAccordingTo((a, b) -> Long.compare(b, a));
    assertThat(parts.getLast().getStatistics().getComplete()).isTrue();
    assertThat(parts.getLast().getNextCursor()).isEmpty();
    assertThat(parts.subList(0, parts.size() - 1)).noneMatch(SearchLogsResponse::hasStatistics);
  }

  @Test
  void search_paged_to_the_end_gives_each_record_once() {
    SearchLogsRequest.Builder request =
        SearchLogsRequest.newBuilder().setQuery("heartbeat").setLimit(700);
    List<String> found = new ArrayList<>();
    String cursor;
    do {
      List<SearchLogsResponse> parts = search(request.build());
      entries(parts).forEach(entry -> found.add(entry.getId()));
      cursor = parts.getLast().getNextCursor();
      request.setCursor(cursor);
    } while (!cursor.isEmpty());

    assertThat(found).doesNotHaveDuplicates().hasSize(Telemetry.NOISE_RECORDS);
  }

  @Test
  void search_that_finds_nothing_reports_how_it_was_parsed() {
    QueryReading reading =
        search(SearchLogsRequest.newBuilder().setQuery("localhost:8080").build())
            .getLast()
            .getReading();
    assertThat(reading.getIsText()).isTrue();
    assertThat(reading.getOtherQuery()).isEqualTo("\"localhost\":8080");
    assertThat(search(SearchLogsRequest.newBuilder().setQuery("heartbeat").build()))
        .noneMatch(SearchLogsResponse::hasReading);
  }

  @Test
  void pasted_line_with_search_syntax_gets_the_offer_of_a_phrase() {
    assertThat(
            search(SearchLogsRequest.newBuilder().setQuery("heartbeat -1500").build())
                .getLast()
                .getTextQuery())
        .isEqualTo("\"heartbeat -1500\"");
    assertThat(search(SearchLogsRequest.newBuilder().setQuery("heartbeat -late").build()))
        .allMatch(part -> part.getTextQuery().isEmpty());
    assertThatThrownBy(() -> search(SearchLogsRequest.newBuilder().setQuery("a - b").build()))
        .hasMessageContaining("To search for the text, use \"a - b\"");
  }

  @Test
  void search_that_matches_nothing_is_empty_and_complete() {
    List<SearchLogsResponse> parts =
        search(SearchLogsRequest.newBuilder().setQuery("nowhere").build());

    assertThat(parts).hasSize(1);
    assertThat(entries(parts)).isEmpty();
    assertThat(parts.getFirst().getStatistics().getComplete()).isTrue();
  }

  @Test
  void search_of_another_tenant_sees_nothing_of_this_one() {
    Iterator<SearchLogsResponse> parts =
        fixture
            .stub(LogServiceBlockingStub.class, "x-scope-orgid", "other")
            .searchLogs(SearchLogsRequest.getDefaultInstance());

    assertThat(parts.next().getBatch().getEntriesList()).isEmpty();
  }

  @Test
  void invalid_search_is_rejected_with_its_field() {
    Failures.rejected(
        () -> search(SearchLogsRequest.newBuilder().setQuery("level:loud").build()),
        "query",
        "position 6");
    Failures.rejected(
        () -> search(SearchLogsRequest.newBuilder().setQuery("(open").build()),
        "query",
        "position");
    Failures.rejected(
        () -> search(SearchLogsRequest.newBuilder().setLimit(10_001).build()),
        "limit",
        "1 to 10000");
    Failures.rejected(
        () -> search(SearchLogsRequest.newBuilder().setCursor("x").build()),
        "cursor",
        "next_cursor");
    Failures.rejected(
        () -> search(SearchLogsRequest.newBuilder().setOrderValue(7).build()), "order", "unknown");
  }

  @Test
  void context_is_the_records_of_the_same_resource_around_one() {
    LogEntry record =
        entries(search(SearchLogsRequest.newBuilder().setQuery("number600").build())).getFirst();

    GetLogContextResponse context =
        logs.getLogContext(
            GetLogContextRequest.newBuilder()
                .setId(record.getId())
                .setBefore(2)
                .setAfter(1)
                .build());

    assertThat(context.getBatch().getEntriesList().stream().map(LogApiTest::body))
        .containsExactly(
            "heartbeat number598",
            "heartbeat number599",
            "heartbeat number600",
            "heartbeat number601");
    assertThat(context.getPosition()).isEqualTo(2);
  }

  @Test
  void context_of_an_invalid_or_unknown_record_is_rejected_or_not_found() {
    Failures.rejected(
        () -> logs.getLogContext(GetLogContextRequest.newBuilder().setId("rubbish").build()),
        "id",
        "'rubbish'");
    Failures.failure(
        () -> logs.getLogContext(GetLogContextRequest.newBuilder().setId("0-999999-0").build()),
        Status.Code.NOT_FOUND);
    Failures.rejected(
        () ->
            logs.getLogContext(
                GetLogContextRequest.newBuilder().setId("0-1-0").setBefore(1_001).build()),
        "before",
        "1 to 1000");
  }

  @Test
  void histogram_counts_every_matching_record() {
    GetLogHistogramResponse histogram =
        logs.getLogHistogram(
            GetLogHistogramRequest.newBuilder().setQuery("heartbeat").setBuckets(10).build());

    assertThat(histogram.getTotal()).isEqualTo(Telemetry.NOISE_RECORDS);
    assertThat(
            histogram.getBucketsList().stream()
                .flatMap(bucket -> bucket.getCountsList().stream())
                .mapToLong(Long::longValue)
                .sum())
        .isEqualTo(Telemetry.NOISE_RECORDS);
    Failures.rejected(
        () -> logs.getLogHistogram(GetLogHistogramRequest.newBuilder().setBuckets(1_001).build()),
        "buckets",
        "1 to 1000");
  }

  @Test
  void facets_count_the_values_of_every_field() {
    GetLogFacetsResponse facets =
        logs.getLogFacets(GetLogFacetsRequest.newBuilder().setQuery("order OR number7").build());

    long orders = 2L * Telemetry.TRACES;
    assertThat(facets.getTotal()).isEqualTo(orders + 1);
    assertThat(facets.getStatistics().getComplete()).isTrue();
    assertThat(facets.getFacetsList())
        .contains(
            LogFacet.newBuilder()
                .setIntrinsic("service")
                .setRecords(orders + 1)
                .setDistinct(2)
                .addValues(value("gateway", orders))
                .addValues(value("orders", 1))
                .build(),
            LogFacet.newBuilder()
                .setAttribute("host.name")
                .setLevel(AttributeLevel.ATTRIBUTE_LEVEL_RESOURCE)
                .setRecords(orders + 1)
                .setDistinct(2)
                .addValues(value("host-gateway", orders))
                .addValues(value("host-orders", 1))
                .build());
  }

  private static AttributeValue value(String text, long count) {
    return AttributeValue.newBuilder()
        .setValue(AnyValue.newBuilder().setStringValue(text))
        .setCount(count)
        .build();
  }

  @Test
  void facet_of_a_chosen_field_is_returned_alone_and_usable_in_a_condition() {
    GetLogFacetsRequest request =
        GetLogFacetsRequest.newBuilder()
            .setQuery("order")
            .addFields("trace")
            .setLimit(1_000)
            .build();

    LogFacet facet = logs.getLogFacets(request).getFacets(0);

    assertThat(logs.getLogFacets(request).getFacetsCount()).isEqualTo(1);
    assertThat(facet.getIntrinsic()).isEqualTo("trace_id");
    assertThat(facet.getValuesList()).contains(value(Telemetry.traceIdText(4), 2));
    Failures.rejected(
        () -> logs.getLogFacets(GetLogFacetsRequest.newBuilder().setLimit(1_001).build()),
        "limit",
        "1 to 1000");
  }

  @Test
  void patterns_have_counts_and_an_example() {
    GetLogPatternsResponse patterns =
        logs.getLogPatterns(GetLogPatternsRequest.newBuilder().setBuckets(5).build());

    assertThat(patterns.getPatternsList().stream().map(LogPattern::getTemplate))
        .contains("order <*> step <*>");
    assertThat(patterns.getTotal()).isEqualTo(Telemetry.NOISE_RECORDS + 2L * Telemetry.TRACES);
    assertThat(patterns.getPatternsList().stream().mapToLong(LogPattern::getCount).sum())
        .isEqualTo(patterns.getTotal());
    assertThat(patterns.getKinds()).isEqualTo(patterns.getPatternsCount());
    assertThat(patterns.getBoundsUnixNanoCount()).isEqualTo(6);
    assertThat(patterns.getExamples().getEntriesList().stream().map(LogEntry::getId))
        .isEqualTo(patterns.getPatternsList().stream().map(LogPattern::getExampleId).toList());
    Failures.rejected(
        () -> logs.getLogPatterns(GetLogPatternsRequest.newBuilder().setBuckets(201).build()),
        "buckets",
        "1 to 200");
  }

  @Test
  void patterns_of_a_logql_query_are_those_of_its_lines() {
    GetLogPatternsResponse patterns =
        logs.getLogPatterns(ofLines("{host_name=~\".+\"} |= \"order\" != \"order 3 \""));

    assertThat(patterns.getPatternsList().stream().map(LogPattern::getTemplate))
        .containsExactly("order <*> step <*>");
    assertThat(patterns.getTotal()).isBetween(1L, 2L * Telemetry.TRACES - 1);
  }

  @Test
  void patterns_of_a_logql_query_that_has_no_lines_are_rejected() {
    for (String wrong : List.of("{", "rate({a=\"b\"}[5m])", "{a=\"b\"} | distinct c")) {
      Failures.rejected(() -> logs.getLogPatterns(ofLines(wrong)), "logql", "");
    }
  }

  private static GetLogPatternsRequest ofLines(String logql) {
    return GetLogPatternsRequest.newBuilder().setLogql(logql).build();
  }

  @Test
  void fields_are_the_attribute_keys() {
    assertThat(
            logs.listLogFields(ListLogFieldsRequest.getDefaultInstance()).getFieldsList().stream()
                .map(AttributeKey::getKey))
        .contains("host.name", "service.name");
  }

  @Test
  @Timeout(30)
  void tail_delivers_new_matching_records() throws InterruptedException {
    Iterator<TailLogsResponse> tail =
        fixture
            .stub(LogServiceBlockingStub.class, "x-scope-orgid", "tailed")
            .tailLogs(TailLogsRequest.newBuilder().setQuery("number3").build());
    // A tail returns only later records, and does not signal when it has started.
    AtomicBoolean hasCome = new AtomicBoolean();
    Thread sender = Thread.ofVirtual().start(() -> sendUntil(hasCome));

    TailLogsResponse first = tail.next();
    hasCome.set(true);
    sender.join();

    assertThat(first.getBatch().getEntriesList().stream().map(LogApiTest::body))
        .isNotEmpty()
        .containsOnly("heartbeat number3");
  }

  /* An interruption would close the log index's files. */
  private static void sendUntil(AtomicBoolean hasCome) {
    while (!hasCome.get()) {
      fixture.send(Signal.LOGS, "tailed", Telemetry.noise());
      fixture.tick();
    }
  }

  @Test
  void tail_with_a_bad_query_is_rejected() {
    Failures.rejected(
        () -> logs.tailLogs(TailLogsRequest.newBuilder().setQuery("level:loud").build()).next(),
        "query",
        "position 6");
  }

  @Test
  @Timeout(30)
  void tailed_lines_are_those_that_arrive_after_the_first_message() {
    Iterator<TailLogLinesResponse> tail =
        fixture
            .stub(LogServiceBlockingStub.class, "x-scope-orgid", "lines")
            .tailLogLines(
                TailLogLinesRequest.newBuilder()
                    .setQuery(
                        "{service_name=\"orders\", host_name=~\"host-.+\"} |= \"number11\""
                            + " | severity_number=\"9\" | line_format \"{{ __line__ | upper }}\"")
                    .build());
    assertThat(tail.next().getLinesList()).isEmpty();

    fixture.send(Signal.LOGS, "lines", Telemetry.noise());
    fixture.tick();

    TailLogLinesResponse arrived = tail.next();
    assertThat(arrived.getLinesList())
        .hasSize(111)
        .allSatisfy(line -> assertThat(line.getLine()).startsWith("HEARTBEAT NUMBER11"))
        .isSortedAccordingTo(Comparator.comparingLong(QueriedLine::getTimeUnixNano));
    assertThat(arrived.getStreams(0).getLabelsMap()).containsEntry("service_name", "orders");
    assertThat(arrived.getLines(0).getMetadataMap())
        .containsEntry("detected_level", "info")
        .containsEntry("scope_name", "trading");
  }

  @Test
  void tailed_lines_of_a_bad_query_are_rejected() {
    Failures.rejected(
        () ->
            logs.tailLogLines(TailLogLinesRequest.newBuilder().setQuery("vector(1)").build())
                .next(),
        "query",
        "is a metric query");
  }
}
