package io.heliograph.analysis;

import static io.heliograph.query.ShardedRecords.SECOND;
import static io.heliograph.query.ShardedRecords.START;

import com.google.common.collect.Lists;
import io.heliograph.api.v1.CorrelateRequest;
import io.heliograph.api.v1.CorrelationServiceGrpc;
import io.heliograph.api.v1.FindTextRequest;
import io.heliograph.api.v1.GetChangesRequest;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.query.ShardedRecords;
import io.heliograph.query.Telemetry;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three shards correlate, search and compare log records like one server. */
@Tag("slow")
class ShardedLogCorrelationRandomizedTest {

  private final SplittableRandom random = Seeds.random("ShardedLogCorrelationRandomizedTest");

  @Test
  void everyAnalysis_givesTheResponseOfOneServer(@TempDir Path directory) throws IOException {
    try (ShardedRecords data = new ShardedRecords(directory, AnalysisFixture.SETUP, random)) {
      int rounds = Rounds.of(4, 40);
      for (int round = 0; round < rounds; round++) {
        data.round(round);
        check(data);
      }
    }
  }

  private void check(ShardedRecords data) {
    data.check(
        CorrelationServiceGrpc::newBlockingStub,
        CorrelateRequest.newBuilder().setTraceId(Telemetry.traceIdText(random.nextInt(3))).build(),
        (api, request) -> Lists.newArrayList(api.correlate(request)));
    data.check(
        CorrelationServiceGrpc::newBlockingStub,
        FindTextRequest.newBuilder()
            .setText(random.nextBoolean() ? "GET" : "was accepted by")
            .setRange(data.range())
            .build(),
        (api, request) -> List.of(api.findText(request)));
    data.check(
        CorrelationServiceGrpc::newBlockingStub,
        GetChangesRequest.newBuilder()
            .setRange(
                TimeRange.newBuilder()
                    .setStartUnixNano(START + 5 * SECOND)
                    .setEndUnixNano(START + 30 * SECOND))
            .setBaseline(
                TimeRange.newBuilder()
                    .setStartUnixNano(START - 20 * SECOND)
                    .setEndUnixNano(START + 5 * SECOND))
            .build(),
        (api, request) -> List.of(api.getChanges(request)));
  }
}
