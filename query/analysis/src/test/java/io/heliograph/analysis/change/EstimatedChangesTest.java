package io.heliograph.analysis.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.analysis.AnalysisFixture;
import io.heliograph.api.v1.CorrelationServiceGrpc;
import io.heliograph.api.v1.GetChangesRequest;
import io.heliograph.api.v1.GetChangesResponse;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.Telemetry;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class EstimatedChangesTest {

  private static final long MINUTE = Duration.ofMinutes(1).toNanos();
  private static final long START = Telemetry.START_UNIX_NANOS;

  @Test
  void sampledBaseline_marksTheResponse_andListsOnlyPatternsThatItWouldHave(
      @TempDir Path directory) {
    try (QueryFixture server = AnalysisFixture.server(directory)) {
      send(server, START + MINUTE, "flood", 200);
      send(server, START + MINUTE, "seldom", 2);
      assertThat(changes(server).getStatistics().hasEstimate()).isFalse();

      // Too many to scan, and no summaries are built.
      for (int batch = 0; batch < 56; batch++) {
        send(server, START + batch, "usual", 10_000);
      }
      server.checkpoint();
      server.tick();
      GetChangesResponse sampled = changes(server);

      assertThat(sampled.getStatistics().hasEstimate()).isTrue();
      assertThat(sampled.getPatternsList())
          .extracting(change -> change.getPattern().getTemplate())
          .containsExactly("flood");
    }
  }

  private static void send(QueryFixture server, long unixNanos, String body, int count) {
    LogRecord record =
        LogRecord.newBuilder()
            .setTimeUnixNano(unixNanos)
            .setBody(AnyValue.newBuilder().setStringValue(body))
            .build();
    server.send(
        Signal.LOGS,
        QueryFixture.TENANT,
        Telemetry.logs("shop", Collections.nCopies(count, record)));
    server.tick();
  }

  private static GetChangesResponse changes(QueryFixture server) {
    return CorrelationServiceGrpc.newBlockingStub(server.channel())
        .getChanges(
            GetChangesRequest.newBuilder()
                .setBaseline(minuteFrom(START))
                .setRange(minuteFrom(START + MINUTE))
                .setWithoutRootCause(true)
                .build());
  }

  private static TimeRange.Builder minuteFrom(long start) {
    return TimeRange.newBuilder().setStartUnixNano(start).setEndUnixNano(start + MINUTE);
  }
}
