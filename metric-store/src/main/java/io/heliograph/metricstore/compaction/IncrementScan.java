package io.heliograph.metricstore.compaction;

import io.heliograph.base.process.ProcessBudget;
import io.heliograph.metricstore.block.PointScan;
import io.heliograph.metricstore.deletion.DeletedPoints;
import io.heliograph.metricstore.deletion.PointDeletion;
import io.heliograph.metricstore.head.Generation;
import io.heliograph.metricstore.series.PointShape;
import io.heliograph.metricstore.series.SeriesPoints;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** Reads an increment by series, without deleted points. Confined to one thread. */
final class IncrementScan {

  /** The rows of one metric and resource are read in any order. Each takes 32 bytes. */
  private static final long ROW_CACHE_BYTES =
      Math.min(16 << 20, ProcessBudget.OF_THIS_PROCESS.heapBytes() / 160);

  private final Generation generation;
  private final PointScan scan;
  private final DeletedPoints deleted;

  IncrementScan(Generation generation, StoredIncrement increment) {
    this.generation = generation;
    // Each metric's series numbers are spread over the whole lookup of rows.
    long lookupBytes = (long) Integer.BYTES * generation.whileLocked(generation::seriesCount);
    scan = PointScan.forMerge(increment.block(), lookupBytes + ROW_CACHE_BYTES);
    deleted = generation.whileLocked(() -> new DeletedPoints(increment.deletions(), generation));
  }

  /** Adds the numbers of the increment's series, including those whose points are deleted. */
  void addNumbers(BitSet target) {
    scan.index().addNumbers(target);
  }

  /**
   * The points of a series in several increments, in time order.
   *
   * @param scans oldest first
   */
  static SeriesPoints read(List<IncrementScan> scans, int series, PointShape shape) {
    List<SeriesPoints> pieces = new ArrayList<>(scans.size());
    for (IncrementScan scan : scans) {
      scan.addPieces(series, shape, pieces);
    }
    return SeriesPoints.join(shape, pieces);
  }

  private void addPieces(int series, PointShape shape, List<SeriesPoints> pieces) {
    int row = scan.index().rowOf(series);
    if (row >= 0) {
      SeriesPoints points = scan.read(row, shape, true);
      if (points.hasExemplars() && !deleted.isEmpty()) {
        points = generation.whileLocked(() -> deleted.exemplarsOf(series)).removeFrom(points);
      }
      DeletedPoints.forEachRemaining(deletionsOf(series), points, pieces::add);
    }
  }

  private List<PointDeletion> deletionsOf(int series) {
    return deleted.isEmpty() ? List.of() : generation.whileLocked(() -> deleted.of(series));
  }
}
