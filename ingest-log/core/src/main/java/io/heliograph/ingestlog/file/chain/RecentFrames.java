package io.heliograph.ingestlog.file.chain;

import io.heliograph.base.process.ProcessBudget;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.file.segment.FrameHeader;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Caches the newest durable frames, so that readers that keep up neither read nor decompress them.
 * A payload is removed once all its readers have taken it, or when newer ones need the space.
 * Thread-safe.
 */
public final class RecentFrames {

  /** The number of cached frames, and thus how far a reader may lag; a power of two. */
  static final int SLOTS = 4096;

  /** Covers the frames that arrive while a busy store writes pages and commits them. */
  private static final long BYTES_MAX = ProcessBudget.OF_THIS_PROCESS.recentFramesBytes();

  /**
   * A cached frame.
   *
   * @param position the frame's byte position in its segment
   * @param frame the frame with its uncompressed payload; null if that is no longer cached
   */
  public record Entry(FrameHeader header, long position, @Nullable IngestFrame frame) {}

  /** Indexed by the low bits of the frame's offset. */
  private final @Nullable Entry[] entries = new @Nullable Entry[SLOTS];

  private final int[] readersLeft = new int[SLOTS];
  private final long bytesMax;
  private long bytes;

  /** No frame below this offset has a cached payload. */
  private long evictedOffset;

  RecentFrames() {
    this(BYTES_MAX);
  }

  RecentFrames(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /**
   * Caches a frame. Frames are added in the order of their offsets.
   *
   * @param readers the number of readers that will take its payload
   */
  public synchronized void add(Entry entry, int readers) {
    long offset = entry.header().offset();
    int slot = slot(offset);
    evictPayload(slot);
    entries[slot] = entry;
    readersLeft[slot] = readers;
    bytes += payloadBytes(entry);
    if (readers == 0 || payloadBytes(entry) > bytesMax) {
      evictPayload(slot);
    }
    evictedOffset = Math.max(evictedOffset, offset - SLOTS + 1);
    while (bytes > bytesMax) {
      evictPayload(slot(evictedOffset++));
    }
  }

  /**
   * Returns the frame at an offset; null if it is not cached.
   *
   * @param kinds the kinds of frames whose payloads the reader takes
   */
  public synchronized @Nullable Entry take(long offset, Set<FrameKind> kinds) {
    int slot = slot(offset);
    Entry entry = entries[slot];
    if (entry == null || entry.header().offset() != offset) {
      return null;
    }
    if (kinds.contains(entry.header().kind()) && --readersLeft[slot] == 0) {
      evictPayload(slot);
    }
    return entry;
  }

  private void evictPayload(int slot) {
    Entry entry = entries[slot];
    if (entry != null && entry.frame() != null) {
      bytes -= payloadBytes(entry);
      entries[slot] = new Entry(entry.header(), entry.position(), null);
    }
  }

  private static int payloadBytes(Entry entry) {
    return entry.frame() == null ? 0 : entry.frame().payloadLength();
  }

  private static int slot(long offset) {
    return (int) offset & SLOTS - 1;
  }
}
