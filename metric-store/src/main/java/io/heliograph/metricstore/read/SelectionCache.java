package io.heliograph.metricstore.read;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.primitives.Ints;
import java.time.Duration;
import java.util.List;

/**
 * The {@link SeriesView}s that were used last, up to a number of bytes. It holds no points, and
 * time ranges and deletions are applied for each read. Thread-safe.
 */
public final class SelectionCache {

  private static final Duration IDLE_TIME = Duration.ofMinutes(10);

  /** The indexes belong to one tenant, so tenants never share an entry. */
  private record Key(Object view, List<IndexKey> indexes) {}

  private final Cache<Key, CachedSelection<?>> entries;

  public SelectionCache(long limitBytes) {
    // One segment: each would get only a share of the limit.
    this.entries =
        CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumWeight(limitBytes)
            .<Key, CachedSelection<?>>weigher((_, entry) -> Ints.saturatedCast(entry.sizeBytes()))
            .expireAfterAccess(IDLE_TIME)
            .build();
  }

  /** The view of a session's series, from the cache if it is still valid. */
  <T> SeriesView.InRange<T> view(SeriesView<T> view, ReadSession session) {
    List<ReadSource> sources = session.sources();
    Key key = new Key(view.key(), sources.stream().map(ReadSource::key).toList());
    @SuppressWarnings("unchecked") // Equal keys come from views of one class.
    CachedSelection<T> selection = (CachedSelection<T>) entries.getIfPresent(key);
    if (selection != null && selection.isCurrent(view, sources)) {
      session.reserveSeries(selection.size());
    } else {
      int failures = session.failures();
      selection = CachedSelection.build(view, session, key.indexes);
      if (session.failures() == failures && !sources.isEmpty()) {
        entries.put(key, selection);
      }
    }
    return selection.inRange(sources);
  }
}
