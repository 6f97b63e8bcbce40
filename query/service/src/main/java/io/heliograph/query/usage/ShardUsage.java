package io.heliograph.query.usage;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Maps;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.Signal;
import io.heliograph.metricstore.MetricStoreStatistics;
import io.heliograph.metricstore.SeriesUsage;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.CallShards;
import io.heliograph.query.call.ParallelParts;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.query.shard.Shards;
import io.heliograph.query.shard.transport.Replica;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.usage.PageUsage;
import io.heliograph.storage.usage.PageUsageReader;
import io.heliograph.storage.view.StorageTotals;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads the storage usage of all shards, and sums it. */
public final class ShardUsage {

  /**
   * A tenant's usage in a time range, and its totals.
   *
   * @param pages of each signal that is stored in pages
   */
  public record InRange(Map<Signal, PageUsage> pages, SeriesUsage metrics, Totals totals) {

    public PageUsage pagesOf(Signal signal) {
      return requireNonNull(pages.get(signal), signal.label());
    }

    InRange plus(InRange other) {
      return new InRange(
          sum(pages, other.pages, PageUsage::plus),
          metrics.plus(other.metrics),
          totals.plus(other.totals));
    }
  }

  /**
   * A tenant's stored data of one signal.
   *
   * @param series 0 except for metrics
   */
  public record Stored(long items, long sizeBytes, long series) {

    Stored plus(Stored other) {
      return new Stored(items + other.items, sizeBytes + other.sizeBytes, series + other.series);
    }
  }

  /** The totals of a tenant's stored data. */
  public record Totals(Map<Signal, Stored> bySignal) {

    static final Totals NONE = new Totals(Map.of());

    public Stored of(Signal signal) {
      return bySignal.getOrDefault(signal, new Stored(0, 0, 0));
    }

    Totals plus(Totals other) {
      return new Totals(sum(bySignal, other.bySignal, Stored::plus));
    }
  }

  private record AllTenants() {}

  private record Tenants(Map<String, Totals> totals) {}

  private record Names(Set<String> metrics) {}

  private static final ShardCall<TimeRange, InRange> USAGE =
      ShardCall.of("usage.tenant", TimeRange.class, InRange.class, ShardUsage::inRange);

  private static final ShardCall<AllTenants, Tenants> TENANTS =
      ShardCall.of(
          "usage.tenants",
          AllTenants.class,
          Tenants.class,
          (shard, call, _) -> tenants(shard, call));

  private static final ShardCall<Names, Names> READ =
      ShardCall.of(
              "usage.read-metrics",
              Names.class,
              Names.class,
              (shard, call, names) ->
                  new Names(shard.metrics().readAmong(call.tenant(), names.metrics)))
          .light();

  public static final List<ShardMethod> METHODS = List.of(USAGE, TENANTS, READ);

  private ShardUsage() {}

  private static <T> Map<Signal, T> sum(
      Map<Signal, T> one, Map<Signal, T> other, BinaryOperator<T> plus) {
    Map<Signal, T> sum = new HashMap<>(one);
    other.forEach((signal, value) -> sum.merge(signal, value, plus));
    return sum;
  }

  static InRange inRange(Shards shards, Call call, TimeRange range) {
    InRange sum =
        shards.all(call, USAGE, range).values().stream().reduce(InRange::plus).orElseThrow();
    if (shards.isSingle()) {
      return sum;
    }
    Set<String> read = readAnywhere(shards, call, new Names(sum.metrics.unread().keySet()));
    return new InRange(sum.pages, sum.metrics.withRead(read), sum.totals);
  }

  private static InRange inRange(LocalShard shard, Call call, TimeRange range) {
    TenantScope all = TenantScope.all(call.tenant());
    SearchBudget budget = call.budget();
    SeriesUsage metrics =
        shard
            .metrics()
            .usage(
                all,
                range.startUnixNanos(),
                range.endUnixNanos(),
                resource -> resource.attribute("service.name"),
                budget);
    return ParallelParts.both(
        budget,
        () -> pages(shard, call, range, signal -> signal == Signal.TRACES),
        () -> pages(shard, call, range, signal -> signal != Signal.TRACES),
        (traces, others) ->
            new InRange(
                sum(traces, others, PageUsage::plus), metrics, totals(shard, call.tenant())));
  }

  private static Map<Signal, PageUsage> pages(
      LocalShard shard, Call call, TimeRange range, Predicate<Signal> isWanted) {
    TenantScope all = TenantScope.all(call.tenant());
    SearchBudget budget = call.budget();
    Map<Signal, PageUsage> usage = new EnumMap<>(Signal.class);
    for (Signal signal : Stream.of(Signal.values()).filter(isWanted).toList()) {
      Optional<PageUsage> found =
          switch (signal) {
            case TRACES ->
                Optional.of(
                    shard.traces().usage(all, range, PageUsageReader.SAMPLED_PAGES, budget));
            case LOGS ->
                Optional.of(shard.logs().usage(all, range, PageUsageReader.SAMPLED_PAGES, budget));
            case METRICS -> Optional.empty();
            case PROFILES -> Optional.of(shard.profiles().usage(all, range, budget));
          };
      found.ifPresent(pages -> usage.put(signal, pages));
    }
    return usage;
  }

  /** A query reads from one replica of each shard, so every replica is queried, one per round. */
  private static Set<String> readAnywhere(Shards shards, Call call, Names names) {
    Map<Integer, List<Replica>> others = new HashMap<>();
    shards.numbers().stream()
        .filter(shard -> shard != shards.local().number())
        .forEach(shard -> others.put(shard, shards.directory().replicas(shard)));
    int rounds = others.values().stream().mapToInt(List::size).max().orElse(1);
    Set<String> read = new HashSet<>();
    for (int round = 0; round < rounds; round++) {
      CallShards choice = new CallShards(CallShards.Policy.PARTIAL);
      for (Map.Entry<Integer, List<Replica>> shard : others.entrySet()) {
        if (round < shard.getValue().size()) {
          choice.prefer(shard.getKey(), shard.getValue().get(round).name());
        }
      }
      shards
          .all(new Call(call.scope(), call.budget(), false, choice), READ, names)
          .values()
          .forEach(found -> read.addAll(found.metrics));
    }
    return read;
  }

  /** The totals of each tenant that has stored data. */
  static Map<String, Totals> tenants(Shards shards, Call call) {
    Map<String, Totals> sums = new HashMap<>();
    for (Tenants shard : shards.all(call, TENANTS, new AllTenants()).values()) {
      shard.totals.forEach((tenant, totals) -> sums.merge(tenant, totals, Totals::plus));
    }
    return sums;
  }

  private static Tenants tenants(LocalShard shard, Call call) {
    Set<String> names = new HashSet<>();
    Stream.of(Signal.values()).map(shard::tenants).forEach(names::addAll);
    Map<String, Totals> totals = new HashMap<>();
    for (String tenant : names) {
      call.budget().checkTime();
      totals.put(tenant, totals(shard, tenant));
    }
    return new Tenants(totals);
  }

  private static Totals totals(LocalShard shard, String tenant) {
    return new Totals(
        Maps.toMap(List.of(Signal.values()), signal -> stored(shard, signal, tenant)));
  }

  private static Stored stored(LocalShard shard, Signal signal, String tenant) {
    return shard.read(
        signal,
        pages -> {
          StorageTotals rows = pages.storageTotals(tenant);
          return new Stored(rows.rows(), rows.sizeBytes(), 0);
        },
        metrics -> {
          MetricStoreStatistics points = metrics.statistics(tenant);
          return new Stored(
              points.blockPoints() + points.headPoints(),
              points.blockBytes(),
              metrics.activeSeries(tenant));
        });
  }
}
