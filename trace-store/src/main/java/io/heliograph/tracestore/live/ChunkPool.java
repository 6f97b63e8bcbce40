package io.heliograph.tracestore.live;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * A pool of off-heap memory for live spans. Live spans survive young collections, and searches
 * retain them for seconds after a flush. On the heap they would fill the old generation several
 * times per minute, causing a stop-the-world pause each time.
 *
 * <p>A dropped chunk occupies memory until the next full collection. The pool therefore takes back
 * all chunks that searches have retained, and drops only those that have not been needed for a
 * while. Thread-safe.
 */
public final class ChunkPool {

  /** Number of chunks that the live spans may fill. */
  private static final int CHUNKS = 128;

  private static final int CHUNK_BYTES_MIN = 512;
  private static final int CHUNK_BYTES_MAX = 256 << 10;

  private final Deque<ByteBuffer> free = new ArrayDeque<>();
  private final int chunkBytes;

  /** The lowest number of free chunks since the last {@link #trim}. */
  private int unused;

  /**
   * @param liveBytes approximate maximum size of the live spans
   */
  public ChunkPool(long liveBytes) {
    this.chunkBytes = Math.clamp(liveBytes / CHUNKS, CHUNK_BYTES_MIN, CHUNK_BYTES_MAX);
  }

  /** The size of every chunk. */
  int chunkBytes() {
    return chunkBytes;
  }

  /** Returns a chunk with undefined contents. */
  synchronized ByteBuffer take() {
    ByteBuffer chunk = free.pollLast();
    unused = Math.min(unused, free.size());
    return chunk == null ? ByteBuffer.allocateDirect(chunkBytes) : chunk;
  }

  /** Returns a chunk to the pool. The chunk must have no readers left. */
  synchronized void give(ByteBuffer chunk) {
    free.addLast(chunk);
  }

  /** Drops the chunks that have been free since the previous call. */
  public synchronized void trim() {
    for (; unused > 0; unused--) {
      free.removeFirst();
    }
    unused = free.size();
  }
}
