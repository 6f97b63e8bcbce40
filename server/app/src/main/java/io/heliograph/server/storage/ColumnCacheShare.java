package io.heliograph.server.storage;

import io.heliograph.storage.page.ColumnCache;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import org.jspecify.annotations.Nullable;

/**
 * Shrinks the column cache as the heap's other live data grows. The serial collector needs room in
 * proportion to both, and its pauses grow with both. Confined to the thread of {@link HostWatch}.
 */
final class ColumnCacheShare {

  private static final String SERIAL_OLD_GENERATION = "Tenured Gen";

  private final ColumnCache cache;

  /** Null with other collectors. */
  private final @Nullable MemoryPoolMXBean old =
      ManagementFactory.getMemoryPoolMXBeans().stream()
          .filter(pool -> pool.getName().equals(SERIAL_OLD_GENERATION))
          .findAny()
          .orElse(null);

  private long liveBytes;

  ColumnCacheShare(ColumnCache cache) {
    this.cache = cache;
  }

  /** To be called once per second, so that the cache's size is close to that at the collection. */
  void step() {
    MemoryUsage collected = old == null ? null : old.getCollectionUsage();
    if (collected != null && collected.getUsed() != liveBytes) {
      liveBytes = collected.getUsed();
      cache.yieldTo(liveBytes - cache.sizeBytes());
    }
  }
}
