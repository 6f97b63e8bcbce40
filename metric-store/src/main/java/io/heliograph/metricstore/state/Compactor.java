package io.heliograph.metricstore.state;

import io.heliograph.metricstore.compaction.Windows;
import io.heliograph.storage.Retention;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.storage.file.CorruptFileException;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;

/**
 * Merges blocks, carries deletions out and drops blocks past retention. Confined to the compaction
 * thread.
 */
public final class Compactor {

  /*
   * Which sealed blocks there are follows from the log alone, whenever this runs. So it takes one
   * window of the log's time after the other, including missed ones. At the begin of each,
   * deletions of the windows before are carried out, generations that ended with the window before
   * are sealed, expired blocks are dropped, days are merged, and last excess blocks are dropped.
   * Only then the next window counts, with its deletions. Merges of increments don't matter here:
   * no increment outlives its generation.
   *
   * Nothing here reads an evicted block. A day that needs one is left to PostponedDays, which
   * follows each window.
   */

  /** So many neighbouring increments of a rank become one of the next. */
  private static final int INCREMENT_FAN_IN = 8;

  private final BlockCatalog catalog;
  private final RetentionGuard guard;
  private final BlockMerges merges;
  private final ExpiredBlocks expired;
  private final PostponedDays postponed;
  private final Queue<CorruptFileException> damages = new ConcurrentLinkedQueue<>();

  public Compactor(BlockCatalog catalog, Retention retention, RetentionGuard guard) {
    this.catalog = catalog;
    this.guard = guard;
    merges = new BlockMerges(catalog);
    expired = new ExpiredBlocks(catalog, retention, guard);
    postponed = new PostponedDays(catalog, merges, expired);
  }

  /** Merges made so far. Any thread. */
  public long merges() {
    return merges.count();
  }

  /** Why something waits for an evicted block; empty if nothing does. Any thread. */
  public String failure() {
    return postponed.failure();
  }

  /** Whether a run has something to do even if no frame has come. Any thread. */
  public boolean isBehind() {
    return !catalog.postponed().isEmpty()
        || catalog.tenants().stream().anyMatch(tenant -> !tenant.view().deletions().isEmpty());
  }

  /** Lets the next run set a block aside that was found damaged. From any thread. */
  public void setAside(CorruptFileException damage) {
    damages.add(damage);
  }

  /** Does all that there is to do at the log's time up to which everything is in blocks. */
  public void run() {
    catalog.mergeLock().lock();
    try {
      if (guard.areWritesRejected()) {
        freeSpace();
      }
      if (!guard.disk().isExhausted()) {
        setDamagedAside();
        compact();
      }
    } finally {
      catalog.mergeLock().unlock();
    }
  }

  /**
   * Whether the disk is full and a size limit is exceeded, open generations included. Any thread.
   */
  public boolean isShortOfSpace() {
    return guard.disk().isFull() && expired.isOverBudgetWithIncrements();
  }

  /** Runs retention before any merge, which needs space, and without waiting for a frame. */
  private void freeSpace() {
    long logUnixNanos = catalog.log().unixNanos();
    long now = guard.retentionTime(logUnixNanos);
    catalog.tenants().forEach(tenant -> expired.dropOld(tenant, now));
    expired.dropOverBudget(catalog.settledWindow());
    if (isShortOfSpace()) {
      long window = Windows.of(logUnixNanos);
      for (Tenant tenant : catalog.tenants()) {
        repeat(tenant, each -> seal(each, window + 1, window));
      }
      expired.dropOverBudget(catalog.settledWindow());
    }
  }

  private void setDamagedAside() {
    for (CorruptFileException damage = damages.peek(); damage != null; damage = damages.peek()) {
      for (Tenant tenant : catalog.tenants()) {
        catalog.setAside(tenant, damage);
      }
      damages.remove();
    }
  }

  private void compact() {
    postponed.beginRun();
    long now = catalog.log().unixNanos();
    long newest = Windows.of(now);
    for (long window = nextWindow(newest); window <= newest; window++) {
      settle(window, newest);
    }
    for (Tenant tenant : catalog.tenants()) {
      repeat(tenant, each -> carryOutDeletions(each, newest) || mergeIncrements(each, newest));
      expired.dropOld(tenant, now);
    }
    postponed.catchUp(newest, newest);
    expired.dropOverBudget(newest);
  }

  /**
   * The first window that is not settled; in a store that never had any, the first window of its
   * points.
   */
  private long nextWindow(long window) {
    long settled = catalog.settledWindow();
    return settled > 0
        ? settled + 1
        : catalog.tenants().stream()
            .flatMap(tenant -> tenant.view().generations().stream())
            .mapToLong(GenerationView::window)
            .filter(first -> first > 0)
            .reduce(window, Math::min);
  }

  /**
   * @param newest the window of the log's time now
   */
  private void settle(long window, long newest) {
    long begin = Windows.begin(window);
    for (Tenant tenant : catalog.tenants()) {
      repeat(tenant, each -> carryOutDeletions(each, window - 1) || seal(each, window, newest));
      expired.dropOld(tenant, begin);
      repeat(tenant, each -> mergeDay(each, window));
    }
    postponed.catchUp(window, window - 1);
    expired.dropOverBudget(window);
  }

  /** Takes steps until there is none to take; blocks found damaged are set aside. */
  private void repeat(Tenant tenant, Predicate<Tenant> step) {
    boolean isDone = false;
    while (!isDone) {
      try {
        isDone = !step.test(tenant);
      } catch (CorruptFileException e) {
        catalog.setAside(tenant, e);
      }
    }
  }

  /**
   * Seals a generation whose frames came before a window, or by a clock that was wrong; false if
   * there is none.
   */
  private boolean seal(Tenant tenant, long window, long newest) {
    Optional<GenerationView> ended =
        tenant.view().generations().stream()
            .filter(view -> view.isEnded() && view.frozen().isEmpty())
            .filter(view -> view.window() < window || view.window() > newest)
            .findFirst();
    ended.ifPresent(
        view -> merges.seal(tenant, view, Windows.at(Windows.begin(window)), window - 1));
    return ended.isPresent();
  }

  /** Merges increments of a generation; false if there are none to merge. */
  private boolean mergeIncrements(Tenant tenant, long window) {
    for (GenerationView view : tenant.view().generations()) {
      boolean hasGap =
          tenant.view().damaged().stream()
              .anyMatch(entry -> entry.generation() == view.generation().number());
      Optional<List<HeldBlock>> run = hasGap ? Optional.empty() : runOfOneRank(view.increments());
      if (run.isPresent()) {
        merges.mergeIncrements(tenant, view, run.get(), window);
        return true;
      }
    }
    return false;
  }

  private static Optional<List<HeldBlock>> runOfOneRank(List<HeldBlock> increments) {
    for (int from = 0; from + INCREMENT_FAN_IN <= increments.size(); from++) {
      List<HeldBlock> run = increments.subList(from, from + INCREMENT_FAN_IN);
      int rank = run.getFirst().entry().rank();
      if (run.stream().allMatch(block -> block.entry().rank() == rank)) {
        return Optional.of(List.copyOf(run));
      }
    }
    return Optional.empty();
  }

  /**
   * Writes a block anew that has points which were deleted by the end of a window, or forgets the
   * deletions if there is none; false if nothing is left to do about them.
   */
  private boolean carryOutDeletions(Tenant tenant, long window) {
    TenantView view = tenant.view();
    long newest = view.newestDeletion(window);
    if (newest == 0) {
      return false;
    }
    for (HeldBlock block : view.sealed()) {
      if (block.isEvicted() && !isPostponed(block) && !view.deletionsOf(block, window).isEmpty()) {
        catalog.postpone(block.day(), window + 1);
      }
    }
    List<BlockSeries> due =
        view.series().stream()
            .filter(each -> each.generation().isPresent() || !isPostponed(each.block()))
            .toList();
    for (BlockSeries each : due) {
      if (each.isHitBy(view.deletionsOf(each.block(), window))) {
        List<HeldBlock> block = List.of(each.block());
        if (each.generation().isPresent()) {
          merges.mergeIncrements(tenant, view.of(each.generation().get()), block, window);
        } else {
          merges.mergeSealed(tenant, block, window);
        }
        return true;
      }
    }
    return merges.markClean(tenant, due.stream().map(BlockSeries::block).toList(), newest);
  }

  private boolean isPostponed(HeldBlock sealed) {
    return catalog.postponed().containsKey(sealed.day());
  }

  /** Merges the blocks of a day at the begin of a window; false if there is none to merge. */
  private boolean mergeDay(Tenant tenant, long window) {
    for (DayBlocks day : DayBlocks.of(tenant.view().sealed())) {
      if (day.isWorthMerging(window)
          && !catalog.postponed().containsKey(day.day())
          && !tenant.oversizedDays().isKnown(day, catalog.seriesOfHeap())) {
        if (day.hasEvicted()) {
          catalog.postpone(day.day(), window);
        } else {
          merges.mergeDay(tenant, day, window - 1);
        }
        return true;
      }
    }
    return false;
  }
}
