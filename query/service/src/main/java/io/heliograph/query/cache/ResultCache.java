package io.heliograph.query.cache;

import com.google.common.collect.RangeSet;
import io.heliograph.query.cache.CachedResults.Entry;
import io.heliograph.query.cache.ReusePlan.Run;
import io.heliograph.query.cache.SteppedQuery.Piece;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.file.CapacityExceededException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/**
 * Reuses earlier query results where their data is unchanged. Writers never touch the cache: each
 * lookup validates the entry against the {@link DataVersions} of all shards. Thread-safe.
 */
public final class ResultCache {

  private final Shards shards;
  private final boolean isEnabled;
  private final CachedResults results;
  private final LongAdder hits = new LongAdder();
  private final LongAdder partialHits = new LongAdder();
  private final LongAdder misses = new LongAdder();

  /**
   * @param maxBytes size limit for all entries; 0 disables the cache
   */
  public ResultCache(Shards shards, long maxBytes) {
    this.shards = shards;
    this.isEnabled = maxBytes > 0;
    this.results = new CachedResults(maxBytes);
  }

  public ResultCacheStatistics statistics() {
    long sizeBytes = results.sizeBytes();
    return new ResultCacheStatistics(
        hits.sum(), partialHits.sum(), misses.sum(), results.evictions(), sizeBytes);
  }

  /** Whether a call must neither read nor fill the cache. */
  boolean isBypassed(Call call) {
    return !isEnabled || !call.mayUseCache();
  }

  /**
   * Returns a query's result, from the cache where possible.
   *
   * @param store the store that the query reads
   */
  <R> R get(Call call, ChangedStore store, SteppedQuery<R> query) {
    Optional<Entry> entry = results.find(call.scope(), query);
    DataVersions.Update update =
        entry.map(Entry::versions).orElse(DataVersions.NONE).update(shards, call, store);
    Optional<R> reused = entry.flatMap(earlier -> reuse(call, query, earlier, update));
    if (reused.isPresent()) {
      return reused.get();
    }
    misses.increment();
    R result = query.evaluate();
    if (query.isComplete(result)) {
      put(call, query, update.versions(), result);
    }
    return result;
  }

  private <R> Optional<R> reuse(
      Call call, SteppedQuery<R> query, Entry entry, DataVersions.Update update) {
    @SuppressWarnings("unchecked") // The key has the query's class.
    R earlier = (R) entry.result();
    boolean isSameRange = entry.grid().equals(query.grid()) && query.hasSameRange(earlier);
    boolean isSplittable = query.grid().count() > 1 && query.isSplittable();
    if (!isSameRange && !isSplittable) {
      return Optional.empty();
    }
    RangeSet<Long> changed = query.affectedTimes(update.changes(), entry.grid());
    Optional<R> result = Optional.empty();
    if (isSameRange && query.reads().stream().noneMatch(changed::intersects)) {
      hits.increment();
      result = Optional.of(earlier);
    } else if (isSplittable) {
      result = extend(call, query, new Piece<>(entry.grid(), earlier), changed);
    }
    result.ifPresent(valid -> put(call, query, update.versions(), valid));
    return result;
  }

  private <R> Optional<R> extend(
      Call call, SteppedQuery<R> query, Piece<R> earlier, RangeSet<Long> changed) {
    List<Run> runs = ReusePlan.of(query, earlier.steps(), changed);
    if (runs.stream().noneMatch(Run::isCached)) {
      return Optional.empty();
    }
    long reservedBytes = call.budget().reservedBytes();
    Optional<R> joined =
        query.prepareToExtend(earlier.result(), changed)
            ? join(query, earlier.result(), runs)
            : Optional.empty();
    if (joined.isPresent()) {
      (runs.size() == 1 ? hits : partialHits).increment();
    } else {
      call.budget().releaseAbove(reservedBytes);
    }
    return joined;
  }

  private static <R> Optional<R> join(SteppedQuery<R> query, R earlier, List<Run> runs) {
    List<Piece<R>> pieces = new ArrayList<>();
    for (Run run : runs) {
      R result = run.isCached() ? earlier : query.evaluate(run.steps());
      if (!query.isComplete(result)) {
        return Optional.empty();
      }
      pieces.add(new Piece<>(run.steps(), result));
    }
    return query.join(pieces);
  }

  private <R> void put(Call call, SteppedQuery<R> query, DataVersions versions, R result) {
    // A cached result would lose its thinned ranges.
    if (call.shards().isCacheable() && call.budget().thinned().isEmpty()) {
      long sizeBytes = query.sizeBytes(result) + versions.sizeBytes();
      results.put(call.scope(), query, new Entry(query.grid(), versions, result, sizeBytes));
    }
  }

  /**
   * Runs an evaluation whose cacheable form needs more memory than the plain one, and falls back to
   * the plain one if there is not enough.
   */
  static <T> T withFallback(Call call, Supplier<T> cacheable, Supplier<T> plain) {
    long reservedBytes = call.budget().reservedBytes();
    try {
      return cacheable.get();
    } catch (CapacityExceededException e) {
      call.budget().releaseAbove(reservedBytes);
      return plain.get();
    }
  }
}
