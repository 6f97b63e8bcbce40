package io.heliograph.tracestore.live;

import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;

/**
 * A pool of off-heap memory for live spans. Live spans survive young collections, and searches
 * retain them for seconds after a flush. On the heap they would fill the old generation several
 * times per minute, causing a stop-the-world pause each time. Thread-safe.
 */
public final class ChunkPool {

  /** Number of chunks that the live spans may fill, and maximum number of free chunks retained. */
  private static final int CHUNKS = 128;

  private static final int CHUNK_BYTES_MIN = 512;
  private static final int CHUNK_BYTES_MAX = 256 << 10;

  private final Queue<ByteBuffer> free = new ArrayBlockingQueue<>(CHUNKS);
  private final int chunkBytes;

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
  ByteBuffer take() {
    ByteBuffer chunk = free.poll();
    return chunk == null ? ByteBuffer.allocateDirect(chunkBytes) : chunk;
  }

  /** Returns a chunk to the pool. The chunk must have no readers left. */
  void give(ByteBuffer chunk) {
    // If the pool is full, the garbage collector frees the chunk.
    boolean ignored = free.offer(chunk);
  }
}
