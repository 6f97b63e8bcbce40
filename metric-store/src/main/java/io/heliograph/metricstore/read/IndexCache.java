package io.heliograph.metricstore.read;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.metricstore.block.BlockReader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** An LRU cache of block indexes, bounded in bytes. Thread-safe. */
public final class IndexCache {

  private final long limitBytes;
  private final Object lock = new Object();
  private final Deque<BlockReader> recent = new ArrayDeque<>();

  public IndexCache(long limitBytes) {
    this.limitBytes = limitBytes;
  }

  long limitBytes() {
    return limitBytes;
  }

  /**
   * Loads the indexes of blocks, in their order, until they take {@code bytesMax} or the cache is
   * full. Skips closed and corrupt blocks; a read reports the latter.
   *
   * @return the memory of these indexes
   */
  public long load(List<BlockReader> blocks, long bytesMax) {
    long bytes = 0;
    for (BlockReader block : blocks) {
      if (bytes < Math.min(bytesMax, limitBytes) && block.retain()) {
        try {
          bytes += block.index().sizeBytes();
          used(block);
        } catch (CorruptFileException e) {
          // The block stays without an index.
        } finally {
          block.release();
        }
      }
    }
    return bytes;
  }

  /** Records that a read has used a block's index. */
  void used(BlockReader block) {
    synchronized (lock) {
      recent.remove(block);
      recent.removeIf(BlockReader::isClosed);
      recent.addFirst(block);
      long bytes = 0;
      for (BlockReader other : recent) {
        bytes += other.indexBytes();
      }
      while (bytes > limitBytes && recent.size() > 1) {
        BlockReader last = recent.removeLast();
        bytes -= last.indexBytes();
        last.dropIndex();
      }
    }
  }
}
