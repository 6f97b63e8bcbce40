package io.heliograph.query.logql;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterators;
import io.heliograph.api.v1.AdminServiceGrpc.AdminServiceFutureStub;
import io.heliograph.api.v1.DeleteLogRecordsRequest;
import io.heliograph.api.v1.GetLogPatternsRequest;
import io.heliograph.api.v1.ListLogStreamsRequest;
import io.heliograph.api.v1.LogServiceGrpc.LogServiceBlockingStub;
import io.heliograph.api.v1.QueriedLine;
import io.heliograph.api.v1.QueryLogsRequest;
import io.heliograph.api.v1.QueryLogsResponse;
import io.heliograph.ingestlog.Signal;
import io.heliograph.logql.pipeline.LogLine;
import io.heliograph.logql.pipeline.LogqlEntry;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.Telemetry;
import io.heliograph.query.Ticks;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.opentelemetry.proto.logs.v1.LogsData;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * LogQL over the log index gives the results of {@link RowByRow}, on several pages, on live rows
 * and after deletions.
 */
class LogqlRandomizedTest {

  private static final long SECOND = 1_000_000_000;
  private static final int ROUNDS = 6;
  private static final int QUERIES = 10;

  private final SplittableRandom random = Seeds.random("LogqlRandomizedTest");
  private final RandomLogql queries = new RandomLogql(random);

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void results_equalRowByRowEvaluation(boolean hasPlainServices, @TempDir Path directory) {
    RandomRecords records = new RandomRecords(random, hasPlainServices);
    try (QueryFixture fixture = new QueryFixture(directory)) {
      LogServiceBlockingStub api = fixture.stub(LogServiceBlockingStub.class);
      int sent = 0;
      for (int round = 0; round < ROUNDS; round++) {
        LogsData request =
            records.request(Telemetry.START_UNIX_NANOS + random.nextInt(20) * SECOND);
        sent +=
            request.getResourceLogsList().stream()
                .mapToInt(logs -> logs.getScopeLogs(0).getLogRecordsCount())
                .sum();
        fixture.send(Signal.LOGS, QueryFixture.TENANT, request);
        // Rows stay live until a checkpoint is due.
        fixture.clock.advance(Duration.ofSeconds(random.nextInt(20)));
        fixture.tick();
        if (round == ROUNDS / 2) {
          sent -= deleteErrors(fixture);
        }
        RowByRow reference =
            new RowByRow(
                query(api, "{}", 10_000).reversed().stream()
                    .map(LogqlRandomizedTest::line)
                    .toList());
        assertThat(reference.lines()).hasSize(sent);
        checkStreams(api, reference);
        for (String label : List.of("x", "a", "duration(x)", "bytes(a)")) {
          String errors = queries.errors();
          checkSeries(
              api, reference, "max_over_time({} | unwrap " + label + errors + " [7s]) by (a_b)");
        }
        for (int i = 0; i < QUERIES; i++) {
          checkLines(api, reference, queries.query());
          checkSeries(api, reference, queries.metricQuery());
          checkSeries(api, reference, queries.metricQuery());
        }
        checkSeries(
            api, reference, "sum by (service_name) (count_over_time({service_name!=`1`}[1m]))");
      }
    }
  }

  /** The first page has templates and the letters of its maps, and the second has neither. */
  @Test
  void results_onPagesWithAndWithoutTemplates_equalRowByRowEvaluation(@TempDir Path directory) {
    RandomRecords records = new RandomRecords(random, true);
    try (QueryFixture fixture = new QueryFixture(directory)) {
      LogServiceBlockingStub api = fixture.stub(LogServiceBlockingStub.class);
      long start = Telemetry.START_UNIX_NANOS;
      for (LogsData request : List.of(records.repetitive(start), records.request(start))) {
        fixture.send(Signal.LOGS, QueryFixture.TENANT, request);
        fixture.tick();
        fixture.clock.advance(Duration.ofMinutes(1));
        fixture.tick();
      }
      RowByRow reference =
          new RowByRow(
              query(api, "{}", 10_000).reversed().stream().map(LogqlRandomizedTest::line).toList());
      for (String stages :
          List.of(
              "|= `failed`",
              "|= `filled`",
              "|= `\"event\":\"fil`",
              "|= `true`",
              "!= `took=1`",
              "|~ `(?i)FILLED|reset`",
              "|~ `took=[0-9]{2}ms`",
              "| json | drop __error__, __error_details__",
              "| logfmt",
              "| pattern `order <_> <x> <_>`",
              "| regexp `took=(?P<x>[0-9])`")) {
        checkSeries(api, reference, "sum by (x) (count_over_time({} " + stages + " [1m]))");
        checkSeries(api, reference, "sum by (x) (bytes_over_time({} " + stages + " [1m]))");
      }
    }
  }

  /** Each page has one record, so the index rules out most of them. */
  @Test
  void filtersOnFields_skipPages_andEqualRowByRowEvaluation(@TempDir Path directory) {
    List<LogsData> requests = new RandomRecords(random, true).spellings(Telemetry.START_UNIX_NANOS);
    try (QueryFixture fixture = new QueryFixture(directory)) {
      LogServiceBlockingStub api = fixture.stub(LogServiceBlockingStub.class);
      for (LogsData request : requests) {
        fixture.send(Signal.LOGS, QueryFixture.TENANT, request);
        fixture.tick();
        fixture.checkpoint();
      }
      RowByRow reference =
          new RowByRow(
              query(api, "{}", 10_000).reversed().stream().map(LogqlRandomizedTest::line).toList());
      for (int i = 0; i < Rounds.of(60, 3_000); i++) {
        String text = queries.ofFields();
        checkLines(api, reference, text);
        checkSeries(
            api, reference, "sum by (x) (count_over_time(" + text + queries.errors() + " [1m]))");
      }
      long escaped =
          reference.lines().stream()
              .filter(line -> new String(line.text(), StandardCharsets.UTF_8).contains("\\u"))
              .count();
      assertThat(pagesDecoded(api, "{} | json | x=`absent`")).isEqualTo(escaped);
    }
  }

  private static long pagesDecoded(LogServiceBlockingStub api, String text) {
    return Iterators.getLast(api.queryLogs(QueryLogsRequest.newBuilder().setQuery(text).build()))
        .getStatistics()
        .getPagesDecoded();
  }

  @Test
  void countsByService_ofPagesInOneWindow_openNoPage(@TempDir Path directory) {
    try (QueryFixture fixture = new QueryFixture(directory)) {
      for (int page = 0; page < 3; page++) {
        fixture.send(
            Signal.LOGS,
            QueryFixture.TENANT,
            new RandomRecords(random, true).request(Telemetry.START_UNIX_NANOS));
        fixture.tick();
        fixture.clock.advance(Duration.ofMinutes(1));
        fixture.tick();
      }
      LogServiceBlockingStub api =
          fixture.stub(LogServiceBlockingStub.class, "cache-control", "no-cache");
      QueryLogsRequest.Builder request =
          QueryLogsRequest.newBuilder()
              .setQuery("sum by (service_name) (rate({service_name=~`.+`}[1h]))");
      request.getRangeBuilder().setEndUnixNano(Telemetry.START_UNIX_NANOS + 60 * SECOND);
      // The first query reads the attribute keys of the pages.
      assertThat(api.queryLogs(request.build()).next().getStatistics().getPagesDecoded())
          .isEqualTo(3);
      request.getRangeBuilder().setEndUnixNano(Telemetry.START_UNIX_NANOS + 61 * SECOND);
      QueryLogsResponse response = api.queryLogs(request.build()).next();
      assertThat(response.getMetrics().getSeriesList()).isNotEmpty();
      assertThat(response.getStatistics().getPagesDecoded()).isZero();
    }
  }

  private static int deleteErrors(QueryFixture fixture) {
    DeleteLogRecordsRequest request =
        DeleteLogRecordsRequest.newBuilder().setQuery("severity:>=error").build();
    var deleted = fixture.stub(AdminServiceFutureStub.class).deleteLogRecords(request);
    long count = Ticks.until(deleted, fixture::tick).getDeletedCount();
    assertThat(count).isPositive();
    return (int) count;
  }

  /** From the second round on, the counts of the older pages come from the cache. */
  private void checkStreams(LogServiceBlockingStub api, RowByRow reference) {
    String selector = queries.one("{}", "{service_name=`GET`}", "{service_name=~`1|error`}");
    Map<Map<String, String>, Long> actual = new HashMap<>();
    api.listLogStreams(ListLogStreamsRequest.newBuilder().setQuery(selector).build())
        .getStreamsList()
        .forEach(stream -> actual.merge(stream.getLabelsMap(), stream.getLineCount(), Long::sum));
    assertThat(actual)
        .as(selector)
        .isEqualTo(
            reference.newestFirst(selector).stream()
                .collect(
                    Collectors.groupingBy(line -> line.stream().toMap(), Collectors.counting())));
  }

  private void checkLines(LogServiceBlockingStub api, RowByRow reference, String text) {
    List<LogqlEntry> expected = reference.newestFirst(text);
    int limit = random.nextBoolean() ? 10_000 : random.nextInt(1, 10);
    assertThat(query(api, text, limit)).as(text).isEqualTo(expected.stream().limit(limit).toList());
    assertThat(api.getLogPatterns(patterns(text)).getTotal()).as(text).isEqualTo(expected.size());
  }

  private void checkSeries(LogServiceBlockingStub api, RowByRow reference, String text) {
    long start = Telemetry.START_UNIX_NANOS + random.nextInt(30) * SECOND;
    long step = random.nextInt(1, 30) * SECOND;
    List<Long> steps =
        IntStream.range(0, random.nextInt(1, 8)).mapToObj(i -> start + i * step).toList();
    QueryLogsRequest.Builder request =
        QueryLogsRequest.newBuilder().setQuery(text).setStepNanos(step);
    request.getRangeBuilder().setStartUnixNano(start).setEndUnixNano(steps.getLast());
    Map<Map<String, String>, Map<Long, Double>> actual = new HashMap<>();
    for (var series : api.queryLogs(request.build()).next().getMetrics().getSeriesList()) {
      Map<Long, Double> samples = new TreeMap<>();
      for (int i = 0; i < series.getValuesCount(); i++) {
        samples.put(series.getTimesUnixNano(i), series.getValues(i));
      }
      actual.put(series.getLabelsMap(), samples);
    }
    assertThat(actual).as("%s at %s", text, steps).isEqualTo(reference.series(text, steps));
  }

  private static GetLogPatternsRequest patterns(String text) {
    return GetLogPatternsRequest.newBuilder().setLogql(text).build();
  }

  private static List<LogqlEntry> query(LogServiceBlockingStub api, String text, int limit) {
    List<LogqlEntry> entries = new ArrayList<>();
    api.queryLogs(QueryLogsRequest.newBuilder().setQuery(text).setLimit(limit).build())
        .forEachRemaining(
            part -> part.getLinesList().forEach(line -> entries.add(entry(part, line))));
    return entries;
  }

  private static LogqlEntry entry(QueryLogsResponse part, QueriedLine line) {
    return new LogqlEntry(
        line.getTimeUnixNano(),
        line.getLine(),
        Labels.of(part.getStreams(line.getStreamIndex()).getLabelsMap()),
        Labels.of(line.getMetadataMap()),
        line.getParsedMap());
  }

  private static LogLine line(LogqlEntry entry) {
    return new LogLine(
        entry.unixNanos(),
        entry.line().getBytes(StandardCharsets.UTF_8),
        entry.stream(),
        entry.metadata());
  }
}
