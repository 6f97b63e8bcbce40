package io.heliograph.tracestore.rollup;

import com.google.common.base.Equivalence;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import com.google.common.collect.MapMaker;
import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.tracestore.read.TraceReads;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;

/**
 * Keeps each tenant's latest {@link NewCalls}. A page of the UI sends several requests that need
 * the same calls, so they wait for one join instead of repeating it. Thread-safe.
 */
final class SharedCalls {

  /** By manifest object and removal version. */
  private final Cache<List<?>, NewCalls> calls =
      CacheBuilder.newBuilder()
          .concurrencyLevel(1)
          .maximumWeight(NewCalls.BYTES_MAX)
          .weigher((List<?> _, NewCalls known) -> known.sizeBytes())
          .softValues()
          .expireAfterAccess(Duration.ofMinutes(1))
          .build();

  /** The lock for the join of each manifest object. */
  private final LoadingCache<Object, Lock> locks =
      CacheBuilder.newBuilder().weakKeys().build(CacheLoader.from(() -> new ReentrantLock()));

  /** The applied log offset at each request's first read. Its later reads need no newer spans. */
  private final Map<SearchBudget, Long> firstOffsets = new MapMaker().weakKeys().makeMap();

  /**
   * Returns calls that are at least as new as the request of {@code reads}.
   *
   * @param join continues earlier calls up to the snapshot of {@code reads}
   */
  NewCalls get(
      RollupManifest manifest,
      long removalVersion,
      TraceReads reads,
      UnaryOperator<NewCalls> join) {
    long applied = reads.snapshot().applied().end(0);
    long needed = firstOffsets.computeIfAbsent(reads.budget(), _ -> applied);
    List<?> key = List.of(Equivalence.identity().wrap(manifest), removalVersion);
    Lock lock = locks.getUnchecked(manifest);
    while (!Uninterruptibles.tryLockUninterruptibly(lock, Duration.ofMillis(50))) {
      reads.budget().checkTime();
    }
    try {
      NewCalls known = calls.getIfPresent(key);
      // A parallel read of the request may have a newer snapshot, and a join must not run
      // backwards.
      if (known != null && known.endOffset >= Math.min(needed, applied)) {
        return known;
      }
      NewCalls joined = join.apply(known == null ? new NewCalls(manifest.joinedOffset()) : known);
      // Each query must report an unreadable page itself.
      if (reads.snapshot().missing().isEmpty()) {
        calls.put(key, joined);
      }
      return joined;
    } finally {
      lock.unlock();
    }
  }
}
