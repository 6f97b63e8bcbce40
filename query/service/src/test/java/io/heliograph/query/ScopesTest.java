package io.heliograph.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Streams;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.Channel;
import io.heliograph.api.v1.GetLogHistogramRequest;
import io.heliograph.api.v1.GetTraceRequest;
import io.heliograph.api.v1.LogServiceGrpc;
import io.heliograph.api.v1.QueryTraceMetricsRequest;
import io.heliograph.api.v1.TraceServiceGrpc;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.Signal;
import io.heliograph.logindex.pattern.LogPatterns;
import io.heliograph.logindex.pattern.MessagePattern;
import io.heliograph.logindex.pattern.PatternRollup;
import io.heliograph.logindex.search.Sampling;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.query.call.Call;
import io.heliograph.query.records.Logs;
import io.heliograph.query.records.PatternSearch;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.page.HiddenSpans;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The effects of a scope that a comparison with a smaller tenant cannot show. */
class ScopesTest {
  private static final String TENANT = QueryFixture.TENANT;
  private static final long START = Telemetry.START_UNIX_NANOS;
  private static final ServiceScope SCOPE = ServiceScope.of(List.of("desk"), List.of("own*"));

  private static QueryFixture server;
  private static Channel scoped;

  @BeforeAll
  static void start(@TempDir Path directory) {
    server = new QueryFixture(directory);
    scoped = server.channel(ServiceScope.HEADER, SCOPE.encode());
    send("own", span(1, 1));
    send("other", span(1, 2));
    send("own", span(1, 3));
    send("other", span(2, 1));
    for (String service : List.of("own", "other")) {
      LogRecord.Builder record = LogRecord.newBuilder().setTimeUnixNano(START);
      record.getBodyBuilder().setStringValue(service);
      server.send(
          Signal.LOGS, TENANT, Telemetry.logs(service, Collections.nCopies(500, record.build())));
    }
    server.tick();
    server.checkpoint();
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  /** Each span is the child of the one with the previous number. */
  private static Span.Builder idsAndTimes(int trace, int number) {
    return Span.newBuilder()
        .setTraceId(Telemetry.traceId(trace))
        .setSpanId(ByteString.fromHex(Telemetry.spanIdText(trace, number)))
        .setParentSpanId(ByteString.fromHex(Telemetry.spanIdText(trace, number - 1)))
        .setStartTimeUnixNano(START + number)
        .setEndTimeUnixNano(START + 100 - number);
  }

  private static Span span(int trace, int number) {
    Span.Builder span =
        idsAndTimes(trace, number)
            .setName("span " + number)
            .setKindValue(2)
            .setFlags(1)
            .setTraceState("a=b")
            .setDroppedLinksCount(1)
            .addAttributes(Telemetry.text("card" + number, "4111"));
    span.getStatusBuilder().setCodeValue(2);
    span.addEventsBuilder().setName("declined");
    return span.build();
  }

  private static void send(String service, Span span) {
    TracesData.Builder request = TracesData.newBuilder();
    request
        .addResourceSpansBuilder()
        .setResource(Telemetry.resource(service))
        .addScopeSpansBuilder()
        .addSpans(span);
    server.send(Signal.TRACES, TENANT, request.build());
  }

  private static List<Span> read(int trace) {
    var request = GetTraceRequest.newBuilder().setTraceId(Telemetry.traceIdText(trace)).build();
    return Streams.stream(TraceServiceGrpc.newBlockingStub(scoped).getTrace(request))
        .flatMap(part -> part.getResourceSpansList().stream())
        .flatMap(resource -> resource.getScopeSpansList().stream())
        .flatMap(scope -> scope.getSpansList().stream())
        .toList();
  }

  private static SearchBudget budget() {
    return SearchBudget.unlimited(new MemoryBudget(1L << 30), () -> 0);
  }

  @Test
  void hidden_span_keeps_only_its_ids_and_times() {
    assertThat(read(1))
        .containsExactlyInAnyOrder(
            span(1, 1), idsAndTimes(1, 2).setName(HiddenSpans.NAME).build(), span(1, 3));
  }

  @Test
  void trace_without_a_visible_span_is_not_found() {
    assertThatThrownBy(() -> read(2)).hasMessageStartingWith("NOT_FOUND");
  }

  @Test
  void statistics_and_buckets_do_not_reveal_that_a_hidden_record_matches() {
    assertThat(histogram("other")).isEqualTo(histogram("absent")).isNotEqualTo(histogram("own"));
  }

  private static Message histogram(String word) {
    return LogServiceGrpc.newBlockingStub(scoped)
        .getLogHistogram(GetLogHistogramRequest.newBuilder().setQuery(word).build());
  }

  @Test
  void comparison_has_only_the_attribute_keys_of_visible_spans() {
    var request =
        QueryTraceMetricsRequest.newBuilder().setQuery("{} | compare({ status = error })");
    request.getRangeBuilder().setStartUnixNano(START).setEndUnixNano(START + 1_000);

    assertThat(
            TraceServiceGrpc.newBlockingStub(scoped).queryTraceMetrics(request.build()).toString())
        .contains("card1", "card3")
        .doesNotContain("card2");
  }

  @Test
  void read_that_ignores_the_mask_fails() {
    try (SearchSnapshot snapshot =
        server
            .shards()
            .local()
            .logs()
            .consumer()
            .store()
            .snapshot(new TenantScope(TENANT, SCOPE))) {
      ScannedPage page =
          snapshot
              .scan(Candidates.ALL, TimeRange.ALL, ScanOrder.OLDEST_FIRST, budget())
              .rest()
              .getFirst();

      assertThatThrownBy(page::open).hasMessageContaining("does not support scopes");
    }
  }

  @Test
  void pattern_summaries_omit_hidden_services() throws IOException {
    server.shards().local().logs().rollups().updateAll(List.of(PatternRollup.INSTANCE));
    TimeRange minute = new TimeRange(START, START + 60_000_000_000L);

    LogPatterns found =
        new Logs(server.shards())
            .patterns(
                new Call(new TenantScope(TENANT, SCOPE), budget()),
                new PatternSearch(minute, Filter.ALL, Optional.empty(), 10, 1, new Sampling(10)));

    assertThat(found.patterns()).extracting(MessagePattern::byTime).containsExactly(List.of(500L));
  }

  @Test
  void result_of_a_rule_belongs_to_its_team_whatever_its_service() {
    MetricsData.Builder request = MetricsData.newBuilder();
    Map.of("desk", "other", "rival", "own")
        .forEach((team, service) ->
            request.addResourceMetrics(
                Telemetry.metrics(
                    Telemetry.resource(service).toBuilder()
                        .addAttributes(Telemetry.text(ServiceScope.TEAM_ATTRIBUTE, team))
                        .build(),
                    Telemetry.gauge(team, Telemetry.number(1).setTimeUnixNano(START)))));
    server.send(Signal.METRICS, TENANT, request.build());
    server.tick();

    try (SeriesScan scan =
        server
            .shards()
            .local()
            .metrics()
            .scanSeries(new TenantScope(TENANT, SCOPE), START, START + 1, budget())) {
      assertThat(scan.metrics()).extracting(metric -> metric.name()).containsExactly("desk");
    }
  }
}
