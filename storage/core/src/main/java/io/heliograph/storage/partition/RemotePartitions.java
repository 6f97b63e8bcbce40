package io.heliograph.storage.partition;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.heliograph.storage.index.PageIndexReader;
import io.heliograph.storage.remote.RemoteObjects;

/**
 * The state that a store's evicted partitions share: access to their data, and a small cache of
 * open indexes. These use only heap, so an index that leaves the cache stays usable for its current
 * readers. Thread-safe.
 */
public final class RemotePartitions {

  /** For a store that has no object store. */
  static final RemotePartitions NONE = new RemotePartitions(RemoteObjects.NONE);

  /** An open index takes about 30 kB. */
  private static final int OPEN_MAX = 128;

  private final RemoteObjects objects;
  private final Cache<EvictedIndex, PageIndexReader> open =
      CacheBuilder.newBuilder().concurrencyLevel(1).maximumSize(OPEN_MAX).build();

  public RemotePartitions(RemoteObjects objects) {
    this.objects = objects;
  }

  RemoteObjects objects() {
    return objects;
  }

  Cache<EvictedIndex, PageIndexReader> openIndexes() {
    return open;
  }
}
