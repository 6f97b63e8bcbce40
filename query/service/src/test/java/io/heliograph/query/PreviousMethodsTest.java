package io.heliograph.query;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.Signal;
import io.heliograph.metricstore.SeriesUsage;
import io.heliograph.metricstore.SeriesUse;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.storage.UnitSize;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.view.StorageTotals;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The previous release has a component for each signal. A mix-up would keep the types right. */
class PreviousMethodsTest {

  private record Limits(Map<String, Long> traces, Map<String, Long> logs) {}

  private record Use(
      Map<String, SeriesUse> series,
      Map<String, List<UnitSize>> traces,
      Map<String, List<UnitSize>> logs) {}

  private record AllTenants() {}

  private record Totals(StorageTotals traces, StorageTotals logs, SeriesUsage.Amount metrics) {}

  private record Tenants(Map<String, Totals> totals) {}

  @Test
  void quotas_and_totals_have_each_signal_in_its_place(@TempDir Path directory) {
    try (ShardedFixture cluster = new ShardedFixture(directory, 2)) {
      cluster.send(0, Signal.METRICS, "a", Telemetry.metrics());
      cluster.send(0, Signal.LOGS, "a", Telemetry.noise());
      cluster.send(0, Signal.TRACES, "a", Telemetry.trace(1));
      cluster.checkpoint();
      LocalShard stores = cluster.front().shards().local();

      Use use = call(cluster, "quotas.use", new Limits(Map.of(), Map.of("*", 1L << 30)), Use.class);
      Tenants tenants = call(cluster, "usage.tenants", new AllTenants(), Tenants.class);

      assertThat(use.series()).containsOnlyKeys("a");
      assertThat(use.traces()).isEmpty();
      assertThat(use.logs()).isEqualTo(Map.of("a", stores.logs().partitionSizes("a")));
      Totals totals = requireNonNull(tenants.totals().get("a"));
      assertThat(totals.traces().rows()).isEqualTo(stores.traces().storageTotals("a").rows());
      assertThat(totals.logs().sizeBytes()).isPositive().isEqualTo(stores.logs().sizeBytes("a"));
      assertThat(totals.metrics().series()).isEqualTo(stores.metrics().activeSeries("a"));
    }
  }

  /** A shard server sends the same names as a front server of the previous release. */
  @SuppressWarnings("unchecked") // The class is that of the request.
  private static <Q, R> R call(ShardedFixture cluster, String name, Q request, Class<R> result) {
    ShardCall<Q, R> method =
        ShardCall.of(
            name,
            (Class<Q>) request.getClass(),
            result,
            (_, _, _) -> {
              throw new AssertionError("the caller ran " + name);
            });
    var limits = new SearchBudget.Limits(QueryFixture.TIMEOUT, 1 << 20, 1 << 20);
    try (SearchBudget budget = new SearchBudget(limits, new MemoryBudget(1 << 20), () -> 0)) {
      Call call = new Call(TenantScope.all("a"), budget);
      return cluster.replica(1, 0).shards().one(call, 0, method, request).orElseThrow();
    }
  }
}
