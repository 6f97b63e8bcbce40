package io.heliograph.objectstore.cache;

import java.util.concurrent.CompletableFuture;

/**
 * A range of an object's bytes that the cache downloads with one request, and evicts as a whole.
 *
 * <p>Concurrent queries often need the same bytes. An extent therefore exists from the start of its
 * download, so that other readers wait for it instead of sending their own requests.
 *
 * <p>Example: one query starts to download blocks 0 to 3, and another needs blocks 2 to 5. The
 * second waits for the first extent's {@link Arrival}, and creates an extent for blocks 4 and 5.
 * Once the bytes are on disk, later readers find them {@link Stored}.
 *
 * <p>Extents are compared by identity, because an evicted range can be downloaded again.
 * Thread-safe: the source changes at most once, under the lock of {@link Extents}.
 */
final class Extent {

  /** Where the bytes are. */
  sealed interface Source {}

  /**
   * Bytes that are being downloaded, or are only on the heap. A reader that holds this source gets
   * them even if the extent is evicted.
   */
  record Arrival(CompletableFuture<byte[]> bytes) implements Source {}

  /** Bytes in a cache file, which is deleted when the extent is evicted. */
  record Stored(BlockFile file) implements Source {}

  /** An extent with the source that a reader found, which a later move to disk does not change. */
  record View(Extent extent, Source source) {}

  private final String key;
  private final Range range;
  private volatile Source source;

  Extent(String key, Range range, Arrival arrival) {
    this.key = key;
    this.range = range;
    this.source = arrival;
  }

  String key() {
    return key;
  }

  Range range() {
    return range;
  }

  View view() {
    return new View(this, source);
  }

  void moveTo(BlockFile file) {
    source = new Stored(file);
  }
}
