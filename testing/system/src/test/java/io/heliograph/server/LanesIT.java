package io.heliograph.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.heliograph.api.v1.Filter;
import io.heliograph.api.v1.SearchLogsRequest;
import io.heliograph.api.v1.SearchTracesRequest;
import io.heliograph.api.v1.SearchTracesResponse;
import io.heliograph.api.v1.TraceSummary;
import io.heliograph.server.storage.DirectoryVerifier;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.otlp.OtlpTruth;
import io.heliograph.testkit.otlp.SentSpan;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Restarts a server with different numbers of indexing workers (lanes). */
@Timeout(240)
class LanesIT {

  private final OtlpTruth truth = new OtlpTruth(Seeds.random("LanesIT"), ServerIT.nowUnixNanos());

  @TempDir private Path directory;

  @Test
  void data_andCursors_surviveAChangeOfTheLaneCount() throws Exception {
    List<TraceSummary> first = List.of();
    List<TraceSummary> paged = new ArrayList<>();
    String cursor = "";
    for (int lanes : List.of(2, 5, 1)) {
      try (HeliographServer server =
              RunningServer.start(
                  directory, Map.of("ingest-log.lanes", "" + lanes, "self-telemetry", "true"));
          ServerClient client = ServerClient.of(server)) {
        send(client);
        assertHasAll(client);
        assertThat(client.get("/metrics").body())
            .containsPattern("heliograph_store_lanes\\{.*traces.*\\} " + lanes)
            .containsPattern("heliograph_store_lanes\\{.*logs.*\\} " + lanes);
        if (cursor.isEmpty()) {
          first = client.searchTraces(Filter.getDefaultInstance());
        }
        SearchTracesResponse page =
            client
                .traces()
                .searchTraces(
                    SearchTracesRequest.newBuilder().setLimit(10).setCursor(cursor).build());
        paged.addAll(page.getTracesList());
        cursor = page.getNextCursor();
      }
    }

    assertThat(paged).hasSize(30).isEqualTo(first);
    for (String store : List.of("traces", "logs")) {
      assertThat(directory.resolve(store + "/default/lane-1-of-2")).isNotEmptyDirectory();
    }
    List<String> report = new ArrayList<>();
    assertThat(DirectoryVerifier.verify(directory, report::add)).as("%s", report).isZero();
  }

  private void send(ServerClient client) {
    for (int i = 0; i < 30; i++) {
      var _ = client.send(truth.trace());
      client.send(truth.logs(1));
    }
  }

  private void assertHasAll(ServerClient client) {
    for (ByteString traceId : truth.traceIds()) {
      assertThat(SentSpan.flat(client.trace(traceId)))
          .containsExactlyInAnyOrderElementsOf(truth.spansOf(traceId));
    }
    assertThat(client.searchLogs(SearchLogsRequest.getDefaultInstance()))
        .hasSameSizeAs(truth.records(record -> true));
  }
}
