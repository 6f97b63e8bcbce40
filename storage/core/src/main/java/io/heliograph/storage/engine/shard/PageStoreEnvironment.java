package io.heliograph.storage.engine.shard;

import io.heliograph.storage.RetentionGuard;
import io.heliograph.storage.budget.MemoryBudget;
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
 * @param nanoTime monotonic time, for work that is due while frames come
 * @param memory from which live rows are reserved
 * @param threads where lanes work
 * @param pagesAtOnce most pages that a search evaluates at once; with 1 it reads them in the same
 *     order each time
 * @param remote reads the data of evicted partitions
 * @param guard the trusted time and the free disk space
 * @param columnCache for the local pages that queries read
 */
public record PageStoreEnvironment(
    InstantSource clock,
    LongSupplier nanoTime,
    MemoryBudget memory,
    LaneThreads threads,
    int pagesAtOnce,
    RemoteObjects remote,
    RetentionGuard guard,
    ColumnCache columnCache) {

  /** One that trusts the log's time, on a disk that never fills, without a cache. */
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
   * One without an object store, in which lanes take turns on the consumer thread.
   *
   * @param maintenance runs sealing and deletions, one task after the other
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

  /** The same with another way to evicted partitions. */
  public PageStoreEnvironment reading(RemoteObjects objects) {
    return new PageStoreEnvironment(
        clock, nanoTime, memory, threads, pagesAtOnce, objects, guard, columnCache);
  }

  /** The same with a column cache. */
  public PageStoreEnvironment caching(ColumnCache cache) {
    return new PageStoreEnvironment(
        clock, nanoTime, memory, threads, pagesAtOnce, remote, guard, cache);
  }
}
