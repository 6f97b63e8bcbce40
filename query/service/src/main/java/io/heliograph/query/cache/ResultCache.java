package io.heliograph.query.cache;

import com.google.common.collect.RangeSet;
import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.cache.CachedResults.Entry;
import io.heliograph.query.cache.ReusePlan.Run;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.Shards;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/**
 * Reuses earlier query results where their data is unchanged. Writers never touch the cache: each
 * lookup validates the entry against the {@link DataVersions} of all shards. A truncated query
 * leaves its exact steps, and a retry continues; see {@link StepRuns}. Thread-safe.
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

  Shards shards() {
    return shards;
  }

  CachedResults results() {
    return results;
  }

  /** A cached result would lose the call's warnings about shards, and its thinned ranges. */
  static boolean isCacheable(Call call) {
    return call.shards().isCacheable() && call.budget().thinned().isEmpty();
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
  <R> R get(Call call, Signal store, SteppedQuery<R> query) {
    Optional<Entry> entry = results.find(call.scope(), query);
    DataVersions.Update update =
        entry.map(Entry::versions).orElse(DataVersions.NONE).update(shards, call, store);
    Optional<R> reused = entry.flatMap(earlier -> reuse(call, query, earlier, update));
    if (reused.isPresent()) {
      return reused.get();
    }
    misses.increment();
    StepRuns<R> runs = new StepRuns<>(query, call.budget(), Integer.MAX_VALUE);
    R result = runs.evaluateAll();
    if (query.isComplete(result) || (isSplittable(query) && query.stop(result).isPresent())) {
      put(call, query, update.versions(), result, runs.progress());
    }
    return result;
  }

  private static boolean isSplittable(SteppedQuery<?> query) {
    return query.grid().count() > 1 && query.isSplittable();
  }

  private <R> Optional<R> reuse(
      Call call, SteppedQuery<R> query, Entry entry, DataVersions.Update update) {
    @SuppressWarnings("unchecked") // The key has the query's class.
    R earlier = (R) entry.result();
    if (query.isOnlyForAttempts(earlier) && call.budget().attemptLeft().isEmpty()) {
      return Optional.empty();
    }
    boolean isSameRange =
        entry.grid().equals(query.grid())
            && entry.progress().unread().isEmpty()
            && query.isComplete(earlier)
            && query.hasSameRange(earlier);
    if (!isSameRange && !isSplittable(query)) {
      return Optional.empty();
    }
    RangeSet<Long> changed = query.affectedTimes(update.changes(), entry.grid());
    if (isSameRange && query.reads().stream().noneMatch(changed::intersects)) {
      hits.increment();
      put(call, query, update.versions(), earlier, Progress.DONE);
      return Optional.of(earlier);
    }
    if (!isSplittable(query)) {
      return Optional.empty();
    }
    List<Run> plan = ReusePlan.of(query, entry.grid(), entry.progress().unread(), changed);
    boolean hasCached = plan.stream().anyMatch(Run::isCached);
    if (!hasCached && entry.progress().unread().isEmpty()) {
      return Optional.empty();
    }
    long reservedBytes = call.budget().reservedBytes();
    StepRuns<R> runs = new StepRuns<>(query, call.budget(), entry.progress().stepsAtOnce());
    Optional<R> joined =
        query.prepareToExtend(earlier, changed) ? runs.join(earlier, plan) : Optional.empty();
    if (joined.isPresent()) {
      (!hasCached ? misses : plan.size() == 1 ? hits : partialHits).increment();
      put(call, query, update.versions(), joined.get(), runs.progress());
    } else {
      call.budget().releaseAbove(reservedBytes);
    }
    return joined.map(runs::response);
  }

  private <R> void put(
      Call call, SteppedQuery<R> query, DataVersions versions, R result, Progress progress) {

    if (isCacheable(call)) {
      long sizeBytes = query.sizeBytes(result) + versions.sizeBytes();
      results.put(
          call.scope(), query, new Entry(query.grid(), versions, result, progress, sizeBytes));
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
