package io.heliograph.metricstore.state;

import io.heliograph.base.process.ProcessBudget;
import java.util.List;

/** The charge for writing a block, from the sizes of its sources. Close it afterwards. */
record MergeMemory(long bytes) implements AutoCloseable {
  private static final String TAG = "metric blocks";

  /** The orders of the series and of their parts. */
  private static final int SERIES_BYTES = 48;

  /** The index of the source, the trace IDs and their order, and the encoded index. */
  private static final int EXEMPLAR_BYTES = 250;

  /** The buffers of the writer, and of each source. */
  private static final int BLOCK_BYTES = 4 << 20;

  static MergeMemory ofCheckpoint(int series, int points) {
    return charge(BLOCK_BYTES + (long) Integer.BYTES * (4L * series + points));
  }

  static MergeMemory ofMerge(List<OpenBlock> sources) {
    long series =
        sources.stream().mapToLong(block -> block.reader().summary().seriesCount()).max().orElse(0);
    return charge(
        BLOCK_BYTES
            + sources.size() * Math.min(BLOCK_BYTES, SERIES_BYTES * series)
            + SERIES_BYTES * series
            + EXEMPLAR_BYTES * exemplars(sources));
  }

  static long exemplars(List<OpenBlock> blocks) {
    return blocks.stream().mapToLong(block -> block.reader().summary().exemplarCount()).sum();
  }

  private static MergeMemory charge(long bytes) {
    ProcessBudget.MEMORY.charge(TAG, bytes);
    return new MergeMemory(bytes);
  }

  @Override
  public void close() {
    ProcessBudget.MEMORY.release(TAG, bytes);
  }
}
