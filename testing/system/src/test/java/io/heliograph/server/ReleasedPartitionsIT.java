package io.heliograph.server;

import static io.heliograph.server.WideTraces.FAILURE_INTERVAL;
import static io.heliograph.server.WideTraces.ROUND_TRACES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.heliograph.api.v1.Accuracy;
import io.heliograph.api.v1.Estimate;
import io.heliograph.api.v1.QueryLogsRequest;
import io.heliograph.api.v1.QueryLogsResponse;
import io.heliograph.api.v1.QueryTraceMetricsRequest;
import io.heliograph.api.v1.QueryTraceMetricsResponse;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.server.WideTraces.Tier;
import io.heliograph.server.storage.Closeables;
import io.heliograph.testkit.otlp.SentSpan;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The partitions and samples that release 6fe9f85 stored for {@link WideTraces} remain in use. */
@Timeout(300)
class ReleasedPartitionsIT {

  private static final int TRACES = WideTraces.ROUNDS * ROUND_TRACES;
  private static final int WHOLE_TRACES = TRACES - ROUND_TRACES;
  private static final TimeRange RANGE =
      TimeRange.newBuilder()
          .setStartUnixNano(UnixNanos.of(WideTraces.RECORDED.minus(Duration.ofHours(15))))
          .setEndUnixNano(UnixNanos.of(WideTraces.RECORDED))
          .build();

  private final Closeables open = new Closeables();
  private ReleasedData data;
  private Path stored;

  @BeforeEach
  void unpack(@TempDir Path directory) throws Exception {
    data = new ReleasedData(ReleasedDataIT.RELEASES.resolve("6fe9f85-partitions"));
    data.unpack(directory);
    stored = directory.resolve("data");
  }

  @AfterEach
  void stop() {
    open.close();
  }

  /** With the default {@code storage.sample-rows}, so few rows would get no new sample. */
  @Test
  void estimates_read_the_stored_samples() {
    ServerClient client = start(Map.of("query.estimate-after", "0s"));

    QueryTraceMetricsResponse spans = spans(client, "{}", Accuracy.ACCURACY_ESTIMATE);
    QueryLogsResponse records = records(client, "", Accuracy.ACCURACY_ESTIMATE);

    requireSampled(spans.getStatistics().getEstimate());
    requireSampled(records.getStatistics().getEstimate());
    assertThat(count(spans)).isCloseTo(5 * TRACES - 2 * ROUND_TRACES, withinPercentage(5));
    assertThat(count(records)).isCloseTo(3 * TRACES - ROUND_TRACES, withinPercentage(5));
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "3"})
  void late_spans_and_records_join_the_stored_traces(String lanes) throws Exception {
    Map<String, String> settings = Map.of("ingest-log.lanes", lanes);
    try (HeliographServer server = data.start(stored, settings);
        ServerClient client = ServerClient.of(server)) {
      requireWholeTraces(client, WHOLE_TRACES);

      client.send(WideTraces.spans(Tier.FRONT, WHOLE_TRACES, TRACES));
      client.send(WideTraces.records(Tier.FRONT, WHOLE_TRACES, TRACES));

      requireWholeTraces(client, TRACES);
    }
    assertThat(ReleasedDataIT.corruption(stored)).isEmpty();
    // The new rows are now in pages too.
    requireWholeTraces(start(settings), TRACES);
  }

  private static void requireWholeTraces(ServerClient client, int traces) {
    for (int trace = traces - 1; trace >= 0; trace -= 250) {
      assertThat(SentSpan.flat(client.trace(WideTraces.traceId(trace)))).hasSize(5);
    }
    String acrossPages =
        "{ resource.service.name =~ \"front-.*\" } >> { resource.service.name =~ \"back-.*\" }";
    Accuracy exact = Accuracy.ACCURACY_UNSPECIFIED;
    assertThat(count(spans(client, acrossPages, exact))).isEqualTo(traces);
    assertThat(count(spans(client, "{ resource.service.name = \"front-7\" }", exact)))
        .isEqualTo(2 * traces / WideTraces.TIER_SERVICES);
    assertThat(count(records(client, "|= \"timeout\"", exact)))
        .isEqualTo((traces + 2 * TRACES) / FAILURE_INTERVAL);
  }

  private static void requireSampled(Estimate estimate) {
    assertThat(estimate.getSampledItems()).isPositive().isLessThan(estimate.getRepresentedItems());
  }

  private ServerClient start(Map<String, String> settings) {
    return open.add(ServerClient.of(open.add(data.start(stored, settings))));
  }

  private static QueryTraceMetricsResponse spans(
      ServerClient client, String selector, Accuracy accuracy) {
    return client
        .traces()
        .queryTraceMetrics(
            QueryTraceMetricsRequest.newBuilder()
                .setQuery(selector + " | count_over_time()")
                .setRange(RANGE)
                .setAccuracy(accuracy)
                .build());
  }

  private static QueryLogsResponse records(ServerClient client, String filter, Accuracy accuracy) {
    QueryLogsRequest request =
        QueryLogsRequest.newBuilder()
            .setQuery("sum(count_over_time({service_name=~\".+\"} " + filter + " [15h]))")
            .setRange(RANGE)
            .setAccuracy(accuracy)
            .build();
    QueryLogsResponse.Builder response = QueryLogsResponse.newBuilder();
    client.logs().queryLogs(request).forEachRemaining(response::mergeFrom);
    return response.build();
  }

  private static long count(QueryTraceMetricsResponse response) {
    return Math.round(response.getSeries(0).getValues(0));
  }

  private static long count(QueryLogsResponse response) {
    return Math.round(response.getMetrics().getSeries(0).getValues(0));
  }
}
