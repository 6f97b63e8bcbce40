package io.heliograph.storage.engine.stripe;

import io.heliograph.base.inventory.Inventory;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.storage.engine.lane.LaneThreads;
import io.heliograph.storage.page.ColumnCache;
import io.heliograph.storage.remote.RemoteObjects;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * The dependencies that a page store gets from its owner.
 *
 * @param clock wall time, for ages and manifests
 * @param nanoTime monotonic time, for periodic work during ingestion
 * @param memory the budget for live rows
 * @param threads the executors for lanes
 * @param pagesAtOnce the maximum number of pages that a search evaluates concurrently; 1 makes the
 *     order deterministic
 * @param remote reads the data of evicted partitions
 * @param guard the trusted time and the free disk space
 * @param columnCache the cache for the local pages that queries read
 * @param inventory the record of the store's files
 */
public record PageStoreEnvironment(
    InstantSource clock,
    LongSupplier nanoTime,
    MemoryBudget memory,
    LaneThreads threads,
    int pagesAtOnce,
    RemoteObjects remote,
    RetentionGuard guard,
    ColumnCache columnCache,
    Inventory inventory) {

  /** Creates an environment without an inventory. */
  public PageStoreEnvironment(
      InstantSource clock,
      LongSupplier nanoTime,
      MemoryBudget memory,
      LaneThreads threads,
      int pagesAtOnce,
      RemoteObjects remote,
      RetentionGuard guard,
      ColumnCache columnCache) {
    this(clock, nanoTime, memory, threads, pagesAtOnce, remote, guard, columnCache, Inventory.NONE);
  }

  /** Creates an environment that trusts the log's time, assumes unlimited disk and has no cache. */
  public PageStoreEnvironment(
      InstantSource clock,
      LongSupplier nanoTime,
      MemoryBudget memory,
      LaneThreads threads,
      int pagesAtOnce,
      RemoteObjects remote) {
    this(
        clock,
        nanoTime,
        memory,
        threads,
        pagesAtOnce,
        remote,
        RetentionGuard.none(),
        ColumnCache.NONE);
  }

  /**
   * Creates an environment without an object store, in which lanes run on the consumer thread.
   *
   * @param maintenance runs sealing and deletions sequentially
   */
  public static PageStoreEnvironment onConsumerThread(
      InstantSource clock,
      LongSupplier nanoTime,
      MemoryBudget memory,
      Executor maintenance,
      int pagesAtOnce) {
    LaneThreads threads = LaneThreads.ofConsumer(maintenance);
    return new PageStoreEnvironment(
        clock, nanoTime, memory, threads, pagesAtOnce, RemoteObjects.NONE);
  }

  /** Returns a copy that reads evicted partitions from the given source. */
  public PageStoreEnvironment reading(RemoteObjects objects) {
    return new PageStoreEnvironment(
        clock, nanoTime, memory, threads, pagesAtOnce, objects, guard, columnCache, inventory);
  }

  /** Returns a copy in which all stripes together may take only a part of the memory. */
  public PageStoreEnvironment limitedTo(long memoryBytes) {
    MemoryBudget part = memory.part(Math.min(memoryBytes, memory.limitBytes()));
    return new PageStoreEnvironment(
        clock, nanoTime, part, threads, pagesAtOnce, remote, guard, columnCache, inventory);
  }

  /** Returns a copy for the store that has this inventory. */
  public PageStoreEnvironment with(Inventory files) {
    return new PageStoreEnvironment(
        clock, nanoTime, memory, threads, pagesAtOnce, remote, guard, columnCache, files);
  }
}
