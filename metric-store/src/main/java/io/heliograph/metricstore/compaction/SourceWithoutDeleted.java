package io.heliograph.metricstore.compaction;

import io.heliograph.metricstore.deletion.DeletedPoints;
import io.heliograph.metricstore.deletion.PointDeletion;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.series.SeriesPoints;
import java.util.ArrayList;
import java.util.List;

/** A source without its deleted points. Confined to one thread. */
public final class SourceWithoutDeleted implements MergeSource {

  private final MergeSource source;
  private final DeletedPoints deleted;

  private SourceWithoutDeleted(MergeSource source, DeletedPoints deleted) {
    this.source = source;
    this.deleted = deleted;
  }

  /** Wraps a source, or returns it unchanged if there are no deletions. */
  public static MergeSource of(MergeSource source, List<PointDeletion> deletions) {
    return deletions.isEmpty()
        ? source
        : new SourceWithoutDeleted(source, new DeletedPoints(deletions, source.index()));
  }

  @Override
  public SeriesIndex index() {
    return source.index();
  }

  @Override
  public boolean hasPoints(int series) {
    return source.hasPoints(series);
  }

  @Override
  public SeriesPoints read(int series) {
    SeriesPoints all = source.read(series);
    List<SeriesPoints> remaining = new ArrayList<>();
    deleted.forEachRemaining(series, all, remaining::add);
    return SeriesPoints.join(all.shape(), remaining);
  }
}
