package io.heliograph.metricstore.state;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.metricstore.compaction.Windows;
import io.heliograph.metricstore.manifest.FrameRange;
import io.heliograph.storage.Retention;
import io.heliograph.storage.RetentionGuard;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Merges blocks, applies deletions and drops blocks past retention. Confined to the compaction
 * thread.
 */
public final class Compactor {

  /*
   * The set of sealed blocks depends only on the log, not on when compaction runs. Compaction
   * therefore processes each window of the log's time in order, including missed ones. At the start
   * of each window, it applies the deletions of earlier windows, seals the generations that ended
   * with the previous window, drops expired blocks, merges days, and finally drops blocks over the
   * size limits. Only then does it consider the next window and its deletions. Merges of increments
   * do not affect the result, because no increment outlives its generation. A generation that ends
   * within its window is sealed at once, into the blocks that the next window would make of it.
   *
   * This class never reads an evicted block. A day that needs one is left to PostponedDays, which
   * runs after each window.
   */

  /** The number of adjacent increments of one rank that merge into one of the next rank. */
  private static final int INCREMENT_FAN_IN = 8;

  private final BlockCatalog catalog;
  private final RetentionGuard guard;
  private final BlockMerges merges;
  private final ExpiredBlocks expired;
  private final PostponedDays postponed;
  private final Queue<CorruptFileException> corruptions = new ConcurrentLinkedQueue<>();

  public Compactor(BlockCatalog catalog, Retention retention, RetentionGuard guard) {
    this.catalog = catalog;
    this.guard = guard;
    merges = new BlockMerges(catalog, this::mergeOpenIncrements);
    expired = new ExpiredBlocks(catalog, retention, guard);
    postponed = new PostponedDays(catalog, merges, expired);
  }

  /** The number of completed merges. Thread-safe. */
  public long merges() {
    return merges.count();
  }

  /** Why compaction is waiting for an evicted block; empty if it is not. Thread-safe. */
  public String failure() {
    return postponed.failure();
  }

  /** Whether a run has work to do even without new frames. Thread-safe. */
  public boolean isBehind() {
    return !catalog.postponed().isEmpty()
        || expired.isWaiting()
        || catalog.tenants().stream().anyMatch(tenant -> !tenant.view().deletions().isEmpty());
  }

  /** Queues a corrupt block for the next run to quarantine. Thread-safe. */
  public void quarantine(CorruptFileException corruption) {
    corruptions.add(corruption);
  }

  /** Makes the next run drop a tenant's sealed blocks that end by this time. Thread-safe. */
  public void cutOff(String tenant, long unixNanos) {
    expired.cutOff(tenant, unixNanos);
  }

  /** Performs all work that is due at the log's time of the last checkpoint. */
  public void run() {
    catalog.mergeLock().lock();
    try {
      if (guard.areWritesRejected() || expired.exceedsVolume()) {
        freeSpace();
      }
      if (!guard.disk().isExhausted()) {
        quarantineCorruptBlocks();
        compact();
      }
    } finally {
      catalog.mergeLock().unlock();
    }
  }

  /** Whether the store or its open generations are too large for the volume. Thread-safe. */
  public boolean exceedsVolume() {
    return expired.exceedsVolume() || hasLargeGenerations();
  }

  /**
   * Whether the open generations must end so that their points can be dropped: they are too large
   * for the volume, or the disk is full and they exceed a size limit. Thread-safe.
   */
  public boolean isShortOfSpace() {
    return hasLargeGenerations() || (guard.disk().isFull() && expired.isOverBudgetWithIncrements());
  }

  private boolean hasLargeGenerations() {
    return sizeBytes(
            catalog.tenants().stream()
                .flatMap(tenant -> tenant.view().generations().stream())
                .filter(view -> !view.isEnded())
                .flatMap(view -> view.increments().stream()))
        > guard.volume().openBytes();
  }

  private static long sizeBytes(Stream<OpenBlock> blocks) {
    return blocks.mapToLong(block -> block.entry().sizeBytes()).sum();
  }

  /** Runs retention before any merge, which needs space, and without waiting for a frame. */
  private void freeSpace() {
    long logUnixNanos = catalog.log().unixNanos();
    long now = guard.retentionTime(logUnixNanos);
    catalog.tenants().forEach(tenant -> expired.dropOld(tenant, now));
    expired.dropOverBudget(catalog.settledWindow());
    for (Tenant tenant : catalog.tenants()) {
      sealable(tenant)
          .filter(view -> sizeBytes(view.increments().stream()) > guard.disk().freeBytes())
          .forEach(view -> expired.dropUnsealed(tenant, view));
    }
    if (isShortOfSpace()) {
      long window = Windows.of(logUnixNanos);
      for (Tenant tenant : catalog.tenants()) {
        repeat(tenant, each -> seal(each, window + 1, window));
      }
      expired.dropOverBudget(catalog.settledWindow());
    }
  }

  private void quarantineCorruptBlocks() {
    for (CorruptFileException corruption = corruptions.peek();
        corruption != null;
        corruption = corruptions.peek()) {
      for (Tenant tenant : catalog.tenants()) {
        catalog.quarantine(tenant, corruption);
      }
      corruptions.remove();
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
      repeat(
          tenant,
          each ->
              applyDeletions(each, newest)
                  || seal(each, newest + 1, newest)
                  || mergeIncrements(each, newest, _ -> true));
      expired.dropOld(tenant, now);
    }
    postponed.catchUp(newest, newest);
    expired.dropOverBudget(newest);
  }

  /** The first unsettled window. If none was ever settled, the first window with points. */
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
   * @param newest the current window of the log's time
   */
  private void settle(long window, long newest) {
    long begin = Windows.begin(window);
    for (Tenant tenant : catalog.tenants()) {
      repeat(tenant, each -> applyDeletions(each, window - 1) || seal(each, window, newest));
      expired.dropOld(tenant, begin);
      repeat(tenant, each -> mergeDay(each, window));
    }
    postponed.catchUp(window, window - 1);
    expired.dropOverBudget(window);
  }

  /** Repeats a step until it has no more work. Corrupt blocks are quarantined. */
  private void repeat(Tenant tenant, Predicate<Tenant> step) {
    boolean isDone = false;
    while (!isDone) {
      try {
        isDone = !step.test(tenant);
      } catch (CorruptFileException e) {
        catalog.quarantine(tenant, e);
      }
    }
  }

  /**
   * Seals one ended generation whose frames precede a window or are dated in the future by a wrong
   * clock. Returns false if there is none.
   */
  private boolean seal(Tenant tenant, long window, long newest) {
    Optional<GenerationView> ended =
        sealable(tenant)
            .filter(view -> view.window() < window || view.window() > newest)
            .findFirst();
    ended.ifPresent(
        view -> merges.seal(tenant, view, Windows.at(Windows.begin(window)), window - 1));
    return ended.isPresent();
  }

  /** The ended generations whose points are all in committed increments. */
  private Stream<GenerationView> sealable(Tenant tenant) {
    return tenant.view().generations().stream()
        .filter(view -> view.isEnded() && view.frozen().isEmpty())
        .filter(view -> isCommitted(view.frames()));
  }

  private boolean isCommitted(FrameRange frames) {
    return frames.to() <= catalog.log().positions().getOrDefault(frames.partition(), 0L);
  }

  /**
   * Runs in the pauses of a long merge. Checkpoints continue meanwhile, and each increment slows
   * queries down. The long merge reads sealed blocks or an ended generation, which this leaves
   * alone.
   */
  private void mergeOpenIncrements() {
    long newest = Windows.of(catalog.log().unixNanos());
    for (Tenant tenant : catalog.tenants()) {
      repeat(tenant, each -> mergeIncrements(each, newest, view -> !view.isEnded()));
    }
  }

  /** Merges increments of a generation; false if there are none to merge. */
  private boolean mergeIncrements(Tenant tenant, long window, Predicate<GenerationView> isWanted) {
    for (GenerationView view : tenant.view().generations()) {
      boolean hasGap =
          tenant.view().corrupt().stream()
              .anyMatch(entry -> entry.generation() == view.generation().number());
      Optional<List<OpenBlock>> run = hasGap ? Optional.empty() : runOfOneRank(view.increments());
      if (run.isPresent() && isWanted.test(view)) {
        merges.mergeIncrements(tenant, view, run.get(), window);
        return true;
      }
    }
    return false;
  }

  private static Optional<List<OpenBlock>> runOfOneRank(List<OpenBlock> increments) {
    for (int from = 0; from + INCREMENT_FAN_IN <= increments.size(); from++) {
      List<OpenBlock> run = increments.subList(from, from + INCREMENT_FAN_IN);
      int rank = run.getFirst().entry().rank();
      if (run.stream().allMatch(block -> block.entry().rank() == rank)) {
        return Optional.of(List.copyOf(run));
      }
    }
    return Optional.empty();
  }

  /**
   * Rewrites one block that has points deleted by the end of a window, or drops the deletions if no
   * such block remains. Returns false if there is nothing left to do.
   */
  private boolean applyDeletions(Tenant tenant, long window) {
    TenantView view = tenant.view();
    long newest = view.newestDeletion(window);
    if (newest == 0) {
      return false;
    }
    for (OpenBlock block : view.sealed()) {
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
        List<OpenBlock> block = List.of(each.block());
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

  private boolean isPostponed(OpenBlock sealed) {
    return catalog.postponed().containsKey(sealed.day());
  }

  /** Merges or postpones one day at the start of a window. Returns false if no day is due. */
  private boolean mergeDay(Tenant tenant, long window) {
    for (DayBlocks day : DayBlocks.of(tenant.view().sealed())) {
      // A merge needs the day's size again, and its result can be dropped only as a whole.
      if (day.isWorthMerging(window)
          && !catalog.postponed().containsKey(day.day())
          && sizeBytes(day.blocks().stream()) / 2 <= guard.volume().openBytes()) {
        if (day.hasEvicted()) {
          catalog.postpone(day.day(), window);
        } else {
          merges.mergeSealed(tenant, day.blocks(), window - 1);
        }
        return true;
      }
    }
    return false;
  }
}
