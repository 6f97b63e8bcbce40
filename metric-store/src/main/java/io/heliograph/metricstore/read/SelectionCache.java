package io.heliograph.metricstore.read;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.primitives.Ints;
import io.heliograph.base.tenant.ServiceScope;
import java.time.Duration;
import java.util.List;

/**
 * An LRU cache of {@link SeriesView}s, bounded in bytes. It holds no points; each read applies time
 * ranges and deletions. Thread-safe.
 */
public final class SelectionCache {

  private static final Duration IDLE_TIME = Duration.ofMinutes(10);

  /** The indexes belong to one tenant, so tenants never share an entry. */
  private record Key(Object view, ServiceScope scope, List<IndexKey> indexes) {}

  private final Cache<Key, CachedSelection<?>> entries;

  public SelectionCache(long limitBytes) {
    // Use one segment, because the limit is divided among segments.
    this.entries =
        CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumWeight(limitBytes)
            .<Key, CachedSelection<?>>weigher((_, entry) -> Ints.saturatedCast(entry.sizeBytes()))
            .softValues()
            .expireAfterAccess(IDLE_TIME)
            .build();
  }

  /** The view of a session's series, from the cache if it is still valid. */
  <T> SeriesView.InRange<T> view(SeriesView<T> view, ReadSession session) {
    List<ReadSource> sources = session.sources();
    Key key = new Key(view.key(), session.scope(), sources.stream().map(ReadSource::key).toList());
    @SuppressWarnings("unchecked") // Equal keys come from views of one class.
    CachedSelection<T> selection = (CachedSelection<T>) entries.getIfPresent(key);
    if (selection != null && selection.isCurrent(view, sources)) {
      session.reserveSeries(selection.size());
    } else {
      int failures = session.failures();
      selection = CachedSelection.build(view, session, key.indexes);
      // Copies exist for one query only.
      boolean isReusable = !sources.isEmpty() && !(sources.getLast() instanceof CopiedSource);
      if (session.failures() == failures && isReusable) {
        entries.put(key, selection);
      }
    }
    return selection.inRange(sources);
  }
}
