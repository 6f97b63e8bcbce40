package io.heliograph.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.heliograph.api.v1.CorrelateLogRecordRequest;
import io.heliograph.api.v1.CorrelateLogRecordResponse;
import io.heliograph.api.v1.CorrelationServiceGrpc.CorrelationServiceBlockingStub;
import io.heliograph.api.v1.LogBatch;
import io.heliograph.api.v1.LogEntry;
import io.heliograph.api.v1.LogServiceGrpc.LogServiceBlockingStub;
import io.heliograph.api.v1.SearchLogsRequest;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.Failures;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.Telemetry;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogRecordCorrelationTest {

  @TempDir static Path directory;

  private static QueryFixture fixture;
  private static CorrelationServiceBlockingStub correlation;

  @BeforeAll
  static void open() {
    fixture = AnalysisFixture.server(directory);
    Telemetry.send(fixture);
    correlation = fixture.stub(CorrelationServiceBlockingStub.class);
  }

  @AfterEach
  void letTimeStand() {
    fixture.nanosPerLook.set(0);
  }

  @AfterAll
  static void close() {
    fixture.close();
  }

  @Test
  void recordThatTheServerHasNotApplied_isUnavailableInsteadOfNotFound() {
    CorrelateLogRecordRequest ahead =
        CorrelateLogRecordRequest.newBuilder().setId("0-999999-0").build();
    fixture.server.isCaughtUp = false;
    try {
      Failures.failure(() -> correlation.correlateLogRecord(ahead), Status.Code.UNAVAILABLE);
    } finally {
      fixture.server.isCaughtUp = true;
    }
    Failures.failure(() -> correlation.correlateLogRecord(ahead), Status.Code.NOT_FOUND);
  }

  /** The ID of the only record that a search finds. */
  private static String id(String query) {
    LogBatch found =
        fixture
            .stub(LogServiceBlockingStub.class)
            .searchLogs(SearchLogsRequest.newBuilder().setQuery(query).build())
            .next()
            .getBatch();
    assertThat(found.getEntriesCount()).as(query).isOne();
    return found.getEntries(0).getId();
  }

  private static CorrelateLogRecordResponse correlate(String id) {
    return correlation.correlateLogRecord(
        CorrelateLogRecordRequest.newBuilder().setId(id).setBefore(1).setAfter(2).build());
  }

  private static List<String> bodies(LogBatch batch) {
    return batch.getEntriesList().stream()
        .map(LogEntry::getBody)
        .map(body -> body.getStringValue())
        .toList();
  }

  @Test
  void record_is_among_those_of_its_resource_with_its_trace_and_span() {
    CorrelateLogRecordResponse found = correlate(id("\"order 3 step 1\""));

    assertThat(bodies(found.getBatch()))
        .containsExactly("order 3 step 0", "order 3 step 1", "order 4 step 0", "order 4 step 1");
    assertThat(found.getPosition()).isEqualTo(1);
    assertThat(found.getTrace().getTraceId()).isEqualTo(Telemetry.traceIdText(3));
    assertThat(found.getTrace().getSpanCount()).isEqualTo(2);
    assertThat(found.getSpan().getSpanId()).isEqualTo(Telemetry.spanIdText(3, 1));
    assertThat(found.getSpan().getName()).isEqualTo("GET /orders");
    assertThat(found.getSpan().getDurationNanos()).isEqualTo(4_000_000);
    assertThat(found.getStatistics().getComplete()).isTrue();
    assertThat(found.getStatistics().getWarningsList()).isEmpty();
  }

  @Test
  void record_without_a_trace_has_only_its_neighbours() {
    CorrelateLogRecordResponse found = correlate(id("number700"));

    assertThat(bodies(found.getBatch())).hasSize(4).allMatch(body -> body.startsWith("heartbeat"));
    assertThat(found.hasTrace()).isFalse();
    assertThat(found.hasSpan()).isFalse();
    assertThat(found.getStatistics().getComplete()).isTrue();
  }

  @Test
  void record_whose_spans_have_not_arrived_has_none() {
    fixture.send(
        Signal.LOGS,
        QueryFixture.TENANT,
        Telemetry.logs(
            "lonely",
            List.of(
                LogRecord.newBuilder()
                    .setTimeUnixNano(Telemetry.START_UNIX_NANOS)
                    .setTraceId(Telemetry.traceId(88))
                    .setSpanId(Telemetry.traceId(88).substring(8))
                    .setBody(Telemetry.text("", "lonelyrecord").getValue())
                    .build())));
    fixture.tick();

    CorrelateLogRecordResponse found = correlate(id("lonelyrecord"));

    assertThat(found.getBatch().getEntriesCount()).isOne();
    assertThat(found.hasTrace()).isFalse();
    assertThat(found.hasSpan()).isFalse();
  }

  @Test
  void exhausted_budget_is_reported_for_each_part() {
    String id = id("\"order 5 step 0\"");
    fixture.nanosPerLook.set(QueryFixture.TIMEOUT.toNanos() / 8);

    CorrelateLogRecordResponse found = correlate(id);

    assertThat(found.getBatch().getEntriesList()).anyMatch(entry -> entry.getId().equals(id));
    assertThat(found.getStatistics().getComplete()).isFalse();
    assertThat(found.getStatistics().getWarningsList())
        .anyMatch(warning -> warning.startsWith("trace: "));
  }

  @Test
  void unknown_or_invalid_record_is_rejected() {
    Failures.rejected(() -> correlate("anything"), "id", "a log record ID");
    Failures.rejected(
        () ->
            correlation.correlateLogRecord(
                CorrelateLogRecordRequest.newBuilder()
                    .setId(id("number7"))
                    .setAfter(1_001)
                    .build()),
        "after",
        "1 to 1000");
    String id = id("number8");
    Failures.failure(
        () ->
            fixture
                .stub(CorrelationServiceBlockingStub.class, "x-scope-orgid", "other")
                .correlateLogRecord(CorrelateLogRecordRequest.newBuilder().setId(id).build()),
        Status.Code.NOT_FOUND);
  }
}
