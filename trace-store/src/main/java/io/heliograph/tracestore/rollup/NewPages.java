package io.heliograph.tracestore.rollup;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import com.google.common.collect.MapMaker;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.engine.stripe.NewPage;
import io.heliograph.storage.rollup.PendingSummaries;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.tracestore.join.PageSource;
import io.heliograph.tracestore.page.PageSums;
import io.heliograph.tracestore.page.ServicePage;
import io.heliograph.tracestore.page.SpanPage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The summaries of the pages that no service rollup covers yet. Updates and queries use them
 * instead of the pages. Thread-safe.
 */
final class NewPages {

  private final PendingSummaries<ServicePage> pending = new PendingSummaries<>();

  /** The {@link NewCalls} of each manifest object and removal version. */
  final Cache<List<?>, NewCalls> calls =
      CacheBuilder.newBuilder()
          .concurrencyLevel(1)
          .maximumWeight(NewCalls.BYTES_MAX)
          .weigher((List<?> _, NewCalls known) -> known.sizeBytes())
          .softValues()
          .expireAfterAccess(Duration.ofMinutes(1))
          .build();

  /** The lock for the join of each manifest object. */
  final LoadingCache<Object, Lock> locks =
      CacheBuilder.newBuilder().weakKeys().build(CacheLoader.from(() -> new ReentrantLock()));

  /** The applied log offset at each request's first read. Its later reads need no newer spans. */
  final Map<SearchBudget, Long> firstOffsets = new MapMaker().weakKeys().makeMap();

  void add(NewPage page) {
    pending.add(page, () -> new PageSums(new SpanPage(page.columns())).summary());
  }

  /** See {@link PageSource#open}. */
  ServicePage open(ScannedPage page) {
    return page.location()
        .flatMap(at -> pending.get(at.partition(), at.address()))
        .orElseGet(() -> new PageSums(new SpanPage(page.open())));
  }

  /** Removes the summaries of a partition's pages that begin below an offset. */
  void removeBelow(Path partition, long offset) {
    pending.removeThrough(partition, offset - 1);
  }

  void retain(Set<Path> partitions) {
    pending.retain(partitions);
  }
}
