package io.heliograph.server.storage;

import io.heliograph.storage.page.ColumnCache;
import java.time.Duration;

/**
 * Expires the column cache, and returns its memory to the operating system once queries have
 * stopped. Confined to the thread of {@link HostWatch}.
 */
final class ColumnCacheExpiry {

  private static final int INTERVAL_SECONDS = 10;

  /** Releasing less is not worth the garbage collection pauses. */
  private static final long RETURNED_BYTES_MIN = 64L << 20;

  /** The used heap, garbage included, may be this multiple of the released memory. */
  private static final int USED_PER_RELEASED_MAX = 4;

  private final ColumnCache cache;
  private int seconds;
  private long peakBytes;

  ColumnCacheExpiry(ColumnCache cache) {
    this.cache = cache;
  }

  /** To be called once per second. */
  void step() {
    if (++seconds < INTERVAL_SECONDS) {
      return;
    }
    seconds = 0;
    peakBytes = Math.max(peakBytes, cache.sizeBytes());
    cache.expire(Duration.ofSeconds(INTERVAL_SECONDS));
    long releasedBytes = peakBytes - cache.sizeBytes();
    if (releasedBytes >= RETURNED_BYTES_MIN && cache.sizeBytes() < peakBytes / 10) {
      peakBytes = 0;
      shrinkHeap(releasedBytes);
    }
  }

  /* An idle server allocates too little to start a full collection by itself. */
  private static void shrinkHeap(long releasedBytes) {
    Runtime jvm = Runtime.getRuntime();
    // Pauses grow with the live data, so a heap that is mostly used for other things is left alone.
    if (jvm.totalMemory() - jvm.freeMemory() <= USED_PER_RELEASED_MAX * releasedBytes) {
      System.gc();
    }
  }
}
