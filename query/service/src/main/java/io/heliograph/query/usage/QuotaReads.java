package io.heliograph.query.usage;

import com.google.common.collect.Maps;
import io.grpc.Status;
import io.heliograph.base.shard.ShardMap;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.Signal;
import io.heliograph.metricstore.MetricStore;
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
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the {@link QuotaUse} of all shards. Thread-safe. */
public final class QuotaReads {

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
   * The tenants that have data of each signal on any shard.
   *
   * @throws io.grpc.StatusRuntimeException if a shard is unavailable
   */
  public Map<Signal, Set<String>> tenants() {
    try (SearchBudget budget = budgets.begin(() -> false)) {
      Map<String, ShardUsage.Totals> all =
          ShardUsage.tenants(shards, new Call(TenantScope.all(ShardMap.TENANT), budget));
      return Maps.toMap(
          List.of(Signal.values()),
          signal -> Maps.filterValues(all, totals -> totals.of(signal).items() > 0).keySet());
    }
  }

  private QuotaUse read(LocalShard shard, SizeLimits limits) throws InterruptedException {
    if (!watermark.awaitApplied(CATCH_UP_TIMEOUT)) {
      throw Status.UNAVAILABLE
          .withDescription("shard " + shard.number() + " lags behind its topic")
          .asRuntimeException();
    }
    MetricStore metrics = shard.metrics();
    return new QuotaUse(
        metrics.tenants().stream()
            .filter(ShardMap::isRouted)
            .collect(Collectors.toMap(tenant -> tenant, metrics::seriesUse)),
        Maps.toMap(List.of(Signal.values()), signal -> sizes(shard, signal, limits.of(signal))));
  }

  private static Map<String, List<UnitSize>> sizes(
      LocalShard shard, Signal signal, Map<String, Long> limits) {
    Function<String, List<UnitSize>> units =
        shard.read(signal, pages -> pages::partitionSizes, metrics -> metrics::blockSizes);
    return shard.tenants(signal).stream()
        .filter(tenant -> TenantValues.of(limits, tenant).isPresent())
        .collect(Collectors.toMap(tenant -> tenant, units));
  }
}
