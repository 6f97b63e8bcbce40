package io.heliograph.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.GetSeriesRequest;
import io.heliograph.api.v1.ListLabelNamesRequest;
import io.heliograph.api.v1.ListLabelValuesRequest;
import io.heliograph.api.v1.ListLabelsRequest;
import io.heliograph.api.v1.ListSeriesRequest;
import io.heliograph.api.v1.MetricServiceGrpc.MetricServiceBlockingStub;
import io.heliograph.api.v1.QueryRequest;
import io.heliograph.api.v1.ReadSamplesRequest;
import io.heliograph.api.v1.ReadSamplesResponse;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.ingestlog.Signal;
import io.heliograph.logindex.LogIndexConfig;
import io.heliograph.metricstore.MetricStoreConfig;
import io.heliograph.tracestore.TraceStoreConfig;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.Sum;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Responses say if a limit of three series per metric has affected their metrics and times. */
class LimitWarningsTest {

  private static final long MINUTE = Duration.ofMinutes(1).toNanos();
  private static final long START = UnixNanos.of(Telemetry.START) - 50 * MINUTE;
  private static final String DROPPED =
      "cardinality limit reached: points of new series of order.time were dropped, so series may"
          + " be missing";

  private static final QueryFixture.Setup SETUP =
      new QueryFixture.Setup(
          TraceStoreConfig.DEFAULT,
          LogIndexConfig.DEFAULT,
          Duration.ofSeconds(1),
          Optional.of(
              new MetricStoreConfig(
                  MetricStoreConfig.DEFAULT.retention(),
                  Duration.ofMinutes(1),
                  1 << 20,
                  100,
                  3,
                  10,
                  Duration.ofHours(1),
                  1 << 20)));

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  @Tag("slow")
  void responses_warnOnlyForAffectedMetricsAndTimes(int shards, @TempDir Path directory) {
    try (ShardedFixture cluster = new ShardedFixture(directory, shards, SETUP)) {
      MetricServiceBlockingStub api = cluster.front().stub(MetricServiceBlockingStub.class);
      for (int minute = 0; minute < 40; minute++) {
        send(cluster, shards - 1, "order.time", false, minute, 0, 3);
        send(cluster, shards - 1, "other", false, minute, 0, 3);
      }
      String total = "sum(order_time_seconds_total)";
      assertThat(query(api, total, 0, 39)).isEmpty();
      long hits = cluster.front().cacheStatistics().hits();
      assertThat(query(api, total, 0, 39)).isEmpty();
      assertThat(cluster.front().cacheStatistics().hits()).isEqualTo(hits + 1);

      // These requests store nothing new, or only an overflow point.
      send(cluster, shards - 1, "order.time", false, 20, 3, 4);
      send(cluster, shards - 1, "fills", true, 20, 0, 4);

      for (String query : List.of(total, "quantile(0.5, {\"order.time\"})")) {
        assertThat(query(api, query, 0, 39)).as(query).containsExactly(DROPPED);
        assertThat(query(api, query, 0, 39)).as(query).containsExactly(DROPPED);
        assertThat(query(api, query, 0, 19)).as(query).isEmpty();
        assertThat(query(api, query, 26, 39)).as(query).isEmpty();
      }
      assertThat(query(api, "other_seconds_total", 0, 39)).isEmpty();
      assertThat(query(api, "count({user=\"3\"})", 0, 39)).contains(DROPPED).hasSize(2);
      assertThat(query(api, "fills_seconds_total", 0, 39))
          .singleElement()
          .asString()
          .contains("fills were added to an overflow series");
      assertThat(lists(api, "order.time", 20, 21)).hasSize(6).containsOnly(DROPPED);
      assertThat(lists(api, "order.time", 0, 20)).isEmpty();
      assertThat(lists(api, "other", 0, 40)).isEmpty();
    }
  }

  private static void send(
      ShardedFixture cluster, int shard, String name, boolean isDelta, int minute, int... users) {
    Sum.Builder sum =
        Sum.newBuilder()
            .setIsMonotonic(true)
            .setAggregationTemporality(AggregationTemporality.forNumber(isDelta ? 1 : 2));
    for (int user = users[0]; user < users[1]; user++) {
      sum.addDataPointsBuilder()
          .setTimeUnixNano(START + minute * MINUTE)
          .setAsInt(minute)
          .addAttributes(
              KeyValue.newBuilder()
                  .setKey("user")
                  .setValue(AnyValue.newBuilder().setIntValue(user)));
    }
    MetricsData.Builder data = MetricsData.newBuilder();
    data.addResourceMetricsBuilder()
        .addScopeMetricsBuilder()
        .addMetricsBuilder()
        .setName(name)
        .setUnit("s")
        .setSum(sum);
    cluster.send(shard, Signal.METRICS, QueryFixture.TENANT, data.build());
  }

  private static List<String> query(MetricServiceBlockingStub api, String query, int from, int to) {
    return api.query(
            QueryRequest.newBuilder()
                .setQuery(query)
                .setStartUnixNano(START + from * MINUTE)
                .setEndUnixNano(START + to * MINUTE)
                .setStepNanos(MINUTE)
                .build())
        .getWarningsList();
  }

  /** The warnings of six calls that list or read a metric's series. */
  private static List<String> lists(MetricServiceBlockingStub api, String name, int from, int to) {
    String selector = "{\"" + name + "\"}";
    TimeRange range =
        TimeRange.newBuilder()
            .setStartUnixNano(START + from * MINUTE)
            .setEndUnixNano(START + to * MINUTE)
            .build();
    List<String> warnings = new ArrayList<>();
    warnings.addAll(
        api.listSeries(
                ListSeriesRequest.newBuilder().addSelectors(selector).setRange(range).build())
            .getWarningsList());
    warnings.addAll(
        api.listLabelNames(
                ListLabelNamesRequest.newBuilder().addSelectors(selector).setRange(range).build())
            .getWarningsList());
    warnings.addAll(
        api.listLabelValues(
                ListLabelValuesRequest.newBuilder()
                    .setLabel("user")
                    .addSelectors(selector)
                    .setRange(range)
                    .build())
            .getWarningsList());
    warnings.addAll(
        api.listLabels(ListLabelsRequest.newBuilder().setMetric(name).setRange(range).build())
            .getStatistics()
            .getWarningsList());
    api.getSeries(GetSeriesRequest.newBuilder().setMetric(name).setRange(range).build())
        .forEachRemaining(part -> warnings.addAll(part.getStatistics().getWarningsList()));
    ReadSamplesResponse samples =
        api.readSamples(
            ReadSamplesRequest.newBuilder().addSelectors(selector).setRange(range).build());
    assertThat(samples.getWarningsList()).as("these would fail remote read").isEmpty();
    warnings.addAll(samples.getLimitWarningsList());
    return warnings;
  }
}
