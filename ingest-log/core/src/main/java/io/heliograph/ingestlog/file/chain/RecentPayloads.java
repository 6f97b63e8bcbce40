package io.heliograph.ingestlog.file.chain;

import org.jspecify.annotations.Nullable;

/**
 * Payloads that were stored compressed a moment ago, for readers that follow closely: they needn't
 * decompress them. Each is kept until all have taken it. Thread-safe.
 */
public final class RecentPayloads {

  /** Payloads that are kept, and how far a reader may be behind; a power of two. */
  private static final int SLOTS = 256;

  private static final long BYTES_MAX = 8 << 20;

  /** Where a frame's payload is. */
  // The array is passed on, never compared.
  @SuppressWarnings("ArrayRecordComponent")
  public record Payload(byte[] array, int start, int length) {}

  /** By the low bits of the frame's offset. */
  private final @Nullable Payload[] payloads = new @Nullable Payload[SLOTS];

  private final long[] offsets = new long[SLOTS];
  private final int[] takersLeft = new int[SLOTS];
  private long bytes;

  /**
   * Keeps a frame's payload, if there is one and there aren't too many bytes.
   *
   * @param takers readers that want it
   */
  public synchronized void add(long offset, @Nullable Payload payload, int takers) {
    int slot = (int) offset & SLOTS - 1;
    remove(slot);
    if (payload != null && takers > 0 && bytes + payload.length() <= BYTES_MAX) {
      payloads[slot] = payload;
      offsets[slot] = offset;
      takersLeft[slot] = takers;
      bytes += payload.length();
    }
  }

  /** Takes a frame's payload; null if it isn't here. */
  public synchronized @Nullable Payload take(long offset) {
    int slot = (int) offset & SLOTS - 1;
    if (offsets[slot] != offset) {
      return null;
    }
    return --takersLeft[slot] > 0 ? payloads[slot] : remove(slot);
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
