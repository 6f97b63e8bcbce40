package io.heliograph.tracestore.join;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.heliograph.base.encoding.ByteHash;
import io.heliograph.storage.search.PageKey;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.tracestore.page.TraceRows;
import io.heliograph.tracestore.span.TraceId;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.Supplier;

/**
 * Caches a 32-bit hash of each trace of recently joined pages, so that a join opens only the pages
 * that probably share a trace. Thread-safe.
 */
public final class TraceHashes {

  private static final long BYTES_MAX = Runtime.getRuntime().maxMemory() / 16;
  private static final int ENTRY_BYTES = 160;

  /** The pages of the last minutes are needed at every checkpoint, and then rarely again. */
  private static final Duration IDLE_TIME_MAX = Duration.ofMinutes(5);

  private final Cache<PageKey, int[]> byPage =
      CacheBuilder.newBuilder()
          .maximumWeight(BYTES_MAX)
          .weigher((PageKey _, int[] hashes) -> ENTRY_BYTES + Integer.BYTES * hashes.length)
          .softValues()
          .expireAfterAccess(IDLE_TIME_MAX)
          .build();

  /** The hashes of a page's traces, in the page's order. The caller must not modify them. */
  int[] of(ScannedPage page, Supplier<TraceRows> opener) {
    int[] cached = byPage.getIfPresent(page.key());
    if (cached != null) {
      return cached;
    }
    TraceRows traces = opener.get();
    int[] hashes = new int[traces.count()];
    Arrays.setAll(hashes, trace -> hash(traces.id(trace)));
    if (page.key() instanceof PageKey.Written) {
      byPage.put(page.key(), hashes);
    }
    return hashes;
  }

  private static int hash(TraceId id) {
    return Long.hashCode(ByteHash.hash(id.low(), ByteHash.hash(id.high(), 1)));
  }
}
