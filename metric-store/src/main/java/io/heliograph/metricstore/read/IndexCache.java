package io.heliograph.metricstore.read;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.metricstore.block.BlockReader;
import java.util.List;

/** An LRU cache of block indexes, bounded in bytes. Thread-safe. */
public final class IndexCache {

  private final long limitBytes;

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
          bytes += block.index().load(Math.min(bytesMax, limitBytes) - bytes);
        } catch (CorruptFileException e) {
          // The block stays without an index.
        } finally {
          block.release();
        }
      }
    }
    return bytes;
  }
}
