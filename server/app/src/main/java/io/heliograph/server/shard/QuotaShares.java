package io.heliograph.server.shard;

import com.google.common.collect.Maps;
import io.heliograph.ingestlog.Signal;
import io.heliograph.ingestlog.SizeCutoff;
import io.heliograph.metricstore.SeriesUse;
import io.heliograph.metricstore.manifest.SeriesAllowance;
import io.heliograph.query.usage.QuotaUse;
import io.heliograph.storage.TenantValues;
import io.heliograph.storage.UnitSize;
import io.heliograph.storage.lifetime.StoredUnit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Divides a tenant's series limit and its size limits among the shards.
 *
 * <p>A limit applies to the whole cluster, but each shard must enforce it without querying the
 * others. Equal parts would not do, because the shards' loads differ. So the leader regularly reads
 * each shard's use, and sends back an allowance of series, and a time up to which data must be
 * dropped.
 *
 * <p>Example for a limit of 1,000 series. Shard 0 has 100 active series, and had 200 in the
 * previous window. Shard 1 has 400, which is its whole allowance. Both keep their 500, and 100 are
 * set aside for the series that may return to shard 0. Of the remaining 400, each shard gets 100,
 * and the full shard the other 200. The allowances are 300 and 700.
 *
 * <p>Example for a limit of 100 GB. Shard 0 has 30 GB from Monday and 15 GB from Tuesday, and the
 * new shard 1 has 35 GB each from Wednesday and Thursday. The cutoff is the end of Monday's data,
 * which leaves 85 GB. With 50 GB per shard, Wednesday would be dropped while Monday stays.
 */
final class QuotaShares {

  /** The shards' blocks of one window end within this time, and should be dropped together. */
  private static final Duration BLOCK_END_SLACK = Duration.ofMinutes(10);

  private QuotaShares() {}

  /** The allowance of each shard, in the order of {@code uses}. */
  static List<SeriesAllowance> allowances(List<QuotaUse> uses, ToIntFunction<String> limits) {
    Map<String, List<Integer>> shares =
        Maps.toMap(
            tenants(uses, QuotaUse::series),
            tenant ->
                series(
                    uses.stream()
                        .map(use -> use.series().getOrDefault(tenant, SeriesUse.NONE))
                        .toList(),
                    limits.applyAsInt(tenant)));
    return IntStream.range(0, uses.size())
        .mapToObj(shard ->
            new SeriesAllowance(uses.size(), Maps.transformValues(shares, all -> all.get(shard))))
        .toList();
  }

  /** The cutoffs for every shard. */
  static List<SizeCutoff> cutoffs(List<QuotaUse> uses, QuotaUse.SizeLimits limits) {
    return Stream.of(Signal.values())
        .flatMap(signal -> cutoffs(signal, uses, limits.of(signal)).stream())
        .toList();
  }

  private static List<SizeCutoff> cutoffs(
      Signal signal, List<QuotaUse> uses, Map<String, Long> limits) {
    long slackNanos = signal == Signal.METRICS ? BLOCK_END_SLACK.toNanos() : 0;
    List<SizeCutoff> cutoffs = new ArrayList<>();
    for (String tenant : tenants(uses, use -> use.sizesOf(signal))) {
      List<UnitSize> units =
          uses.stream()
              .flatMap(use -> use.sizesOf(signal).getOrDefault(tenant, List.of()).stream())
              .toList();
      cutoff(units, TenantValues.of(limits, tenant).orElse(Long.MAX_VALUE))
          .ifPresent(
              unixNanos -> cutoffs.add(new SizeCutoff(signal, tenant, unixNanos + slackNanos)));
    }
    return cutoffs;
  }

  /** The partitions or blocks of one signal in all shards. */
  static List<StoredUnit<UnitSize>> units(List<QuotaUse> uses, Signal signal) {
    List<StoredUnit<UnitSize>> units = new ArrayList<>();
    for (QuotaUse use : uses) {
      use.sizesOf(signal)
          .forEach((tenant, own) -> own.forEach(size -> units.add(unit(tenant, size))));
    }
    return units;
  }

  private static StoredUnit<UnitSize> unit(String tenant, UnitSize size) {
    long newest = size.newestUnixNanos();
    StoredUnit.State state =
        newest == Long.MAX_VALUE ? StoredUnit.State.OPEN : StoredUnit.State.SEALED;
    return new StoredUnit<>(size, tenant, 0, newest, size.sizeBytes(), 0, state);
  }

  private static <T> Set<String> tenants(
      List<QuotaUse> uses, Function<QuotaUse, Map<String, T>> byTenant) {
    return uses.stream()
        .flatMap(use -> byTenant.apply(use).keySet().stream())
        .collect(Collectors.toSet());
  }

  /**
   * Each shard's series allowance, in the order of {@code uses}. Their sum is at most the limit.
   *
   * <p>A shard keeps its series, and then gets back those of the previous window. Half of what
   * remains is divided equally. The other half goes to the shards that have reached their
   * allowance, if there are any, so that one large target need not wait for many rounds.
   */
  static List<Integer> series(List<SeriesUse> uses, int limit) {
    long active = uses.stream().mapToLong(SeriesUse::active).sum();
    if (active >= limit) {
      // Overflow series exceed an allowance. Granting them would raise the limit in every round.
      return uses.stream().map(use -> (int) ((long) use.active() * limit / active)).toList();
    }
    long returning = uses.stream().mapToLong(QuotaShares::returning).sum();
    long restored = Math.min(limit - active, returning);
    long free = limit - active - restored;
    long full = uses.stream().filter(QuotaShares::isFull).count();
    long forFull = full == 0 ? 0 : Math.ceilDiv(free, 2);
    return uses.stream()
        .map(use ->
            (int)
                (use.active()
                    + returning(use) * restored / Math.max(1, returning)
                    + (free - forFull) / uses.size()
                    + (isFull(use) ? forFull / full : 0)))
        .toList();
  }

  private static long returning(SeriesUse use) {
    return Math.max(0, use.reserved() - use.active());
  }

  private static boolean isFull(SeriesUse use) {
    return use.active() >= use.allowed();
  }

  /**
   * The time up to which all shards must drop their data so that the rest fits the limit. A size
   * for each shard would instead make a new shard drop recent data while older data stays in
   * others.
   *
   * @param units of all shards
   * @return empty if they fit, or if none can be dropped
   */
  static OptionalLong cutoff(List<UnitSize> units, long limitBytes) {
    long sizeBytes = units.stream().mapToLong(UnitSize::sizeBytes).sum();
    OptionalLong cutoff = OptionalLong.empty();
    for (UnitSize unit :
        units.stream().sorted(Comparator.comparingLong(UnitSize::newestUnixNanos)).toList()) {
      if (sizeBytes <= limitBytes || unit.newestUnixNanos() == Long.MAX_VALUE) {
        break;
      }
      sizeBytes -= unit.sizeBytes();
      cutoff = OptionalLong.of(unit.newestUnixNanos());
    }
    return cutoff;
  }
}
