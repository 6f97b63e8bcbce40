package io.heliograph.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.heliograph.api.v1.GetLogContextRequest;
import io.heliograph.api.v1.LogBatch;
import io.heliograph.api.v1.LogEntry;
import io.heliograph.api.v1.LogServiceGrpc;
import io.heliograph.api.v1.LogServiceGrpc.LogServiceBlockingStub;
import io.heliograph.api.v1.QueriedLine;
import io.heliograph.api.v1.SearchLogsRequest;
import io.heliograph.api.v1.SearchLogsResponse;
import io.heliograph.api.v1.SearchTracesRequest;
import io.heliograph.api.v1.SearchTracesResponse;
import io.heliograph.api.v1.TailLogLinesRequest;
import io.heliograph.api.v1.TailLogLinesResponse;
import io.heliograph.api.v1.TailLogsRequest;
import io.heliograph.api.v1.TailLogsResponse;
import io.heliograph.api.v1.TraceServiceGrpc.TraceServiceBlockingStub;
import io.heliograph.api.v1.TraceSummary;
import io.heliograph.ingestlog.Signal;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Uses one server's cursors, IDs and tails on another that lags and has different page boundaries.
 */
@Timeout(120)
class FailoverTest {

  private static final long JUMP = 3L << 40;
  private static final Duration IMPATIENT = Duration.ofMillis(20);
  private static final int TRACES = 30;

  @TempDir private Path directory;

  /** The second server has the first half; the other half comes after the jump. */
  private TwoServers halfBehind(Duration timeout) throws IOException {
    TwoServers servers = new TwoServers(directory, timeout);
    for (int i = 0; i < TRACES; i++) {
      if (i == TRACES / 2) {
        servers.catchUp();
        servers.skipTo(JUMP);
      }
      // Times and offsets are in different orders.
      servers.append(Signal.TRACES, Telemetry.trace(i * 7 % TRACES));
      servers.append(Signal.LOGS, Telemetry.logsOf(i * 7 % TRACES));
    }
    return servers;
  }

  private static LogServiceBlockingStub logs(QueryFixture server) {
    return LogServiceGrpc.newBlockingStub(server.channel());
  }

  private static SearchLogsResponse page(QueryFixture server, SearchLogsRequest.Builder request) {
    return logs(server).searchLogs(request.build()).next();
  }

  private static SearchTracesResponse page(
      QueryFixture server, SearchTracesRequest.Builder request) {
    return server.stub(TraceServiceBlockingStub.class).searchTraces(request.build());
  }

  private static List<String> bodies(LogBatch batch) {
    return batch.getEntriesList().stream().map(entry -> entry.getBody().getStringValue()).toList();
  }

  private static void assertBehind(ThrowingCallable call) {
    assertThatThrownBy(call)
        .hasMessageStartingWith(
            "UNAVAILABLE: this server is behind: log offset: 30 (expected: >= ");
  }

  @ParameterizedTest
  @EnumSource(names = {"ORDER_NEWEST", "ORDER_DURATION"})
  void tracePages_fromAlternatingServers_equalThoseOfOneServer(SearchTracesRequest.Order order)
      throws IOException {
    try (TwoServers servers = halfBehind(IMPATIENT)) {
      SearchTracesRequest.Builder request = SearchTracesRequest.newBuilder().setOrder(order);
      List<TraceSummary> all = page(servers.ahead, request.setLimit(100)).getTracesList();
      SearchTracesResponse page = page(servers.ahead, request.setLimit(4));
      List<TraceSummary> paged = new ArrayList<>(page.getTracesList());
      request.setCursor(page.getNextCursor());
      assertBehind(() -> page(servers.behind, request));

      servers.append(Signal.TRACES, Telemetry.trace(TRACES));
      servers.catchUp();
      for (int pageIndex = 0; !request.getCursor().isEmpty(); pageIndex++) {
        page = page(pageIndex % 2 == 0 ? servers.behind : servers.ahead, request);
        paged.addAll(page.getTracesList());
        request.setCursor(page.getNextCursor());
      }

      assertThat(paged).hasSize(TRACES).isEqualTo(all);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"ORDER_NEWEST", "ORDER_OLDEST"})
  @Tag("slow")
  void logPages_fromAlternatingServers_equalThoseOfOneServer(SearchLogsRequest.Order order)
      throws IOException {
    try (TwoServers servers = halfBehind(IMPATIENT)) {
      SearchLogsRequest.Builder request = SearchLogsRequest.newBuilder().setOrder(order);
      List<LogEntry> all = page(servers.ahead, request.setLimit(100)).getBatch().getEntriesList();
      SearchLogsResponse page = page(servers.ahead, request.setLimit(9));
      List<LogEntry> paged = new ArrayList<>(page.getBatch().getEntriesList());
      request.setCursor(page.getNextCursor());
      assertBehind(() -> page(servers.behind, request));

      servers.append(Signal.LOGS, Telemetry.logsOf(TRACES / 2));
      servers.catchUp();
      for (int pageIndex = 0; !request.getCursor().isEmpty(); pageIndex++) {
        page = page(pageIndex % 2 == 0 ? servers.behind : servers.ahead, request);
        paged.addAll(page.getBatch().getEntriesList());
        request.setCursor(page.getNextCursor());
      }

      assertThat(paged).hasSize(2 * TRACES).isEqualTo(all);
    }
  }

  /** Until it has the records, the second server would interpret order:17 as text. */
  @Test
  void cursor_aheadOfTheServer_isWaitedForBeforeTheQueryIsRead() throws Exception {
    try (TwoServers servers = halfBehind(QueryFixture.TIMEOUT)) {
      LogRecord record = record("placed").addAttributes(Telemetry.text("order", "17")).build();
      servers.append(Signal.LOGS, Telemetry.logs("orders", List.of(record, record, record)));
      SearchLogsRequest.Builder request =
          SearchLogsRequest.newBuilder().setQuery("order:17").setLimit(2);
      request.setCursor(page(servers.ahead, request).getNextCursor());

      FutureTask<SearchLogsResponse> next = new FutureTask<>(() -> page(servers.behind, request));
      Thread.ofVirtual().start(next);
      await().until(() -> next.isDone() || servers.behind.load().waiting() > 0);
      servers.catchUp();

      assertThat(bodies(next.get().getBatch())).containsExactly("placed");
    }
  }

  @Test
  void recordId_namesTheSameRecordOnceTheServerHasIt() throws IOException {
    try (TwoServers servers = halfBehind(IMPATIENT)) {
      SearchLogsRequest.Builder search = SearchLogsRequest.newBuilder().setQuery("\"order 23\"");
      String id = page(servers.ahead, search).getBatch().getEntries(0).getId();
      assertThat(id).isEqualTo("0-" + (JUMP + 29) + "-1");
      GetLogContextRequest around = GetLogContextRequest.newBuilder().setId(id).build();
      assertBehind(() -> logs(servers.behind).getLogContext(around));

      servers.catchUp();

      assertThat(logs(servers.behind).getLogContext(around).getBatch())
          .isEqualTo(logs(servers.ahead).getLogContext(around).getBatch());
    }
  }

  @Test
  void recordId_beyondTheEndOfTheLog_isNotFound() throws IOException {
    try (TwoServers servers = halfBehind(IMPATIENT)) {
      GetLogContextRequest around =
          GetLogContextRequest.newBuilder().setId("0-" + 2 * JUMP + "-0").build();
      assertThatThrownBy(() -> logs(servers.ahead).getLogContext(around))
          .hasMessageStartingWith("NOT_FOUND");
    }
  }

  private static LogRecord.Builder record(String body) {
    return LogRecord.newBuilder()
        .setTimeUnixNano(Telemetry.START_UNIX_NANOS)
        .setBody(AnyValue.newBuilder().setStringValue(body));
  }

  /** Appends one frame, and returns its bodies. */
  private static List<String> appendLive(TwoServers servers, int from, int to) {
    List<String> bodies = IntStream.range(from, to).mapToObj(i -> "live " + i).toList();
    servers.append(
        Signal.LOGS,
        Telemetry.logs("live", bodies.stream().map(body -> record(body).build()).toList()));
    return bodies;
  }

  /** More is missed than one message holds, and the second move is in the middle of a frame. */
  @Test
  @Tag("slow")
  void tail_thatMovesBetweenServers_givesEachRecordOnce() throws IOException {
    try (TwoServers servers = halfBehind(IMPATIENT)) {
      TailLogsRequest.Builder request =
          TailLogsRequest.newBuilder().setQuery("live").setHeartbeats(true);
      Iterator<TailLogsResponse> tail = logs(servers.ahead).tailLogs(request.build());
      assertThat(tail.next().getBatch().getEntriesList()).isEmpty();
      List<String> sent = new ArrayList<>(appendLive(servers, 0, 10));
      List<String> given = new ArrayList<>();
      request.setCursor(read(tail, given, 10));
      assertBehind(() -> logs(servers.behind).tailLogs(request.build()).next());

      sent.addAll(appendLive(servers, 10, 20));
      servers.skipTo(2 * JUMP);
      sent.addAll(appendLive(servers, 20, 2_500));
      servers.catchUp();
      request.setCursor(read(logs(servers.behind).tailLogs(request.build()), given, 1_000));
      assertThat(given).hasSizeLessThan(2_500);
      tail = logs(servers.ahead).tailLogs(request.build());
      var _ = read(tail, given, 2_500);
      sent.addAll(appendLive(servers, 2_500, 2_510));
      var _ = read(tail, given, 2_510);

      assertThat(given).isEqualTo(sent);
    }
  }

  /** Reads until there are that many bodies, and returns the last cursor. */
  private static String read(Iterator<TailLogsResponse> tail, List<String> given, int count) {
    while (true) {
      TailLogsResponse part = tail.next();
      assertThat(part.getDropped()).isZero();
      given.addAll(bodies(part.getBatch()));
      if (given.size() >= count) {
        return part.getCursor();
      }
    }
  }

  @Test
  void lineTail_thatMovesBeforeItsFirstLine_missesNone() throws IOException {
    try (TwoServers servers = halfBehind(IMPATIENT)) {
      var _ = appendLive(servers, 0, 3);
      TailLogLinesRequest.Builder request =
          TailLogLinesRequest.newBuilder().setQuery("{service_name=\"live\"}");
      request.setCursor(logs(servers.ahead).tailLogLines(request.build()).next().getCursor());
      assertBehind(() -> logs(servers.behind).tailLogLines(request.build()).next());
      List<String> missed = appendLive(servers, 3, 6);
      servers.catchUp();

      Iterator<TailLogLinesResponse> tail = logs(servers.behind).tailLogLines(request.build());
      assertThat(tail.next().getCursor()).isEqualTo(request.getCursor());
      TailLogLinesResponse lines = tail.next();
      assertThat(lines.getLinesList()).map(QueriedLine::getLine).isEqualTo(missed);

      List<String> later = appendLive(servers, 6, 8);
      tail = logs(servers.ahead).tailLogLines(request.setCursor(lines.getCursor()).build());
      assertThat(tail.next().getLinesList()).isEmpty();
      assertThat(tail.next().getLinesList()).map(QueriedLine::getLine).isEqualTo(later);
    }
  }

  @Test
  void quietTail_sendsHeartbeatsWhoseCursorFollowsTheLog() throws IOException {
    try (TwoServers servers = halfBehind(IMPATIENT)) {
      servers.ahead.nanosPerLook.set(Duration.ofSeconds(1).toNanos());
      Iterator<TailLogsResponse> tail =
          logs(servers.ahead)
              .tailLogs(
                  TailLogsRequest.newBuilder().setQuery("nothing").setHeartbeats(true).build());
      String first = tail.next().getCursor();
      var _ = appendLive(servers, 0, 3);

      TailLogsResponse beat = tail.next();
      while (beat.getCursor().equals(first)) {
        beat = tail.next();
      }
      assertThat(beat.getBatch().getEntriesList()).isEmpty();
    }
  }

  @Test
  void tail_withTheCursorOfASearch_isRejected() throws IOException {
    try (TwoServers servers = halfBehind(IMPATIENT)) {
      String cursor =
          page(servers.ahead, SearchLogsRequest.newBuilder().setLimit(1)).getNextCursor();
      TailLogsRequest request = TailLogsRequest.newBuilder().setCursor(cursor).build();
      Failures.rejected(
          () -> logs(servers.ahead).tailLogs(request).next(), "cursor", "not valid for this");
    }
  }
}
