package io.heliograph.metricstore.state;

import io.heliograph.metricstore.block.BlockIndex;
import io.heliograph.metricstore.deletion.DeletedPoints;
import io.heliograph.metricstore.deletion.Deletion;
import io.heliograph.metricstore.head.Generation;
import io.heliograph.metricstore.index.SeriesIndex;
import java.util.List;
import java.util.Optional;

/**
 * The series of a block. Frames are not applied while its generation's index is looked at, which is
 * done a few series at a time. Immutable.
 *
 * @param generation whose increment the block is; a sealed block has an index of its own
 */
public record BlockSeries(HeldBlock block, Optional<Generation> generation) {

  private static final int AT_ONCE = 1 << 12;

  /** Sees a series with the times of its points in the block. */
  @FunctionalInterface
  public interface Visitor {

    /** Returns false if no other needs to be shown. */
    boolean series(SeriesIndex index, int series, long firstTime, long lastTime);
  }

  /** The points that deletions hit here. */
  public DeletedPoints deletedBy(List<Deletion> deletions) {
    lock();
    try {
      return new DeletedPoints(deletions, index());
    } finally {
      unlock();
    }
  }

  /** Whether a deletion may have hit points. */
  boolean isHitBy(List<Deletion> deletions) {
    if (deletions.isEmpty()) {
      return false;
    }
    try {
      DeletedPoints deleted = deletedBy(deletions);
      return !forEach((index, series, first, last) -> !deleted.hits(series, first, last));
    } finally {
      // The indexes of months don't fit in memory.
      block.reader().dropIndex();
    }
  }

  /** Shows the series whose definition is known; false if the visitor has ended it. */
  public boolean forEach(Visitor visitor) {
    BlockIndex rows = block.reader().index();
    for (int from = 0; from < rows.seriesCount(); from += AT_ONCE) {
      lock();
      try {
        if (!forEach(rows, from, Math.min(from + AT_ONCE, rows.seriesCount()), visitor)) {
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
