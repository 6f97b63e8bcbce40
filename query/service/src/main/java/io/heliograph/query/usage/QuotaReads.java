package io.heliograph.query.usage;

import com.google.common.collect.Maps;
import io.grpc.Status;
import io.heliograph.base.shard.ShardMap;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.logindex.LogIndex;
import io.heliograph.metricstore.MetricStore;
import io.heliograph.profilestore.ProfileStore;
import io.heliograph.query.call.Budgets;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.ReadWatermark;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.Partial;
import io.heliograph.query.shard.RemoteSeriesLimits;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.query.shard.Shards;
import io.heliograph.query.usage.QuotaUse.SizeLimits;
import io.heliograph.storage.TenantValues;
import io.heliograph.storage.UnitSize;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.tracestore.TraceStore;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the {@link QuotaUse} of all shards. Thread-safe. */
public final class QuotaReads {

  /** The tenants that have data of each signal. */
  public record Tenants(
      Set<String> traces, Set<String> logs, Set<String> metrics, Set<String> profiles) {}

  private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(5);

  private final ShardCall<SizeLimits, QuotaUse> readCall =
      ShardCall.of(
              "quotas.use",
              SizeLimits.class,
              QuotaUse.class,
              (shard, _, limits) -> read(shard, limits))
          .light();

  private final Shards shards;
  private final ReadWatermark watermark;
  private final Budgets budgets;

  public QuotaReads(Shards shards, ReadWatermark watermark, Budgets budgets) {
    this.shards = shards;
    this.watermark = watermark;
    this.budgets = budgets;
  }

  public List<ShardMethod> shardMethods() {
    return Stream.concat(Stream.of(readCall), RemoteSeriesLimits.METHODS.stream()).toList();
  }

  /**
   * The use of every shard, by its number. It includes all data that was acknowledged before the
   * call: the unread data of a lagging shard would otherwise be granted to the others again.
   *
   * @throws io.grpc.StatusRuntimeException if a shard is unavailable or lags
   */
  public Map<Integer, QuotaUse> ofAll(SizeLimits limits) {
    try (SearchBudget budget = budgets.begin(() -> false)) {
      return shards
          .all(new Call(TenantScope.all(ShardMap.TENANT), budget), readCall, limits)
          .list()
          .stream()
          .collect(Collectors.toMap(Partial::shard, Partial::value));
    }
  }

  /**
   * The tenants that have data on any shard.
   *
   * @throws io.grpc.StatusRuntimeException if a shard is unavailable
   */
  public Tenants tenants() {
    try (SearchBudget budget = budgets.begin(() -> false)) {
      Map<String, ShardUsage.Totals> all =
          ShardUsage.tenants(shards, new Call(TenantScope.all(ShardMap.TENANT), budget));
      return new Tenants(
          Maps.filterValues(all, totals -> totals.traces().rows() > 0).keySet(),
          Maps.filterValues(all, totals -> totals.logs().rows() > 0).keySet(),
          Maps.filterValues(all, totals -> totals.metrics().points() > 0).keySet(),
          Maps.filterValues(all, totals -> totals.profiles().rows() > 0).keySet());
    }
  }

  private QuotaUse read(LocalShard shard, SizeLimits limits) throws InterruptedException {
    if (!watermark.awaitApplied(CATCH_UP_TIMEOUT)) {
      throw Status.UNAVAILABLE
          .withDescription("shard " + shard.number() + " lags behind its topic")
          .asRuntimeException();
    }
    TraceStore traces = shard.traces();
    LogIndex logs = shard.logs();
    MetricStore metrics = shard.metrics();
    ProfileStore profiles = shard.profiles();
    return new QuotaUse(
        metrics.tenants().stream()
            .filter(ShardMap::isRouted)
            .collect(Collectors.toMap(tenant -> tenant, metrics::seriesUse)),
        sizes(traces.tenants(), limits.traces(), name -> traces.partitionSizes(name)),
        sizes(logs.tenants(), limits.logs(), name -> logs.partitionSizes(name)),
        sizes(metrics.tenants(), limits.metrics(), metrics::blockSizes),
        sizes(profiles.tenants(), limits.profiles(), name -> profiles.partitionSizes(name)));
  }

  private static Map<String, List<UnitSize>> sizes(
      Collection<String> tenants,
      Map<String, Long> limits,
      Function<String, List<UnitSize>> units) {
    return tenants.stream()
        .filter(tenant -> TenantValues.of(limits, tenant).isPresent())
        .collect(Collectors.toMap(tenant -> tenant, units));
  }
}
