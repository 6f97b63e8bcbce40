package io.heliograph.metricstore.compaction;

import io.heliograph.metricstore.block.BlockReader;
import io.heliograph.metricstore.deletion.DeletedPoints;
import io.heliograph.metricstore.deletion.PointDeletion;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.series.SeriesPoints;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** A source without its deleted points. Confined to one thread. */
public final class SourceWithoutDeleted implements MergeSource {

  private final MergeSource source;
  private final DeletedPoints deleted;

  private SourceWithoutDeleted(MergeSource source, DeletedPoints deleted) {
    this.source = source;
    this.deleted = deleted;
  }

  /** A sealed block as a source. */
  public static MergeSource of(BlockReader block, List<PointDeletion> deletions) {
    MergeSource source = new BlockSource(block);
    // Rules read parts out of order, so they need the store's cache.
    return deletions.isEmpty()
        ? source
        : new SourceWithoutDeleted(source, new DeletedPoints(deletions, block.index()));
  }

  @Override
  public SeriesIndex index() {
    return source.index();
  }

  @Override
  public IntStream series() {
    return source.series();
  }

  @Override
  public SeriesPoints read(int series) {
    SeriesPoints all = source.read(series);
    List<SeriesPoints> remaining = new ArrayList<>();
    deleted.forEachRemaining(series, all, remaining::add);
    return SeriesPoints.join(all.shape(), remaining);
  }
}
