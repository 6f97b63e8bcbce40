package io.heliograph.ingestlog.file.chain;

import org.jspecify.annotations.Nullable;

/**
 * Caches the uncompressed payloads of recently written frames, so that readers that keep up need
 * not decompress them. A payload is removed once all its readers have taken it. Thread-safe.
 */
public final class RecentPayloads {

  /** The number of cached payloads, and thus how far a reader may lag; a power of two. */
  private static final int SLOTS = 256;

  private static final long BYTES_MAX = 8 << 20;

  /** The location of a frame's payload in an array. */
  // The array is passed on, never compared.
  @SuppressWarnings("ArrayRecordComponent")
  public record Payload(byte[] array, int start, int length) {}

  /** Indexed by the low bits of the frame's offset. */
  private final @Nullable Payload[] payloads = new @Nullable Payload[SLOTS];

  private final long[] offsets = new long[SLOTS];
  private final int[] readersLeft = new int[SLOTS];
  private long bytes;

  /**
   * Caches a frame's payload, unless it is null or the cache is full.
   *
   * @param readers the number of readers that will read it
   */
  public synchronized void add(long offset, @Nullable Payload payload, int readers) {
    int slot = (int) offset & SLOTS - 1;
    remove(slot);
    if (payload != null && readers > 0 && bytes + payload.length() <= BYTES_MAX) {
      payloads[slot] = payload;
      offsets[slot] = offset;
      readersLeft[slot] = readers;
      bytes += payload.length();
    }
  }

  /** Takes a frame's payload; null if it is not cached. */
  public synchronized @Nullable Payload take(long offset) {
    int slot = (int) offset & SLOTS - 1;
    if (offsets[slot] != offset) {
      return null;
    }
    return --readersLeft[slot] > 0 ? payloads[slot] : remove(slot);
  }

  private @Nullable Payload remove(int slot) {
    Payload removed = payloads[slot];
    if (removed != null) {
      payloads[slot] = null;
      bytes -= removed.length();
    }
    return removed;
  }
}
