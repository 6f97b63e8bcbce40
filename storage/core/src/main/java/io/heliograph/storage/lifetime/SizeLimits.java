package io.heliograph.storage.lifetime;

import com.google.common.collect.Sets;
import com.google.common.math.LongMath;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.storage.SizePressure;
import io.heliograph.storage.SizePressure.EarlyThinning;
import io.heliograph.storage.SizePressure.Risk;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which data one store gives up when it exceeds a size limit.
 *
 * <p>Dropping the oldest units is wrong once a tenant has retention rules: the oldest units have
 * been thinned, and hold only the items that users chose to keep. So items with shorter periods go
 * first. A unit that has items of several periods is thinned early instead of dropped. But thinning
 * needs the leader, takes time and may never happen, while the limit must hold in the end.
 *
 * <p>Each call therefore makes two selections that would free the excess; see {@link RankedUnit}.
 * The preferred units are those to thin, or to drop at once if no rule keeps any of their items and
 * thinning cannot help. The fallback units are dropped whole if the limit is still exceeded after
 * the delay. If that would remove kept items, the risk is reported first, and the delay starts with
 * the report. The limits of tenants are applied before that of the whole store, and their shares of
 * the volume last.
 *
 * <p>Example: the retention is 7 days, a rule keeps errors for 90 days, the limit is 100 GB, and
 * the delay is 1 h. Unit A is 30 days old and thinned to 10 GB. B and C are 5 and 2 days old, and
 * have 50 GB each. Both selections consist of B.
 *
 * <pre>
 * 12:00  The excess is 10 GB. B's thinning for the age of 7 days is requested.
 *        If that shrinks B to 2 GB, the wait ends, and no kept item is lost.
 * 12:05  B is unchanged after a twelfth of the delay. The risk is reported.
 * 13:05  B is dropped with its errors, and the loss is reported.
 *        If its thinning is in progress, that happens at 13:10.
 * </pre>
 *
 * <p>If all units are thinned already, the risk is reported at 12:00, and the oldest is dropped at
 * 13:00. On a full disk, the risk is also reported at once, the delay is at most 3 min, and units
 * without kept items are dropped without waiting.
 *
 * <p>Confined to one thread.
 *
 * @param <T> the store's partitions or blocks
 */
public final class SizeLimits<T> {

  /**
   * The delay divided by this, 5 min for 1 h, is the time allowed for a thinning. A risk is
   * reported if early thinning has not removed the excess in that time. A thinning that is running
   * when the delay ends, or that must wait for that end because it removes kept items, gets the
   * same time before its unit is dropped.
   */
  private static final int THINNING_DIVISOR = 12;

  /**
   * A running leader sends the rules, and repeats a cutoff, well within this time. So a server that
   * does not know the rules yet waits at least this long, and a share that was not renewed for this
   * long is forgotten.
   */
  private static final long LEADER_NANOS = Duration.ofMinutes(1).toNanos();

  /** Long enough to deliver an alert, and shorter than the five minutes that exporters retry. */
  private static final long FULL_DISK_DELAY_NANOS = Duration.ofMinutes(3).toNanos();

  private static final long LOSS_REPORT_NANOS = Duration.ofDays(1).toNanos();

  /** A limit; the tenant is empty for that of the whole store. */
  private record LimitKey(DropReason reason, String tenant) {}

  /** When a limit was first found exceeded, and when its risk was first reported, if it was. */
  private record Wait(long sinceUnixNanos, Optional<Long> reportedUnixNanos) {}

  /** This shard's part of a tenant's limit for all shards. */
  private record Share(long sizeBytes, long setUnixNanos) {}

  private final RetentionGuard guard;
  private final BiPredicate<T, T> isDroppedWith;
  private final Map<String, Share> shares = new HashMap<>();
  private final Map<String, Risk> losses = new TreeMap<>();
  private volatile Map<LimitKey, Wait> waits = Map.of();

  /**
   * @param isDroppedWith whether the first unit must go when the second does
   */
  public SizeLimits(RetentionGuard guard, BiPredicate<T, T> isDroppedWith) {
    this.guard = guard;
    this.isDroppedWith = isDroppedWith;
  }

  /** Whether the last {@link #select} left a limit exceeded, to spare data. Any thread. */
  public boolean isWaiting() {
    return !waits.isEmpty();
  }

  /** Whether the last {@link #select} left the limit of this tenant exceeded. Any thread. */
  public boolean isWaiting(String tenant) {
    return waits.containsKey(new LimitKey(DropReason.TENANT_SIZE, tenant))
        || waits.containsKey(new LimitKey(DropReason.VOLUME, tenant));
  }

  /**
   * Selects the units to drop now, and reports early thinning and risks to the guard.
   *
   * @param units in the order that breaks ties; may be empty if no limit is exceeded or waiting
   * @param cutoffs by tenant, the time up to which units exceed its limit in all shards together
   */
  public Map<T, DropReason> select(
      Lifetime lifetime, List<StoredUnit<T>> units, Map<String, Long> cutoffs) {
    Round round = new Round(lifetime);
    guard
        .drops()
        .expire(lifetime.signal(), (tenant, at) -> lifetime.isExpired(tenant, at, round.now));
    shares.values().removeIf(share -> round.now - share.setUnixNanos > LEADER_NANOS);
    losses.values().removeIf(loss -> round.now - loss.dropUnixNanos() > LOSS_REPORT_NANOS);
    List<RankedUnit<T>> all = units.stream().map(unit -> RankedUnit.of(unit, lifetime)).toList();
    // Tenants' limits come first: the space that they free may already satisfy the store's limit.
    all.stream()
        .collect(Collectors.groupingBy(it -> it.unit().tenant()))
        .forEach((tenant, own) ->
            round.limitTenant(tenant, own, cutoffs.getOrDefault(tenant, Long.MIN_VALUE)));
    round.limit(new LimitKey(DropReason.SIZE, ""), all, lifetime.configured().sizeBytesOfAll());
    long volumeBytes = guard.volume().tenantBytes(lifetime.signal());
    all.stream()
        .filter(it -> !it.unit().isEvicted())
        .collect(Collectors.groupingBy(it -> it.unit().tenant()))
        .forEach((tenant, local) ->
            round.limit(new LimitKey(DropReason.VOLUME, tenant), local, volumeBytes));
    waits = round.nextWaits;
    shares.keySet().removeIf(tenant -> !isWaiting(tenant));
    round.risks.addAll(losses.values());
    guard.report(
        lifetime.signal(),
        new SizePressure(List.copyOf(round.thinnings), List.copyOf(round.risks)));
    return round.dropped;
  }

  private static long sizeBytes(List<? extends RankedUnit<?>> units) {
    return units.stream().mapToLong(it -> it.unit().sizeBytes()).sum();
  }

  /**
   * Sorts the units, and returns as many of the first ones as are needed to free {@code sizeBytes}.
   */
  private List<RankedUnit<T>> first(
      List<RankedUnit<T>> units, Comparator<RankedUnit<?>> order, long sizeBytes) {
    List<RankedUnit<T>> sorted = units.stream().sorted(order).toList();
    int count = 0;
    for (long sum = 0; sum < sizeBytes; count++) {
      sum += sorted.get(count).unit().sizeBytes();
    }
    // A store trims all its open units together.
    return sorted.get(count - 1).isOpen() ? sorted : sorted.subList(0, count);
  }

  /** One call of {@link #select}. */
  private final class Round {

    final Lifetime lifetime;
    final long now = guard.trustedUnixNanos();
    final boolean isDiskFull = guard.disk().isFull();
    final Map<T, DropReason> dropped = new LinkedHashMap<>();
    final Map<LimitKey, Wait> nextWaits = new HashMap<>();
    final Set<EarlyThinning> thinnings = new LinkedHashSet<>();
    final Set<Risk> risks = new LinkedHashSet<>();

    /** The units that are dropped, or that a limit waits for. */
    final Set<RankedUnit<T>> selected = Sets.newIdentityHashSet();

    Round(Lifetime lifetime) {
      this.lifetime = lifetime;
    }

    void limitTenant(String tenant, List<RankedUnit<T>> units, long cutoffUnixNanos) {
      List<RankedUnit<T>> cut =
          units.stream()
              .filter(it -> !it.isOpen() && it.unit().newestUnixNanos() <= cutoffUnixNanos)
              .toList();
      if (units.stream().allMatch(RankedUnit::isDroppedAtOnce)) {
        shares.remove(tenant);
        cut.forEach(unit -> drop(unit, units, DropReason.TENANT_SIZE));
      } else if (!cut.isEmpty()) {
        // The units before the cutoff may hold only kept items. So the cutoff is converted to a
        // size limit for this shard, which then selects the units like any other limit.
        shares.put(tenant, new Share(sizeBytes(units) - sizeBytes(cut), now));
      }
      Share share = shares.get(tenant);
      limit(
          new LimitKey(DropReason.TENANT_SIZE, tenant),
          units,
          Math.min(
              lifetime.configured().sizeBytesOf(tenant),
              share == null ? Long.MAX_VALUE : share.sizeBytes));
    }

    void limit(LimitKey key, List<RankedUnit<T>> all, long limitBytes) {
      List<RankedUnit<T>> units = all.stream().filter(it -> !selected.contains(it)).toList();
      long excessBytes = sizeBytes(units) - limitBytes;
      if (excessBytes <= 0) {
        return;
      }
      List<RankedUnit<T>> preferred = first(units, RankedUnit.THINNING_ORDER, excessBytes);
      List<RankedUnit<T>> fallback = first(units, RankedUnit.DROP_ORDER, excessBytes);
      boolean risksKept = fallback.stream().anyMatch(RankedUnit::isKept);
      Wait wait =
          continueWait(
              key, risksKept, isDiskFull || preferred.stream().anyMatch(RankedUnit::hasOnlyKept));
      long since = risksKept ? wait.reportedUnixNanos.orElse(now) : wait.sinceUnixNanos;
      long lateNanos = now - since - delayNanos();
      boolean canThin =
          risksKept && !isDiskFull && preferred.stream().anyMatch(RankedUnit::canThinAfterDelay);
      boolean isOverdue = lateNanos >= (canThin ? delayNanos() / THINNING_DIVISOR : 0);
      for (RankedUnit<T> unit : isOverdue || isDiskFull ? fallback : preferred) {
        if (excessBytes <= 0) {
          break;
        }
        if (isOverdue || unit.isDroppedAtOnce() || (isDiskFull && !unit.isKept())) {
          excessBytes -= drop(unit, units, key.reason);
        } else {
          excessBytes -= postpone(unit, key.reason, lateNanos >= 0);
          nextWaits.put(key, wait);
        }
      }
      if (nextWaits.containsKey(key) && wait.reportedUnixNanos.isPresent()) {
        long deadline = LongMath.saturatedAdd(since, delayNanos());
        Stream.concat(fallback.stream(), preferred.stream().filter(RankedUnit::thinsKept))
            .forEach(unit -> risk(unit, key.reason, deadline, false).ifPresent(risks::add));
      }
    }

    /** A risk is reported if thinning cannot avert it, or has not done so in time. */
    private Wait continueWait(LimitKey key, boolean risksKept, boolean isCertain) {
      Wait wait = waits.getOrDefault(key, new Wait(now, Optional.empty()));
      boolean isLate = now - wait.sinceUnixNanos >= delayNanos() / THINNING_DIVISOR;
      return risksKept && (isCertain || isLate)
          ? new Wait(wait.sinceUnixNanos, Optional.of(wait.reportedUnixNanos.orElse(now)))
          : new Wait(wait.sinceUnixNanos, Optional.empty());
    }

    private long delayNanos() {
      long nanos =
          Math.min(
              guard.sizeDelay().toNanos(), isDiskFull ? FULL_DISK_DELAY_NANOS : Long.MAX_VALUE);
      return lifetime.rules().isKnown() ? nanos : Math.max(nanos, LEADER_NANOS);
    }

    /** Requests thinning if it can help, and returns the most bytes that it can free. */
    private long postpone(RankedUnit<T> ranked, DropReason reason, boolean isDelayOver) {
      StoredUnit<T> unit = ranked.unit();
      selected.add(ranked);
      if (ranked.thinsKept()) {
        if (!isDelayOver) {
          return unit.sizeBytes();
        }
        reportLoss(ranked, reason);
      }
      ranked
          .nextThinning()
          .filter(Duration::isPositive)
          .ifPresent(age -> {
            thinnings.add(
                new EarlyThinning(lifetime.signal(), unit.tenant(), unit.position(), age));
            guard.drops().add(lifetime.signal(), unit.tenant(), 0, reason.setting(), now);
          });
      return unit.sizeBytes();
    }

    /** Returns the freed bytes. The store itself trims open units. */
    private long drop(RankedUnit<T> unit, List<RankedUnit<T>> units, DropReason reason) {
      reportLoss(unit, reason);
      if (unit.isOpen() || !selected.add(unit)) {
        return 0;
      }
      dropped.put(unit.unit().id(), reason);
      long freedBytes = unit.unit().sizeBytes();
      for (RankedUnit<T> other : units) {
        if (other.hasPeriodsOf(unit)
            && isDroppedWith.test(other.unit().id(), unit.unit().id())
            && selected.add(other)) {
          dropped.put(other.unit().id(), reason);
          freedBytes += other.unit().sizeBytes();
        }
      }
      return freedBytes;
    }

    private void reportLoss(RankedUnit<T> unit, DropReason reason) {
      risk(unit, reason, now, true).ifPresent(loss -> losses.put(loss.tenant(), loss));
    }

    private Optional<Risk> risk(
        RankedUnit<T> unit, DropReason reason, long unixNanos, boolean isDropped) {
      return unit.isKept() && lifetime.rules().isKnown()
          ? Optional.of(
              new Risk(
                  lifetime.signal(), unit.unit().tenant(), reason.setting(), unixNanos, isDropped))
          : Optional.empty();
    }
  }
}
