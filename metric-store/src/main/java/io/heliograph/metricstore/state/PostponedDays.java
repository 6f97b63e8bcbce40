package io.heliograph.metricstore.state;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.metricstore.compaction.Windows;
import io.heliograph.metricstore.manifest.TenantDay;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs the part of compaction that reads evicted blocks. Confined to the compaction thread.
 *
 * <p>A day that needs such a read is <em>postponed</em>: the rest of compaction skips its sealed
 * blocks, and the manifest records the window in which that began. This class replays the windows
 * since then for the day, each with the blocks and deletions that existed at the time. The
 * resulting blocks are therefore the same, whether it runs immediately or after a week-long object
 * store outage.
 */
final class PostponedDays {

  private static final Logger LOG = LoggerFactory.getLogger(PostponedDays.class);

  /** Limits failures per run, because each may wait for a timeout and delays sealing. */
  private static final int FAILURES_PER_RUN_MAX = 3;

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

  /** Why a day is still postponed; empty if none is. Thread-safe. */
  String failure() {
    return failure;
  }

  /** Resets the failure count for a new compaction run. */
  void beginRun() {
    failures = 0;
  }

  /**
   * Brings the postponed days whose blocks are readable up to date.
   *
   * @param window the last window whose start is to be settled
   * @param deletionsWindow the last window whose deletions are to be applied
   */
  void catchUp(long window, long deletionsWindow) {
    for (Map.Entry<TenantDay, Long> day : catalog.postponed().entrySet()) {
      Optional<Tenant> tenant = catalog.tenant(day.getKey().tenant());
      if (tenant.isEmpty() || blocks(tenant.get(), day.getKey()).isEmpty()) {
        catalog.resume(day.getKey());
      } else if (failures < FAILURES_PER_RUN_MAX) {
        attempt(tenant.get(), day.getKey(), window, deletionsWindow);
      }
    }
    if (!failure.isEmpty() && catalog.postponed().isEmpty()) {
      LOG.info("merges and deletions no longer wait for evicted blocks");
      failure = "";
    }
  }

  private void attempt(Tenant tenant, TenantDay day, long window, long deletionsWindow) {
    while (true) {
      try {
        settle(tenant, day, window);
        applyDeletions(tenant, day, deletionsWindow);
        catalog.resume(day);
        return;
      } catch (CorruptFileException e) {
        if (!catalog.quarantine(tenant, e)) {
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
    // Move the day to the end, so that permanently lost objects do not block other days.
    catalog.postpone(day, firstWindow(day));
  }

  private long firstWindow(TenantDay day) {
    return catalog.postponed().getOrDefault(day, Long.MAX_VALUE);
  }

  private void settle(Tenant tenant, TenantDay day, long last) {
    for (long window = firstWindow(day); window <= last; window++) {
      applyDeletions(tenant, day, window - 1);
      expired.dropOld(tenant, sealedBy(tenant, day, window, last).blocks(), Windows.begin(window));
      DayBlocks sealedBlocks = sealedBy(tenant, day, window, last);
      if (sealedBlocks.isWorthMerging(window)) {
        merges.mergeSealed(tenant, sealedBlocks.blocks(), window - 1);
      }
      catalog.postpone(day, window + 1);
    }
  }

  /**
   * The day's blocks that were sealed by a window. The last window also includes those that a wrong
   * clock has dated later.
   */
  private static DayBlocks sealedBy(Tenant tenant, TenantDay day, long window, long last) {
    return new DayBlocks(
        day,
        blocks(tenant, day).stream()
            .filter(block -> {
              long received = Windows.of(block.entry().frames().timeUnixNanos());
              return received < window || (window == last && received > last);
            })
            .toList());
  }

  private static List<OpenBlock> blocks(Tenant tenant, TenantDay day) {
    return tenant.view().sealed().stream().filter(block -> block.day().equals(day)).toList();
  }

  private void applyDeletions(Tenant tenant, TenantDay day, long window) {
    TenantView view = tenant.view();
    for (OpenBlock block : blocks(tenant, day)) {
      if (new BlockSeries(block, Optional.empty()).isHitBy(view.deletionsOf(block, window))) {
        merges.mergeSealed(tenant, List.of(block), window);
      }
    }
    merges.markClean(tenant, blocks(tenant, day), view.newestDeletion(window));
  }
}
