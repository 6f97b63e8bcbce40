package io.heliograph.metricstore.state;

import io.heliograph.ingestlog.Signal;
import io.heliograph.metricstore.block.UnlistedBlocks;
import io.heliograph.metricstore.compaction.Windows;
import io.heliograph.metricstore.deletion.SeriesRules;
import io.heliograph.metricstore.manifest.BlockEntry;
import io.heliograph.metricstore.manifest.RetentionState;
import io.heliograph.metricstore.manifest.TenantDay;
import io.heliograph.metricstore.manifest.TenantRetention;
import io.heliograph.storage.Retention;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.storage.lifetime.DropReason;
import io.heliograph.storage.lifetime.Lifetime;
import io.heliograph.storage.lifetime.LoweredLimits;
import io.heliograph.storage.lifetime.SizeLimits;
import io.heliograph.storage.lifetime.StoredUnit;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Drops the sealed blocks whose {@link Lifetime} has ended. Confined to the compaction thread. */
final class ExpiredBlocks {

  private static final Logger LOG = LoggerFactory.getLogger(ExpiredBlocks.class);
  private static final String SIGNAL = Signal.METRICS.label();

  private final BlockCatalog catalog;
  private final Retention retention;
  private final RetentionGuard guard;
  private final SizeLimits<OpenBlock> sizeLimits;
  private final LoweredLimits lowered;

  /** By tenant, the point time up to which the next run drops blocks. */
  private final Map<String, Long> cutoffs = new ConcurrentHashMap<>();

  ExpiredBlocks(BlockCatalog catalog, Retention retention, RetentionGuard guard) {
    this.guard = guard;
    this.catalog = catalog;
    this.retention = retention;
    this.sizeLimits = new SizeLimits<>(guard, (_, _) -> false);
    List<StoredUnit<OpenBlock>> units = new ArrayList<>();
    for (Tenant tenant : catalog.tenants()) {
      tenant.view().blocks().forEach(block -> units.add(unit(tenant, block)));
    }
    this.lowered = new LoweredLimits(guard, SIGNAL, SIGNAL, retention, units);
  }

  /**
   * Drops blocks whose points have all expired at a given time. The blocks of a postponed day are
   * kept until all of them have expired, because they may have to be merged with newer ones.
   */
  void dropOld(Tenant tenant, long logUnixNanos) {
    Map<TenantDay, Long> postponed = catalog.postponed();
    Predicate<BlockEntry> isOld = isOld(logUnixNanos);
    List<OpenBlock> candidates =
        DayBlocks.of(tenant.view().sealed()).stream()
            .filter(day ->
                !postponed.containsKey(day.day())
                    || day.blocks().stream().map(OpenBlock::entry).allMatch(isOld))
            .flatMap(day -> day.blocks().stream())
            .toList();
    dropOld(tenant, candidates, logUnixNanos);
  }

  private Lifetime lifetime() {
    RetentionState state = catalog.log().retention();
    return new Lifetime(
        SIGNAL, lowered.enforced(), guard.rules(), tenant -> state.of(tenant).extension());
  }

  private Predicate<BlockEntry> isOld(long logUnixNanos) {
    Lifetime lifetime = lifetime();
    long now = guard.limit(logUnixNanos);
    return block -> lifetime.isExpired(block.tenant(), block.greatestTimeUnixNanos(), now);
  }

  /** Drops the candidates and quarantined blocks whose points have all expired at a given time. */
  void dropOld(Tenant tenant, List<OpenBlock> candidates, long logUnixNanos) {
    Predicate<BlockEntry> isOld = isOld(logUnixNanos);
    Lifetime lifetime = lifetime();
    catalog
        .inventory()
        .dropExpired(lost ->
            lost.tenant().equals(tenant.name())
                && lifetime.isExpired(
                    lost.tenant(), lost.agedFromUnixNanos(), guard.limit(logUnixNanos)));
    List<OpenBlock> old = candidates.stream().filter(block -> isOld.test(block.entry())).toList();
    List<BlockEntry> corrupt = tenant.view().corrupt().stream().filter(isOld).toList();
    if (!old.isEmpty() || !corrupt.isEmpty()) {
      catalog.commit(tenant, view -> view.withReplaced(old, List.of()).withoutCorrupt(corrupt));
      old.forEach(block -> catalog.removed(block.entry()));
      old.forEach(OpenBlock::discard);
      old.forEach(block -> logDrop(block.entry(), DropReason.AGE));
      corrupt.forEach(entry -> logDrop(entry, DropReason.AGE));
      corrupt.forEach(entry -> delete(tenant.directory().resolve(entry.fileName())));
    }
  }

  private static void logDrop(BlockEntry block, DropReason reason) {
    LOG.atInfo()
        .addKeyValue("store", "metrics")
        .addKeyValue("tenant", block.tenant())
        .addKeyValue("limit", reason.setting())
        .addKeyValue("block", block.fileName())
        .addKeyValue("newest_point", Instant.EPOCH.plusNanos(block.greatestTimeUnixNanos()))
        .addKeyValue("bytes", block.sizeBytes())
        .log("retention dropped data");
  }

  private static void delete(Path path) {
    try {
      UnlistedBlocks.delete(path);
    } catch (IOException e) {
      // The manifest no longer lists the file, so the next start deletes it.
      LOG.warn("cannot delete {}; it will be deleted at the next startup", path, e);
    }
  }

  /** See {@link Compactor#cutOff}. Thread-safe. */
  void cutOff(String tenant, long unixNanos) {
    cutoffs.merge(tenant, unixNanos, Math::max);
  }

  /**
   * Drops blocks until each tenant, and then the whole store, is within its size limit. The same
   * commit marks the start of a window as settled. The window's own blocks count only if the disk
   * or the volume's limit is full, because replicas seal them at different times.
   */
  void dropOverBudget(long window) {
    Predicate<OpenBlock> counts =
        guard.areWritesRejected() || exceedsVolume()
            ? _ -> true
            : block -> Windows.of(block.entry().frames().timeUnixNanos()) != window;
    Map<String, Long> due = new HashMap<>();
    List<StoredUnit<OpenBlock>> units = new ArrayList<>();
    for (Tenant tenant : catalog.tenants()) {
      Long sent = cutoffs.remove(tenant.name());
      long cutoff = sent == null || lowered.delaysSizeOf(tenant.name()) ? Long.MIN_VALUE : sent;
      due.put(tenant.name(), cutoff);
      tenant.view().sealed().stream()
          .filter(counts.or(block -> block.entry().greatestTimeUnixNanos() <= cutoff))
          .forEach(block -> units.add(unit(tenant, block)));
      if (exceedsVolume()) {
        tenant.view().generations().stream()
            .flatMap(view -> view.increments().stream())
            .forEach(block -> units.add(openUnit(block)));
      }
    }
    units.sort(
        Comparator.comparing(StoredUnit<OpenBlock>::tenant)
            .thenComparingLong(unit -> unit.id().entry().frames().from()));
    Map<OpenBlock, DropReason> dropped = sizeLimits.select(lifetime(), units, due);
    Map<Tenant, UnaryOperator<TenantView>> edits = new HashMap<>();
    for (Tenant tenant : catalog.tenants()) {
      List<OpenBlock> ofTenant =
          tenant.view().sealed().stream().filter(dropped::containsKey).toList();
      if (!ofTenant.isEmpty()) {
        edits.put(tenant, view -> view.withReplaced(ofTenant, List.of()));
      }
    }
    dropped.forEach(this::mark);
    guard.drops().save();
    catalog.settle(window, edits);
    dropped.forEach(this::discard);
  }

  private static StoredUnit<OpenBlock> openUnit(OpenBlock increment) {
    BlockEntry entry = increment.entry();
    return new StoredUnit<>(
        increment, entry.tenant(), 0, Long.MAX_VALUE, entry.sizeBytes(), 0, StoredUnit.State.OPEN);
  }

  /**
   * Drops an ended generation for whose sealing there is no space, if its tenant still exceeds its
   * share of the volume.
   */
  void dropUnsealed(Tenant tenant, GenerationView ended) {
    long sizeBytes =
        tenant
            .view()
            .blocks()
            .filter(block -> !block.isEvicted())
            .mapToLong(block -> block.entry().sizeBytes())
            .sum();
    if (sizeBytes > guard.volume().tenantBytes(SIGNAL) && !sizeLimits.isWaiting(tenant.name())) {
      ended.increments().forEach(block -> mark(block, DropReason.VOLUME));
      guard.drops().save();
      catalog.commit(tenant, view -> view.withSealed(ended.generation(), List.of()));
      ended.increments().forEach(block -> discard(block, DropReason.VOLUME));
    }
  }

  private void discard(OpenBlock block, DropReason reason) {
    catalog.removed(block.entry());
    block.discard();
    logDrop(block.entry(), reason);
  }

  /** A point with a time in the future must not mark the present. */
  private void mark(OpenBlock block, DropReason reason) {
    long horizon = guard.limit(block.entry().greatestTimeUnixNanos());
    guard
        .drops()
        .add(SIGNAL, block.entry().tenant(), horizon, reason.setting(), guard.trustedUnixNanos());
  }

  /** Whether the store exceeds its share of the volume. Thread-safe. */
  boolean exceedsVolume() {
    return guard.volume().isExceededBy(SIGNAL);
  }

  /** Whether a size limit is exceeded if the increments of open generations count too. */
  boolean isOverBudgetWithIncrements() {
    long totalBytes = 0;
    for (Tenant tenant : catalog.tenants()) {
      long bytes = tenant.view().blocks().mapToLong(block -> block.entry().sizeBytes()).sum();
      if (bytes > retention.sizeBytesOf(tenant.name())) {
        return true;
      }
      totalBytes += bytes;
    }
    return totalBytes > retention.sizeBytesOfAll();
  }

  /** Whether a limit waits before it drops blocks. Thread-safe. */
  boolean isWaiting() {
    return sizeLimits.isWaiting() || lowered.isDelaying();
  }

  private StoredUnit<OpenBlock> unit(Tenant tenant, OpenBlock block) {
    BlockEntry entry = block.entry();
    long start = Windows.dayOf(entry.leastTimeUnixNanos());
    TenantRetention.Day day = catalog.log().retention().of(tenant.name()).days().get(start);
    boolean isThinning = day != null && !tenant.view().deletionsOf(block).isEmpty();
    return new StoredUnit<>(
        block,
        tenant.name(),
        start,
        entry.greatestTimeUnixNanos(),
        entry.sizeBytes(),
        thinnedAgeNanos(tenant, start, day),
        isThinning ? StoredUnit.State.THINNING : StoredUnit.State.SEALED,
        block.isEvicted());
  }

  /**
   * A decision records no age, only whether the tenant's retention had ended. It would miss the
   * later points of the current day.
   */
  private long thinnedAgeNanos(
      Tenant tenant, long dayUnixNanos, TenantRetention.@Nullable Day day) {
    if (dayUnixNanos >= Windows.dayOf(catalog.log().unixNanos())
        || (day != null && day.applied().stream().anyMatch(SeriesRules::removesUnmatched))) {
      return Long.MAX_VALUE;
    }
    return day == null ? 0 : retention.ageOf(tenant.name()).toNanos() - 1;
  }
}
