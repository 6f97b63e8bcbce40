package io.heliograph.storage.partition;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.heliograph.storage.index.PageIndexReader;
import io.heliograph.storage.remote.RemoteObjects;

/**
 * The state that a store's evicted partitions share: access to their data, and the few indexes that
 * are open. Those hold nothing but heap, so one that is given up stays usable for a reader that has
 * it. Thread-safe.
 */
public final class RemotePartitions {

  /** For a store that has no object store. */
  static final RemotePartitions NONE = new RemotePartitions(RemoteObjects.NONE);

  /** An open index takes some 30 kB. */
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
