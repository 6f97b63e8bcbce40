package io.heliograph.metricstore.read;

import io.heliograph.metricstore.block.BlockSummary;
import io.heliograph.metricstore.block.PointScan;
import io.heliograph.metricstore.block.RowUsage;

/** Receives the points and bytes of a {@link ReadSource}, block by block. */
public interface UsageSink extends RowUsage.Visitor {

  /**
   * Offers a block that is entirely inside the range.
   *
   * @return true if the sink has counted it, and does not need its rows
   */
  default boolean addWhole(BlockSummary block) {
    return false;
  }

  /** Adds the part of a block that is in the session's range. */
  default void addBlock(PointScan block, ReadSession session) {
    long start = session.startUnixNanos();
    long end = session.endUnixNanos();
    BlockSummary summary = block.block().summary();
    if (!summary.isWithin(start, end) || !addWhole(summary)) {
      RowUsage.forEach(block, start, end, this);
    }
  }

  /** Adds points that are not in a block, and so have no size. */
  default void addInMemory(int series, int points) {
    add(groupOf(series), points, 0, false);
  }
}
