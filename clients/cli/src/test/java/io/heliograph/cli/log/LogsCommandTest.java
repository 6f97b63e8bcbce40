package io.heliograph.cli.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.LogLabels;
import io.heliograph.api.v1.LogServiceGrpc;
import io.heliograph.api.v1.QueriedLine;
import io.heliograph.api.v1.QueryLogsRequest;
import io.heliograph.api.v1.QueryLogsResponse;
import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.api.v1.SearchLogsRequest;
import io.heliograph.api.v1.SearchLogsResponse;
import io.heliograph.api.v1.TailLogsRequest;
import io.heliograph.api.v1.TailLogsResponse;
import io.heliograph.cli.Console;
import io.heliograph.cli.SampleTelemetry;
import io.heliograph.cli.option.ExitStatus;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class LogsCommandTest {

  private final Console console = new Console();

  @AfterEach
  void close() {
    console.close();
  }

  /** Streams each page in two parts, as the server does, and always has a next page. */
  private static List<SearchLogsResponse> page(SearchLogsRequest request) {
    return List.of(
        SearchLogsResponse.newBuilder().setBatch(SampleTelemetry.logs(request.getLimit())).build(),
        SearchLogsResponse.newBuilder()
            .setNextCursor("more")
            .setStatistics(QueryStatistics.getDefaultInstance())
            .build());
  }

  @Test
  void records_are_fetched_up_to_the_limit_and_truncation_is_reported() {
    console.api.answerBy(LogServiceGrpc.getSearchLogsMethod(), LogsCommandTest::page);

    for (int limit : new int[] {3, 10_000, 10_001}) {
      assertThat(console.run("logs", "--limit", Integer.toString(limit), "refused")).isZero();
      assertThat(console.outLines()).hasSize(limit);
      assertThat(console.err()).startsWith("more results exist");
    }
  }

  @Test
  void empty_result_is_reported_and_sets_the_exit_status() {
    console.api.answer(
        LogServiceGrpc.getSearchLogsMethod(),
        SearchLogsResponse.newBuilder()
            .setStatistics(QueryStatistics.getDefaultInstance())
            .build());

    assertThat(console.run("logs", "refused")).isEqualTo(ExitStatus.NOT_FOUND);
    assertThat(console.err()).isEqualTo("no log record matches\n");
  }

  /** An OTLP receiver takes the line as it is. */
  @Test
  void otlp_has_the_records_under_their_resource() {
    console.api.answerBy(LogServiceGrpc.getSearchLogsMethod(), LogsCommandTest::page);

    assertThat(console.run("logs", "--limit", "2", "-o", "otlp")).isZero();

    assertThat(console.outLines())
        .singleElement()
        .asString()
        .startsWith("{\"resourceLogs\":[{\"resource\":{\"attributes\":[{\"key\":\"service.name\"")
        .contains("\"traceId\":\"" + SampleTelemetry.TRACE_ID + "\"", "refused 0", "refused 1");
  }

  @Test
  void selector_makes_it_logql() throws InterruptedException {
    console.api.answer(
        LogServiceGrpc.getQueryLogsMethod(),
        QueryLogsResponse.newBuilder()
            .addStreams(LogLabels.newBuilder().putLabels("service_name", "other"))
            .addStreams(LogLabels.newBuilder().putLabels("service_name", "ledger"))
            .addLines(
                QueriedLine.newBuilder()
                    .setTimeUnixNano(SampleTelemetry.START)
                    .setStreamIndex(1)
                    .putMetadata("detected_level", "warn")
                    .setLine("a=1"))
            .build());

    assertThat(console.run("logs", "{service_name=\"ledger\"} | json")).isZero();

    assertThat(((QueryLogsRequest) console.api.takeRequest()).getQuery())
        .isEqualTo("{service_name=\"ledger\"} | json");
    assertThat(console.outLines())
        .containsExactly("2023-11-14 22:13:20.000000000 WARN  ledger  a=1");
  }

  @Test
  void following_resumes_from_its_cursor_after_a_disconnect() {
    console.api.answerBy(
        LogServiceGrpc.getTailLogsMethod(),
        request ->
            List.of(
                TailLogsResponse.newBuilder()
                    .setBatch(SampleTelemetry.logs(request.getCursor().equals("here") ? 2 : 1))
                    .setCursor("here")
                    .build()));

    assertThat(console.run("logs", "-f", "--failover", "127.0.0.1:2", "--limit", "3")).isZero();

    assertThat(console.outLines()).hasSize(3);
    assertThat(console.err().lines())
        .containsExactly(
            "interrupted: the server ended the tail; reconnecting",
            "reconnected; resuming from the last position");
  }

  @Test
  void following_ends_with_the_limit_and_reports_dropped_records() throws InterruptedException {
    console.api.answerWithoutEnd(
        LogServiceGrpc.getTailLogsMethod(),
        TailLogsResponse.newBuilder().setBatch(SampleTelemetry.logs(5)).setDropped(9).build());

    assertThat(console.run("logs", "-f", "--limit", "2", "refused", "book")).isZero();

    assertThat(console.outLines()).hasSize(2);
    assertThat(console.err()).startsWith("9 records dropped");
    assertThat(((TailLogsRequest) console.api.takeRequest()).getQuery()).isEqualTo("refused book");
    console.api.awaitCancellation();
  }
}
