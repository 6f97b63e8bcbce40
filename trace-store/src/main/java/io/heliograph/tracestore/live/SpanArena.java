package io.heliograph.tracestore.live;

import io.heliograph.storage.partition.RefCount;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Allocates space for encoded spans in chunks. A span is written once and stays unchanged until the
 * last lease is released, after which its chunk may be reused. Confined to the stripe's lane,
 * except for the leases.
 */
final class SpanArena {

  /** Chunks start small, so that a stripe with few spans uses little memory. */
  private static final int CHUNK_BYTES_MIN = 512;

  private final ChunkPool pool;

  /** The chunks borrowed from the pool. */
  private final List<ByteBuffer> pooled = new ArrayList<>();

  private final RefCount leases = new RefCount(this::returnChunks);
  private ByteBuffer chunk = ByteBuffer.allocate(0);
  private int used;

  /** Creates an arena with one lease, which the caller owns. */
  SpanArena(ChunkPool pool) {
    this.pool = pool;
  }

  /** The leases of the chunks' readers. */
  RefCount leases() {
    return leases;
  }

  private void returnChunks() {
    pooled.forEach(pool::give);
  }

  /** Allocates space for a span in {@link #chunk()} and returns its offset. */
  int reserve(int length) {
    if (length > chunk.capacity() - used) {
      chunk = next(length);
      used = 0;
    }
    used += length;
    return used - length;
  }

  private ByteBuffer next(int length) {
    int wanted = Math.clamp(2L * chunk.capacity(), CHUNK_BYTES_MIN, pool.chunkBytes());
    if (length > wanted || wanted < pool.chunkBytes()) {
      return ByteBuffer.allocate(Math.max(length, wanted));
    }
    ByteBuffer next = pool.take();
    pooled.add(next);
    return next;
  }

  /** The chunk of the most recent allocation. */
  ByteBuffer chunk() {
    return chunk;
  }
}
