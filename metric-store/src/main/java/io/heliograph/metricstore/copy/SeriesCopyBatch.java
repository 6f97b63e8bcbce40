package io.heliograph.metricstore.copy;

import io.heliograph.metricstore.block.ChunkBatchWriter;
import io.heliograph.metricstore.index.PartKind;
import java.util.List;

/**
 * Copies of some series, with their points encoded as in a block. Immutable; the arrays must not be
 * modified.
 *
 * @param parts the parts of the series' identities, of all kinds
 * @param timeColumns the encoded time columns; see {@link ChunkBatchWriter#timeColumns}
 */
public record SeriesCopyBatch(List<byte[]> parts, List<byte[]> timeColumns, List<Entry> series) {

  /**
   * One series.
   *
   * @param parts indexes into the batch's parts, by {@link PartKind}
   * @param firstUnixNanos the oldest point in the blocks that were read, possibly before the range
   * @param lastUnixNanos the newest point in these blocks, possibly after the range
   * @param chunk the points; empty if there are none or they were not requested
   * @param timeColumns the timestamps, if only they were requested
   */
  // Read in place and never compared.
  @SuppressWarnings("ArrayRecordComponent")
  public record Entry(
      int[] parts, long firstUnixNanos, long lastUnixNanos, byte[] chunk, int[] timeColumns) {}
}
