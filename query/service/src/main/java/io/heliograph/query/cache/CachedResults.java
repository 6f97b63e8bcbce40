package io.heliograph.query.cache;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.primitives.Ints;
import io.heliograph.base.tenant.TenantScope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;

/**
 * Keeps results within a memory limit, and evicts the least recently used. The garbage collector
 * takes them back when memory is short. Thread-safe.
 */
final class CachedResults {

  /** Users may run one query over different time ranges. */
  private static final int RANGES_PER_QUERY = 4;

  /** One result may take at most the limit divided by this, so that it cannot evict all others. */
  private static final int ENTRY_SIZE_DIVISOR = 2 * RANGES_PER_QUERY;

  private static final int ENTRY_BYTES = 512;
  private static final Duration UNUSED_MAX = Duration.ofHours(1);

  /**
   * A result, which is exact except in the steps that are still unread.
   *
   * @param versions the versions of the tenant's data, taken before the data was read
   */
  record Entry(
      StepTimes grid, DataVersions versions, Object result, Progress progress, long sizeBytes) {}

  /** Results with the same key have the same times where they overlap. */
  private record Key(TenantScope scope, Class<?> kind, Object query, long interval, long phase) {

    static Key of(TenantScope scope, SteppedQuery<?> query) {
      StepTimes grid = query.grid();
      // Instant queries have their own rules, so they share nothing with ranges.
      return grid.count() == 1
          ? new Key(scope, query.getClass(), query.key(), 0, 0)
          : new Key(scope, query.getClass(), query.key(), grid.intervalNanos(), grid.phaseNanos());
    }
  }

  private final long maxBytes;
  private final Cache<Key, List<Entry>> entries;

  private final LongAdder evictions = new LongAdder();

  CachedResults(long maxBytes) {
    this.maxBytes = maxBytes;
    this.entries =
        CacheBuilder.newBuilder()
            // Guava divides the limit among its segments.
            .concurrencyLevel(1)
            .maximumWeight(maxBytes)
            .weigher((Key key, List<Entry> ranges) -> weight(ranges))
            .expireAfterAccess(UNUSED_MAX)
            .softValues()
            .removalListener(removal -> evictions.add(removal.wasEvicted() ? 1 : 0))
            .build();
  }

  private static int weight(List<Entry> ranges) {
    return Ints.saturatedCast(
        ranges.stream().mapToLong(entry -> ENTRY_BYTES + entry.sizeBytes).sum());
  }

  /** Finds the entry with exactly the query's steps, or else the one with the most overlap. */
  Optional<Entry> find(TenantScope scope, SteppedQuery<?> query) {
    StepTimes grid = query.grid();
    return ranges(Key.of(scope, query)).stream()
        .filter(entry -> grid.overlap(entry.grid) > 0)
        .max(
            Comparator.comparing((Entry entry) -> entry.grid.equals(grid))
                .thenComparingInt(entry -> grid.overlap(entry.grid))
                .thenComparingLong(entry -> entry.versions.order()));
  }

  private List<Entry> ranges(Key key) {
    List<Entry> ranges = entries.getIfPresent(key);
    return ranges == null ? List.of() : ranges;
  }

  /**
   * Adds a result, replacing entries that it mostly overlaps. A concurrent addition may be lost.
   */
  void put(TenantScope scope, SteppedQuery<?> query, Entry added) {
    if (!fits(added.sizeBytes)) {
      return;
    }
    Key key = Key.of(scope, query);
    List<Entry> ranges = new ArrayList<>(List.of(added));
    ranges(key).stream()
        .filter(entry -> 2 * added.grid.overlap(entry.grid) <= entry.grid.count())
        .limit(RANGES_PER_QUERY - 1)
        .forEach(ranges::add);

    entries.put(key, List.copyOf(ranges));
  }

  boolean fits(long resultBytes) {
    return resultBytes <= Math.min(maxBytes, Integer.MAX_VALUE) / ENTRY_SIZE_DIVISOR;
  }

  /** Finds the state of a refinement. Its key differs from that of every exact result. */
  Optional<Entry> findState(TenantScope scope, Object request) {
    return ranges(new Key(scope, Estimator.class, request, 0, 0)).stream().findFirst();
  }

  void putState(
      TenantScope scope, Object request, DataVersions versions, Object state, long stateBytes) {
    List<Entry> only =
        List.of(new Entry(new StepTimes(0, 1, 1), versions, state, Progress.DONE, stateBytes));

    entries.put(new Key(scope, Estimator.class, request, 0, 0), only);
  }

  long sizeBytes() {
    entries.cleanUp();
    return entries.asMap().values().stream().mapToLong(CachedResults::weight).sum();
  }

  long evictions() {
    return evictions.sum();
  }
}
