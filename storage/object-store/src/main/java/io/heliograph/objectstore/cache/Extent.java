package io.heliograph.objectstore.cache;

import java.util.concurrent.CompletableFuture;

/**
 * The blocks of one request. Equal only to itself. Its source changes once, under the lock of
 * {@link Extents}.
 */
final class Extent {

  /** Where the bytes are. */
  sealed interface Source {}

  /**
   * Pending bytes, or bytes on the heap. A reader that holds this source gets them even if the
   * extent is dropped.
   */
  record Arrival(CompletableFuture<byte[]> bytes) implements Source {}

  /** The file is deleted when the extent is dropped. */
  record Stored(BlockFile file) implements Source {}

  /** An extent with its source at one instant. */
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
