package io.heliograph.metricstore.state;

import io.heliograph.metricstore.compaction.Windows;
import io.heliograph.metricstore.manifest.TenantDay;
import io.heliograph.storage.file.CorruptFileException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does the part of compaction that reads evicted blocks. Confined to the compaction thread.
 *
 * <p>A day that needs such a read is <em>postponed</em>: the rest of compaction leaves its sealed
 * blocks alone, and the manifest keeps the window at which that began. Here the day goes through
 * the windows since, each with the blocks and deletions that there were then. So it comes to the
 * same blocks, whether that is at once or after the object store was away for a week.
 */
final class PostponedDays {

  private static final Logger LOG = LoggerFactory.getLogger(PostponedDays.class);

  /** Each may have waited for a timeout, and sealing waits behind them. */
  private static final int FAILURES_OF_A_RUN_MAX = 3;

  private final BlockCatalog catalog;
  private final BlockMerges merges;
  private final ExpiredBlocks expired;
  private int failures;
  private volatile String failure = "";

  PostponedDays(BlockCatalog catalog, BlockMerges merges, ExpiredBlocks expired) {
    this.catalog = catalog;
    this.merges = merges;
    this.expired = expired;
  }

  /** Why a day is still postponed; empty if none is. Any thread. */
  String failure() {
    return failure;
  }

  /** Another run of compaction begins. */
  void beginRun() {
    failures = 0;
  }

  /**
   * Brings the days that can be read to where the others are.
   *
   * @param window the last one whose begin is to be settled
   * @param deletionsWindow the last one whose deletions are to be carried out
   */
  void catchUp(long window, long deletionsWindow) {
    for (Map.Entry<TenantDay, Long> day : catalog.postponed().entrySet()) {
      Optional<Tenant> tenant = catalog.tenant(day.getKey().tenant());
      if (tenant.isEmpty() || blocks(tenant.get(), day.getKey()).isEmpty()) {
        catalog.resume(day.getKey());
      } else if (failures < FAILURES_OF_A_RUN_MAX) {
        attempt(tenant.get(), day.getKey(), window, deletionsWindow);
      }
    }
    if (!failure.isEmpty() && catalog.postponed().isEmpty()) {
      LOG.info("evicted blocks are no longer waited for");
      failure = "";
    }
  }

  private void attempt(Tenant tenant, TenantDay day, long window, long deletionsWindow) {
    while (true) {
      try {
        settle(tenant, day, window);
        carryOutDeletions(tenant, day, deletionsWindow);
        catalog.resume(day);
        return;
      } catch (CorruptFileException e) {
        if (!catalog.setAside(tenant, e)) {
          failed(day, e);
          return;
        }
      }
    }
  }

  private void failed(TenantDay day, CorruptFileException e) {
    if (failure.isEmpty()) {
      LOG.warn("merges and deletions wait for an evicted block: {}", e.path(), e);
    }
    failure = "merges and deletions wait for an evicted block: " + e.getMessage();
    failures++;
    // It goes behind the others, so that objects that are gone for good hold up none.
    catalog.postpone(day, firstWindow(day));
  }

  private long firstWindow(TenantDay day) {
    return catalog.postponed().getOrDefault(day, Long.MAX_VALUE);
  }

  private void settle(Tenant tenant, TenantDay day, long last) {
    for (long window = firstWindow(day); window <= last; window++) {
      carryOutDeletions(tenant, day, window - 1);
      expired.dropOld(tenant, sealedBy(tenant, day, window, last).blocks(), Windows.begin(window));
      DayBlocks then = sealedBy(tenant, day, window, last);
      if (then.isWorthMerging(window)) {
        merges.mergeDay(tenant, then, window - 1);
      }
      catalog.postpone(day, window + 1);
    }
  }

  /**
   * At the last window these are all, including blocks whose frames came by a clock that was wrong.
   */
  private static DayBlocks sealedBy(Tenant tenant, TenantDay day, long window, long last) {
    return new DayBlocks(
        day,
        blocks(tenant, day).stream()
            .filter(block ->
                window == last || Windows.of(block.entry().frames().timeUnixNanos()) < window)
            .toList());
  }

  private static List<HeldBlock> blocks(Tenant tenant, TenantDay day) {
    return tenant.view().sealed().stream().filter(block -> block.day().equals(day)).toList();
  }

  private void carryOutDeletions(Tenant tenant, TenantDay day, long window) {
    TenantView view = tenant.view();
    for (HeldBlock block : blocks(tenant, day)) {
      if (new BlockSeries(block, Optional.empty()).isHitBy(view.deletionsOf(block, window))) {
        merges.mergeSealed(tenant, List.of(block), window);
      }
    }
    merges.markClean(tenant, blocks(tenant, day), view.newestDeletion(window));
  }
}
