package io.heliograph.metricstore.read;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.primitives.Ints;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;

/**
 * An LRU cache of the rows that match a selector in one index, at any time. Dashboards and rules
 * repeat their selectors. A block never changes, and a generation appends series, so only the new
 * ones are tested. Thread-safe.
 */
final class MatchCache {

  private static final int ENTRY_BYTES = 512;

  /** With more new series than this, the postings are faster than testing each one. */
  private static final int NEW_SERIES_MAX = 1 << 14;

  private record Key(Object selector, ServiceScope scope, IndexVersion index) {}

  /** The matches among the first {@code seriesCount} series. */
  // Never compared.
  @SuppressWarnings("ArrayRecordComponent")
  private record Matches(int[] rows, int seriesCount) {}

  private final Cache<Key, Matches> entries;

  /** The number of metrics that an index had when a selector's names were last searched. */
  private final Cache<Key, Integer> searchedMetrics;

  MatchCache(long limitBytes) {
    long nameBytes = limitBytes / 4;
    searchedMetrics =
        CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumWeight(nameBytes)
            .weigher((Key key, Integer _) -> ENTRY_BYTES + 2 * key.selector.toString().length())
            .build();
    entries =
        CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumWeight(limitBytes - nameBytes)
            .weigher(MatchCache::sizeBytes)
            .softValues()
            .build();
  }

  private static int sizeBytes(Key key, Matches matches) {
    return Ints.saturatedCast(
        ENTRY_BYTES
            + 2L * key.selector.toString().length()
            + (long) Integer.BYTES * matches.rows.length);
  }

  /** Fills an empty list with the matching rows. */
  void find(ReadSession session, ReadSource source, KeyedSelector keyed, RowList into) {
    Key key = new Key(keyed.key(), session.scope(), IndexVersion.of(source));
    Matches known = entries.getIfPresent(key);
    source.withIndex(index -> {
      int first = 0;
      if (known != null && index.seriesCount() - known.seriesCount <= NEW_SERIES_MAX) {
        into.set(known.rows);
        first = known.seriesCount;
      }
      if (first < index.seriesCount()) {
        keyed.selector().forEachFrom(first, index, session.budget(), into);
        entries.put(key, new Matches(into.toArray(), index.seriesCount()));
      }
    });
  }

  /**
   * Runs a search for names, unless the index has no new metric since the last one with that key.
   */
  void searchNames(ReadSource source, SeriesIndex index, Object selector, Runnable search) {
    Key key = new Key(selector, ServiceScope.ALL, IndexVersion.of(source));
    Integer known = searchedMetrics.getIfPresent(key);
    int metricCount = index.partCount(PartKind.METRIC);
    if (known == null || known != metricCount) {
      search.run();
      // Copies exist for one query only.
      if (!(source instanceof CopiedSource)) {
        searchedMetrics.put(key, metricCount);
      }
    }
  }
}
