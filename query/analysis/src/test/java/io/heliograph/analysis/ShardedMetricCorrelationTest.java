package io.heliograph.analysis;

import static io.heliograph.query.MovingTargets.SECOND_CHANGE_SECOND;
import static io.heliograph.query.MovingTargets.range;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.CorrelateRequest;
import io.heliograph.api.v1.CorrelateResponse;
import io.heliograph.api.v1.CorrelateSeriesRequest;
import io.heliograph.api.v1.CorrelationServiceGrpc;
import io.heliograph.api.v1.CorrelationServiceGrpc.CorrelationServiceBlockingStub;
import io.heliograph.api.v1.FindTextRequest;
import io.heliograph.api.v1.GetChangesRequest;
import io.heliograph.query.MovingTargets;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.Telemetry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Four shards, across two changes of their map, correlate and compare metrics like one server. */
class ShardedMetricCorrelationTest {

  private static MovingTargets data;

  @BeforeAll
  static void send(@TempDir Path directory) throws IOException {
    data = new MovingTargets(directory, AnalysisFixture.SETUP);
  }

  @AfterAll
  static void close() {
    data.close();
  }

  @Test
  void correlation_findsTheSameMetrics() {
    for (int limit : List.of(2, 50)) {
      var request =
          CorrelateRequest.newBuilder()
              .setTraceId(Telemetry.traceIdText(SECOND_CHANGE_SECOND))
              .setWithoutSpans(true)
              .setSeriesPerResource(limit)
              .build();
      assertThat(data.sameStream(request, server -> correlation(server).correlate(request)))
          .anyMatch(CorrelateResponse::hasMetrics);
    }
    var series =
        CorrelateSeriesRequest.newBuilder()
            .setSelector("latency_seconds_bucket")
            .setRange(range(900, 1_300));
    assertThat(
            data.sameOn(series, server -> correlation(server).correlateSeries(series.build()))
                .getResourcesList())
        .isNotEmpty();
    var text = FindTextRequest.newBuilder().setText("orders-2").setRange(range(-100, 2_000));
    assertThat(
            data.sameOn(text, server -> correlation(server).findText(text.build())).getPlacesList())
        .isNotEmpty();
  }

  @Test
  void changes_compareWithOwnAndSiblingBaselinesOnOtherShards() {
    for (int limit : List.of(3, 100)) {
      var request =
          GetChangesRequest.newBuilder()
              .setService("orders")
              .setRange(range(1_300, 1_800))
              .setBaseline(range(300, 1_000))
              .setWithoutTraces(true)
              .setWithoutLogs(true)
              .setLimit(limit);

      assertThat(
              data.sameOn(request, server -> correlation(server).getChanges(request.build()))
                  .getSeriesList())
          .hasSize(Math.min(limit, 5));
    }
  }

  private static CorrelationServiceBlockingStub correlation(QueryFixture server) {
    return CorrelationServiceGrpc.newBlockingStub(server.channel());
  }
}
