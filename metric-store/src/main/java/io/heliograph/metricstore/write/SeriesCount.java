package io.heliograph.metricstore.write;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.metricstore.block.BlockReader;
import io.heliograph.metricstore.deletion.DeletedPoints;
import io.heliograph.metricstore.deletion.PointDeletion;
import io.heliograph.metricstore.read.DistinctSeries;
import io.heliograph.metricstore.state.BlockSeries;
import io.heliograph.metricstore.state.Tenant;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.remote.RemoteReadException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * Counts the series that lose points to a deletion. Evicted blocks need the network, and a long
 * history takes minutes, so those blocks are deferred. Confined to the checkpoint thread, and then
 * to the compaction thread.
 */
public final class SeriesCount {

  /**
   * A block at the time of the deletion. A local block is retained. An evicted block's reader holds
   * no resources and outlives the stub.
   *
   * @param earlier earlier deletions that were not yet applied to the block
   */
  private record Deferred(BlockSeries series, List<PointDeletion> earlier) {}

  private final Tenant tenant;
  private final PointDeletion deletion;
  private final DistinctSeries distinct =
      new DistinctSeries(
          SearchBudget.unlimited(new MemoryBudget(Long.MAX_VALUE), System::nanoTime));
  private final List<String> unread = new ArrayList<>();
  private final Deque<Deferred> deferred = new ArrayDeque<>();

  SeriesCount(Tenant tenant, PointDeletion deletion) {
    this.tenant = tenant;
    this.deletion = deletion;
  }

  /** Records data that could not be searched. */
  void addUnread(String reason) {
    unread.add(reason);
  }

  /**
   * Counts a block's series now.
   *
   * @param earlier earlier deletions that are not yet applied to the block
   * @param affected receives the numbers of the affected series
   */
  void add(BlockSeries block, List<PointDeletion> earlier, IntConsumer affected) {
    DeletedPoints before = block.deletedBy(earlier);
    DeletedPoints now = block.deletedBy(List.of(deletion));
    boolean ignored =
        block.forEach((index, series, first, last) -> {
          if (now.hits(series, first, last) && !before.hasAll(series, first, last)) {
            distinct.add(index, series);
            affected.accept(series);
          }
          return true;
        });
  }

  /** Defers an open block to {@link #countDeferred}. */
  void defer(BlockSeries block, List<PointDeletion> earlier) {
    if (!block.block().isEvicted()) {
      block.block().reader().retain();
    }
    deferred.add(new Deferred(block, earlier));
  }

  /** Whether all blocks have been counted. */
  boolean isDone() {
    return deferred.isEmpty();
  }

  /** Counts deferred blocks until one is unavailable. */
  void countDeferred() {
    while (!deferred.isEmpty() && count(deferred.element())) {
      release(deferred.remove());
    }
  }

  /** Releases the blocks that were not counted. */
  void abandon() {
    while (!deferred.isEmpty()) {
      release(deferred.remove());
    }
  }

  private static void release(Deferred counted) {
    if (!counted.series().block().isEvicted()) {
      counted.series().block().reader().release();
    }
  }

  /** Returns false if the block must be retried. */
  private boolean count(Deferred block) {
    BlockSeries series = refresh(block.series());
    BlockReader reader = series.block().reader();
    try {
      add(series, block.earlier(), number -> {});
    } catch (CorruptFileException e) {
      if (RemoteReadException.isCauseOf(e) && !reader.isClosed()) {
        return false;
      }
      // The block is corrupt, or the store has released it and its object may be deleted.
      unread.add(String.valueOf(e.getMessage()));
    }
    return true;
  }

  /** Looks the block up again, because its stub may refer to another object by now. */
  private BlockSeries refresh(BlockSeries original) {
    if (!original.block().reader().isClosed()) {
      return original;
    }
    return tenant.view().series().stream()
        .filter(now -> now.block().entry().file() == original.block().entry().file())
        .findAny()
        .orElse(original);
  }

  /** The count so far. */
  DeletedSeries result() {
    return new DeletedSeries(distinct.count(), unread);
  }
}
