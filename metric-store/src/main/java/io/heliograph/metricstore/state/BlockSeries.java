package io.heliograph.metricstore.state;

import io.heliograph.metricstore.block.BlockIndex;
import io.heliograph.metricstore.block.PointScan;
import io.heliograph.metricstore.deletion.DeletedExemplars;
import io.heliograph.metricstore.deletion.DeletedPoints;
import io.heliograph.metricstore.deletion.PointDeletion;
import io.heliograph.metricstore.head.Generation;
import io.heliograph.metricstore.index.SeriesIndex;
import java.util.List;
import java.util.Optional;

/**
 * The series of a block. Reading a generation's index blocks ingestion, so it is done in small
 * batches of series. Immutable.
 *
 * @param generation the generation of an increment; empty for a sealed block, which has its own
 *     index
 */
public record BlockSeries(OpenBlock block, Optional<Generation> generation) {

  private static final int BATCH_SERIES = 1 << 12;

  /** Receives a series with the time range of its points in the block. */
  @FunctionalInterface
  public interface Visitor {

    /** Returns false to stop the iteration. */
    boolean series(SeriesIndex index, int series, long firstTime, long lastTime);
  }

  /** The points of this block that the deletions remove. */
  public DeletedPoints deletedBy(List<PointDeletion> deletions) {
    lock();
    try {
      return new DeletedPoints(deletions, index());
    } finally {
      unlock();
    }
  }

  /** Whether any of the deletions may remove points or exemplars. */
  boolean isHitBy(List<PointDeletion> deletions) {
    if (deletions.isEmpty()) {
      return false;
    }
    DeletedPoints deleted = deletedBy(deletions);
    return !forEach((index, series, first, last) -> !deleted.hits(series, first, last))
        || losesExemplarsTo(deletions);
  }

  /** Whether any of the deletions removes an exemplar without its point. */
  boolean losesExemplarsTo(List<PointDeletion> deletions) {
    if (block.reader().summary().exemplarCount() == 0
        || deletions.stream().noneMatch(PointDeletion::selectsExemplars)) {
      return false;
    }
    DeletedPoints deleted = deletedBy(deletions);
    PointScan scan = PointScan.forMerge(block.reader());
    for (int row = 0; row < scan.index().seriesCount(); row++) {
      if (scan.hasExemplars(row)) {
        DeletedExemplars exemplars =
            exemplarsOf(deleted, generation.isPresent() ? scan.index().number(row) : row);
        if (!exemplars.isEmpty() && scan.hasExemplar(row, exemplars::has)) {
          return true;
        }
      }
    }
    return false;
  }

  private DeletedExemplars exemplarsOf(DeletedPoints deleted, int series) {
    lock();
    try {
      return index().isDefined(series) ? deleted.exemplarsOf(series) : DeletedExemplars.NONE;
    } finally {
      unlock();
    }
  }

  /** Visits the series whose definition is known. Returns false if the visitor stopped early. */
  public boolean forEach(Visitor visitor) {
    BlockIndex rows = block.reader().index();
    for (int from = 0; from < rows.seriesCount(); from += BATCH_SERIES) {
      lock();
      try {
        if (!forEach(rows, from, Math.min(from + BATCH_SERIES, rows.seriesCount()), visitor)) {
          return false;
        }
      } finally {
        unlock();
      }
    }
    return true;
  }

  private boolean forEach(BlockIndex rows, int from, int to, Visitor visitor) {
    SeriesIndex index = index();
    for (int row = from; row < to; row++) {
      int series = generation.isPresent() ? rows.number(row) : row;
      if (index.isDefined(series)
          && !visitor.series(index, series, rows.firstTime(row), rows.lastTime(row))) {
        return false;
      }
    }
    return true;
  }

  private SeriesIndex index() {
    return generation.isPresent() ? generation.get() : block.reader().index();
  }

  private void lock() {
    generation.ifPresent(known -> known.readLock().lock());
  }

  private void unlock() {
    generation.ifPresent(known -> known.readLock().unlock());
  }
}
