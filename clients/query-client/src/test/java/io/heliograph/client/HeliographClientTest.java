package io.heliograph.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.StatusRuntimeException;
import io.heliograph.api.v1.GetChangesRequest;
import io.heliograph.api.v1.ListServicesRequest;
import io.heliograph.api.v1.ListServicesResponse;
import io.heliograph.api.v1.LogBatch;
import io.heliograph.api.v1.LogEntry;
import io.heliograph.api.v1.LogServiceGrpc;
import io.heliograph.api.v1.SearchLogsRequest;
import io.heliograph.api.v1.SearchLogsResponse;
import io.heliograph.api.v1.SearchTracesRequest;
import io.heliograph.api.v1.SearchTracesResponse;
import io.heliograph.api.v1.TailLogsRequest;
import io.heliograph.api.v1.TailLogsResponse;
import io.heliograph.api.v1.TraceServiceGrpc;
import io.heliograph.api.v1.TraceSummary;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class HeliographClientTest {

  private final FakeApi api = new FakeApi();

  @AfterEach
  void close() {
    api.close();
  }

  /** Three pages of two traces each. */
  private static List<SearchTracesResponse> page(SearchTracesRequest request) {
    int first = request.getCursor().isEmpty() ? 0 : Integer.parseInt(request.getCursor());
    return List.of(
        SearchTracesResponse.newBuilder()
            .addTraces(TraceSummary.newBuilder().setTraceId("t" + first))
            .addTraces(TraceSummary.newBuilder().setTraceId("t" + (first + 1)))
            .setNextCursor(first == 4 ? "" : Integer.toString(first + 2))
            .build());
  }

  @Test
  void traces_are_fetched_page_by_page_as_they_are_read() throws InterruptedException {
    api.answerBy(TraceServiceGrpc.getSearchTracesMethod(), HeliographClientTest::page);
    SearchTracesRequest request = SearchTracesRequest.newBuilder().setQuery("{}").build();

    try (HeliographClient client = api.client(HeliographClient.Options.DEFAULT)) {
      Iterator<TraceSummary> traces = client.searchTraces(request);
      List<String> ids = new ArrayList<>();
      traces.forEachRemaining(trace -> ids.add(trace.getTraceId()));

      assertThat(ids).containsExactly("t0", "t1", "t2", "t3", "t4", "t5");
      assertThat(api.takeRequest()).isEqualTo(request);
      assertThat(api.takeRequest()).isEqualTo(request.toBuilder().setCursor("2").build());

      Iterator<SearchTracesResponse> pages = client.tracePages(request);
      assertThat(pages.next().getTracesCount()).isEqualTo(2);
      assertThat(pages).hasNext();
    }
  }

  @Test
  void log_records_continue_where_a_page_ended() {
    api.answerBy(
        LogServiceGrpc.getSearchLogsMethod(),
        request -> {
          String id = request.getCursor().isEmpty() ? "a" : "b";
          LogBatch batch =
              LogBatch.newBuilder().addEntries(LogEntry.newBuilder().setId(id)).build();
          return List.of(
              SearchLogsResponse.newBuilder().setBatch(batch).build(),
              SearchLogsResponse.newBuilder().setNextCursor(id.equals("a") ? "next" : "").build());
        });

    try (HeliographClient client = api.client(HeliographClient.Options.DEFAULT);
        Parts<SearchLogsResponse> parts =
            client.searchAllLogs(SearchLogsRequest.getDefaultInstance())) {
      List<String> ids = new ArrayList<>();
      parts.forEachRemaining(
          part -> part.getBatch().getEntriesList().forEach(entry -> ids.add(entry.getId())));

      assertThat(ids).containsExactly("a", "b");
    }
  }

  @Test
  void closed_response_is_cancelled_on_the_server() throws InterruptedException {
    api.answerWithoutEnd(LogServiceGrpc.getTailLogsMethod(), TailLogsResponse.getDefaultInstance());

    try (HeliographClient client = api.client(HeliographClient.Options.DEFAULT)) {
      Parts<TailLogsResponse> parts = client.tailLogs(TailLogsRequest.getDefaultInstance());
      assertThat(parts.next()).isEqualTo(TailLogsResponse.getDefaultInstance());

      parts.close();

      api.awaitCancellation();
      assertThatThrownBy(parts::hasNext).hasMessageStartingWith("CANCELLED");
    }
  }

  @Test
  void options_are_headers_of_every_call() throws InterruptedException {
    api.answer(TraceServiceGrpc.getListServicesMethod(), ListServicesResponse.getDefaultInstance());

    try (HeliographClient client =
        api.client(new HeliographClient.Options(Optional.of("risk"), true))) {
      var _ = client.traceService().listServices(ListServicesRequest.getDefaultInstance());
      var _ = client.traceService().listServices(ListServicesRequest.getDefaultInstance());
    }

    assertThat(api.takeHeader("x-scope-orgid")).isEqualTo("risk");
    assertThat(api.takeHeader("x-heliograph-consistency")).isEqualTo("strong");
  }

  @Test
  void call_that_the_server_does_not_know_fails_with_its_status() {
    try (HeliographClient client = api.client(HeliographClient.Options.DEFAULT)) {
      assertThatThrownBy(
              () -> client.correlationService().getChanges(GetChangesRequest.getDefaultInstance()))
          .isInstanceOf(StatusRuntimeException.class)
          .hasMessageStartingWith("UNIMPLEMENTED");
    }
  }
}
