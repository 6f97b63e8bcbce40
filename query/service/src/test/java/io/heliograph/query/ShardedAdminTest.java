package io.heliograph.query;

import static io.heliograph.query.Failures.failure;
import static io.heliograph.query.QueryFixture.TENANT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.grpc.Status;
import io.heliograph.api.v1.AdminServiceGrpc.AdminServiceBlockingStub;
import io.heliograph.api.v1.FlushRequest;
import io.heliograph.api.v1.GetLogHistogramRequest;
import io.heliograph.api.v1.GetLogHistogramResponse;
import io.heliograph.api.v1.GetQueryPlanRequest;
import io.heliograph.api.v1.GetStatusRequest;
import io.heliograph.api.v1.GetStatusResponse;
import io.heliograph.api.v1.GetTraceRequest;
import io.heliograph.api.v1.GetUsageRequest;
import io.heliograph.api.v1.GetUsageResponse;
import io.heliograph.api.v1.GetWatermarkRequest;
import io.heliograph.api.v1.LimitStatus;
import io.heliograph.api.v1.ListLimitsRequest;
import io.heliograph.api.v1.ListLimitsResponse;
import io.heliograph.api.v1.ListTenantUsageRequest;
import io.heliograph.api.v1.LogPosition;
import io.heliograph.api.v1.LogServiceGrpc.LogServiceBlockingStub;
import io.heliograph.api.v1.MetricUsage;
import io.heliograph.api.v1.QueryLanguage;
import io.heliograph.api.v1.ShardStatus;
import io.heliograph.api.v1.StoreStatus;
import io.heliograph.api.v1.TargetSize;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.api.v1.TraceServiceGrpc.TraceServiceBlockingStub;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.shard.ShardMap;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.Signal;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.storage.budget.SearchBudget;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Status, usage, the result cache and incomplete responses, on three shards. */
class ShardedAdminTest {

  private static final long MINUTE = 60_000_000_000L;

  private ShardedFixture cluster;
  private AdminServiceBlockingStub admin;

  @BeforeEach
  void start(@TempDir Path directory) {
    cluster = new ShardedFixture(directory, 3, 2);
    admin = cluster.front().stub(AdminServiceBlockingStub.class);
    cluster.send(1, Signal.LOGS, TENANT, Telemetry.noise());
    cluster.send(2, Signal.LOGS, TENANT, Telemetry.noise());
    cluster.tick();
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private GetLogHistogramResponse histogram(long startUnixNanos) {
    return cluster
        .front()
        .stub(LogServiceBlockingStub.class)
        .getLogHistogram(
            GetLogHistogramRequest.newBuilder()
                .setRange(
                    TimeRange.newBuilder()
                        .setStartUnixNano(startUnixNanos)
                        .setEndUnixNano(Telemetry.START_UNIX_NANOS + 60 * MINUTE))
                .build());
  }

  private GetLogHistogramResponse histogram() {
    return histogram(Telemetry.START_UNIX_NANOS - 60 * MINUTE);
  }

  private void sendGauge(int shard, String service, String name) {
    cluster.send(
        shard,
        Signal.METRICS,
        TENANT,
        MetricsData.newBuilder()
            .addResourceMetrics(
                Telemetry.metrics(service, Telemetry.gauge(name, Telemetry.number(1))))
            .build());
    cluster.tick();
  }

  @Test
  void status_sums_the_stores_and_lists_skew_targets_and_a_missing_shard() {
    cluster.forEachServer(server -> {
      var shard = server.shards().local();
      server.server.status =
          tenant ->
              GetStatusResponse.newBuilder()
                  .addStores(
                      StoreStatus.newBuilder()
                          .setSignal("logs")
                          .setItemCount(shard.logs().storageTotals(tenant).rows()))
                  .build();
    });
    cluster.sendCounted(1, Telemetry.trace(0));
    cluster.advance(Duration.ofMinutes(1));
    cluster.sendCounted(1, Telemetry.trace(1));
    sendGauge(1, "small", "a");
    sendGauge(1, "large", "a");
    sendGauge(1, "large", "b");

    GetStatusResponse status = admin.getStatus(GetStatusRequest.getDefaultInstance());

    assertThat(status.getStores(0).getItemCount()).isEqualTo(2 * Telemetry.NOISE_RECORDS);
    assertThat(status.getStores(0).getShardSkew()).isEqualTo(1.5);
    assertThat(status.getShards(1).getLargestTargetsList())
        .extracting(target -> target.getName().substring(0, 5), TargetSize::getSeriesCount)
        .containsExactly(tuple("large", 2L), tuple("small", 1L));
    cluster.stop(2);
    assertThat(admin.getStatus(GetStatusRequest.getDefaultInstance()).getShardsList())
        .extracting(ShardStatus::getNumber, shard -> shard.getFailure().isEmpty())
        .containsExactly(tuple(0, true), tuple(1, true), tuple(2, false));
  }

  @Test
  void usage_is_summed_and_a_metric_is_unread_only_if_no_replica_has_read_it() {
    sendGauge(1, "a", "read");
    sendGauge(2, "b", "read");
    try (SeriesScan scan =
        cluster
            .replica(2, 1)
            .shards()
            .local()
            .metrics()
            .scanSeries(
                TenantScope.all(TENANT),
                0,
                Long.MAX_VALUE,
                SearchBudget.unlimited(new MemoryBudget(1 << 24), () -> 0))) {
      scan.noteRead("read", _ -> List.of("read"));
    }
    sendGauge(2, "b", "unread");

    GetUsageResponse usage = admin.getUsage(GetUsageRequest.getDefaultInstance());

    assertThat(usage.getSignals(1).getItemCount()).isEqualTo(2 * Telemetry.NOISE_RECORDS);
    assertThat(usage.getUnreadMetrics().getMetricsList())
        .extracting(MetricUsage::getName)
        .containsExactly("unread");
    assertThat(
            admin
                .listTenantUsage(ListTenantUsageRequest.getDefaultInstance())
                .getTenants(0)
                .getSignals(2)
                .getSeriesCount())
        .isEqualTo(3);
  }

  @Test
  void watermark_has_a_partition_and_the_plan_has_the_pages_of_each_shard() {
    cluster.send(1, Signal.TRACES, TENANT, Telemetry.trace(1));
    cluster.send(2, Signal.TRACES, TENANT, Telemetry.trace(2));
    cluster.tick();

    assertThat(
            admin
                .getWatermark(GetWatermarkRequest.getDefaultInstance())
                .getStores(0)
                .getAppliedList())
        .extracting(LogPosition::getPartition)
        .containsExactly(0, 1, 2);
    GetQueryPlanRequest plan =
        GetQueryPlanRequest.newBuilder()
            .setLanguage(QueryLanguage.QUERY_LANGUAGE_TRACEQL)
            .setQuery("{}")
            .build();
    assertThat(admin.getQueryPlan(plan).getStepsList().getLast().getUnits()).isEqualTo(2);
  }

  @Test
  void missing_shard_marks_responses_and_fails_strong_reads_flushes_and_empty_lookups() {
    cluster.stop(1);
    cluster.stop(2);

    GetUsageResponse usage = admin.getUsage(GetUsageRequest.getDefaultInstance());

    assertThat(usage.getStatistics().getComplete()).isFalse();
    assertThat(usage.getStatistics().getWarnings(1)).startsWith("shard 2 is unavailable");
    assertThat(admin.getWatermark(GetWatermarkRequest.getDefaultInstance()).getWarningsList())
        .hasSize(2);
    AdminServiceBlockingStub strong =
        cluster.front().stub(AdminServiceBlockingStub.class, "x-heliograph-consistency", "strong");
    failure(() -> strong.getUsage(GetUsageRequest.getDefaultInstance()), Status.Code.UNAVAILABLE);
    failure(() -> admin.flush(FlushRequest.getDefaultInstance()), Status.Code.UNAVAILABLE);
    cluster.map(ShardMap.of(2, cluster.map().shards(), List.of(1, 2)));
    GetTraceRequest trace =
        GetTraceRequest.newBuilder().setTraceId(Telemetry.traceIdText(1)).build();
    failure(
        () -> cluster.front().stub(TraceServiceBlockingStub.class).getTrace(trace).hasNext(),
        Status.Code.UNAVAILABLE);
  }

  @Test
  void cache_sees_changes_on_any_shard_and_keeps_no_incomplete_result() {
    long total = histogram().getTotal();
    assertThat(histogram().getTotal()).isEqualTo(total).isEqualTo(2 * Telemetry.NOISE_RECORDS);
    assertThat(cluster.front().cacheStatistics().hits()).isEqualTo(1);

    cluster.send(2, Signal.LOGS, TENANT, Telemetry.noise());
    cluster.tick();
    assertThat(histogram().getTotal()).isEqualTo(3 * Telemetry.NOISE_RECORDS);

    cluster.stop(2);
    assertThat(histogram().getTotal()).isEqualTo(Telemetry.NOISE_RECORDS);
    cluster.start(2);
    assertThat(histogram().getTotal()).isEqualTo(3 * Telemetry.NOISE_RECORDS);
  }

  @Test
  void range_that_one_shard_has_dropped_for_size_is_marked() {
    long horizon = Telemetry.START_UNIX_NANOS - 10 * MINUTE;
    for (int replica = 0; replica < 2; replica++) {
      cluster
          .replica(2, replica)
          .shards()
          .local()
          .metrics()
          .sizeDrops()
          .add("logs", TENANT, horizon, "volume", Long.MAX_VALUE);
    }

    assertThat(histogram(horizon + 1).getStatistics().getComplete()).isTrue();
    assertThat(histogram().getStatistics().getWarningsList())
        .singleElement()
        .asString()
        .startsWith("shard 2 has dropped its logs up to 2026-10-01T11:50:00Z");
  }

  @Test
  void limits_are_those_of_the_fullest_shard_and_a_missing_shard_is_named() {
    cluster.forEachServer(server -> {
      int shard = server.shards().local().number();
      ListLimitsResponse.Builder limits = ListLimitsResponse.newBuilder();
      limits.addLimitsBuilder().setName("series").setUsed(40).setMax(100 - 25L * shard);
      limits.addLimitsBuilder().setName("rules").setUsed(shard == 0 ? 6 : 0).setMax(10);
      server.server.limits = limits.build();
    });

    assertThat(admin.listLimits(ListLimitsRequest.getDefaultInstance()).getLimitsList())
        .extracting(LimitStatus::getName, LimitStatus::getMax, LimitStatus::getShard)
        .containsExactly(tuple("series", 50L, 2), tuple("rules", 10L, 0));

    cluster.stop(2);

    assertThat(admin.listLimits(ListLimitsRequest.getDefaultInstance()).getWarningsList())
        .singleElement()
        .asString()
        .contains("shard 2");
  }
}
