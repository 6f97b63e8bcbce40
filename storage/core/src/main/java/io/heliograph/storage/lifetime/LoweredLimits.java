package io.heliograph.storage.lifetime;

import com.google.common.collect.Table;
import com.google.common.collect.TreeBasedTable;
import com.google.common.math.LongMath;
import io.heliograph.base.file.HumanUnits;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.storage.LimitsInForce.Entry;
import io.heliograph.storage.Retention;
import io.heliograph.storage.RetentionGuard;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delays a lowered size limit or retention period that would delete most of a store, or most of a
 * tenant's data in it.
 *
 * <p>A typing error in a setting must not erase a store. But a store that outgrows its limit must
 * shrink at once. So the decision is made only at a start, and only for limits that are lower than
 * those enforced before. The previous limit stays in force during the delay: it bounds the store,
 * and an operator who restores it has lost nothing. A full disk ends the delay.
 *
 * <p>Example: a store has 80 GB, its limit was 100 GB, and the delay is 1 h. After a start at 12:00
 * with 50 GB, it drops 30 GB at once. After a start with 100 MB, it reports a problem and keeps the
 * limit of 100 GB until 13:00. A restart at 12:30 with 100 MB does not change that time. A restart
 * with 1 GB moves it to 13:30, and one with 100 GB ends the problem.
 *
 * <p>Confined to one thread, except for {@link #isDelaying}.
 */
public final class LoweredLimits {
  private static final Logger LOG = LoggerFactory.getLogger(LoweredLimits.class);
  private static final String MORE = ", and also data of other tenants";
  private static final long REPLAY_NANOS = Duration.ofMinutes(1).toNanos();

  private final RetentionGuard guard;
  private final String signal;
  private final String store;
  private final Retention configured;
  private final Retention previous;
  private final long sinceUnixNanos;
  private final long deadlineUnixNanos;
  private final long replayEndUnixNanos;

  /** The time of the deletion by the wall clock, which differs after downtime. */
  private final Instant announced;

  /** By setting and tenant. */
  private final Table<String, String, String> problems = TreeBasedTable.create();

  private volatile Retention enforced;

  /**
   * Compares the configured limits with the previous ones. If those are unknown, as after a
   * restore, the store counts as unlimited in size before.
   *
   * @param store the signal, or another name for limits that span several stores
   * @param units all data of the store, before anything is dropped
   */
  public LoweredLimits(
      RetentionGuard guard,
      String signal,
      String store,
      Retention configured,
      List<? extends StoredUnit<?>> units) {
    this.guard = guard;
    this.signal = signal;
    this.store = store;
    this.configured = configured;
    long now = guard.trustedUnixNanos();
    Retention unlimited = new Retention(configured.age(), 0, configured.tenantAges(), Map.of());
    Optional<Entry> recorded = guard.limits().of(store);
    Entry before = recorded.orElse(new Entry(unlimited, unlimited, now));
    previous = before.enforced();
    sinceUnixNanos =
        before.configured().equals(configured) ? Math.min(before.sinceUnixNanos(), now) : now;
    deadlineUnixNanos = LongMath.saturatedAdd(sinceUnixNanos, guard.loweringDelay().toNanos());
    announced = guard.wallTimeAt(deadlineUnixNanos).truncatedTo(ChronoUnit.SECONDS);
    replayEndUnixNanos = recorded.isPresent() ? LongMath.saturatedAdd(now, REPLAY_NANOS) : now;
    enforced = configured;
    decide(units);
  }

  /**
   * Repeats the decision shortly after the start. After a crash, most data of a young store can be
   * in the ingest log, and reach the store only later.
   *
   * @param units the data that was received before the start
   */
  public void reconsider(Supplier<List<? extends StoredUnit<?>>> units) {
    if (guard.trustedUnixNanos() < replayEndUnixNanos
        && !previous.equals(configured)
        && !isOver()) {
      decide(units.get());
    }
  }

  private void decide(List<? extends StoredUnit<?>> units) {
    enforced = isOver() ? configured : delay(previous, units);
    guard.limits().put(store, new Entry(configured, enforced, isDelaying() ? sinceUnixNanos : 0));
    guard.reportLowered(store, summary(), isDelaying() ? deadlineUnixNanos : Long.MIN_VALUE);
  }

  /** The limits to enforce now. */
  public Retention enforced() {
    if (isDelaying() && isOver()) {
      enforced = configured;
      guard.limits().put(store, new Entry(configured, configured, 0));
      guard.reportLowered(store, "", Long.MIN_VALUE);
      LOG.warn(
          "enforcing the lowered {}, because {}",
          String.join(" and ", problems.rowKeySet()),
          guard.disk().isFull() ? "the disk is full" : "retention-delay has passed");
    }
    return enforced;
  }

  /** Whether a previous limit is still in force. */
  public boolean isDelaying() {
    return !enforced.equals(configured);
  }

  /** Whether a tenant's previous size limit is in force. A cutoff for all shards must then wait. */
  public boolean delaysSizeOf(String tenant) {
    return enforced.sizeBytesOf(tenant) != configured.sizeBytesOf(tenant);
  }

  /** One sentence for each setting, however many tenants it affects. */
  private String summary() {
    return problems.rowMap().values().stream()
        .map(byTenant -> byTenant.values().iterator().next() + (byTenant.size() > 1 ? MORE : ""))
        .collect(Collectors.joining("; "));
  }

  private boolean isOver() {
    return guard.trustedUnixNanos() >= deadlineUnixNanos || guard.disk().isFull();
  }

  /** The enforced limits, with the previous value of each further one that has to wait. */
  private Retention delay(Retention before, List<? extends StoredUnit<?>> units) {
    Map<String, Duration> ages = new HashMap<>(enforced.tenantAges());
    Map<String, Long> sizes = new HashMap<>(enforced.tenantSizesBytes());
    units.stream()
        .collect(Collectors.groupingBy(StoredUnit::tenant, TreeMap::new, Collectors.toList()))
        .forEach((tenant, own) -> {
          if (delaysSize(tenant, before.sizeBytesOf(tenant), configured.sizeBytesOf(tenant), own)) {
            sizes.put(tenant, before.sizeBytesOf(tenant));
          }
          if (delaysAge(tenant, before.ageOf(tenant), own)) {
            ages.put(tenant, before.ageOf(tenant));
          }
        });
    boolean isDelayed = delaysSize("", before.sizeBytesOfAll(), configured.sizeBytesOfAll(), units);
    return new Retention(
        configured.age(), (isDelayed ? before : enforced).sizeBytes(), ages, sizes);
  }

  /** Whole units go, oldest first, so a limit can delete much more than the excess. */
  private boolean delaysSize(
      String tenant, long beforeBytes, long limitBytes, List<? extends StoredUnit<?>> units) {
    long sizeBytes = sizeBytes(units);
    long keptBytes = sizeBytes;
    for (StoredUnit<?> unit :
        units.stream().sorted(Comparator.comparingLong(StoredUnit::newestUnixNanos)).toList()) {
      if (keptBytes > limitBytes && unit.state() != StoredUnit.State.OPEN) {
        keptBytes -= unit.sizeBytes();
      }
    }
    long deletedBytes = sizeBytes - Math.min(keptBytes, limitBytes);
    String setting = (tenant.isEmpty() ? DropReason.SIZE : DropReason.TENANT_SIZE).setting();
    return limitBytes < beforeBytes
        && reportIfMost(tenant, setting, HumanUnits.size(limitBytes), deletedBytes, sizeBytes);
  }

  private boolean delaysAge(String tenant, Duration before, List<? extends StoredUnit<?>> units) {
    Duration age = configured.ageOf(tenant);
    if (age.isZero() || age.compareTo(before) >= 0) {
      return false;
    }
    long oldestKept = UnixNanos.of(announced) - age.toNanos();
    long deletedBytes =
        sizeBytes(units.stream().filter(unit -> unit.newestUnixNanos() < oldestKept).toList());
    String setting = configured.tenantAges().containsKey(tenant) ? "tenant-retention" : "retention";
    boolean isDays = age.toDays() > 1 && age.equals(Duration.ofDays(age.toDays()));
    String value = isDays ? age.toDays() + " days" : HumanUnits.duration(age);
    return reportIfMost(tenant, setting, value, deletedBytes, sizeBytes(units));
  }

  /** Only the log names the tenant, because all tenants see the status. */
  private boolean reportIfMost(
      String tenant, String setting, String value, long deletedBytes, long sizeBytes) {
    if (deletedBytes <= sizeBytes / 2) {
      return false;
    }
    String name = signal + "." + setting;
    String problem =
        "the lowered %s of %s will delete up to %s of %s %s of %s at %s"
            .formatted(
                name,
                value,
                HumanUnits.size(deletedBytes),
                tenant.isEmpty() ? "the" : "a tenant's",
                HumanUnits.size(sizeBytes),
                store,
                announced);
    if (problems.put(name, tenant, problem) == null) {
      (tenant.isEmpty() ? LOG.atWarn() : LOG.atWarn().addKeyValue("tenant", tenant)).log(problem);
    }
    return true;
  }

  private static long sizeBytes(Collection<? extends StoredUnit<?>> units) {
    return units.stream().mapToLong(StoredUnit::sizeBytes).sum();
  }
}
