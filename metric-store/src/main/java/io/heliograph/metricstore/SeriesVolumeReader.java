package io.heliograph.metricstore;

import io.heliograph.metricstore.block.BlockSummary;
import io.heliograph.metricstore.read.ReadSession;
import io.heliograph.metricstore.read.ReadSource;
import io.heliograph.metricstore.read.UsageSink;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Sums the points and bytes in a range. A block that counts entirely has both in its summary, so
 * rows are read only at the ends of the range, or if series are hidden. Confined to the query
 * thread.
 */
final class SeriesVolumeReader implements UsageSink {

  private final ReadSession session;

  /** The included series of the current source; null for all. */
  private @Nullable BitSet included;

  private double points;
  private double sizeBytes;

  SeriesVolumeReader(ReadSession session) {
    this.session = session;
  }

  SeriesVolume read() {
    session.untilBudgetEnds(() -> session.forEachSource(this::add));
    return new SeriesVolume(
        Math.round(points), Math.round(sizeBytes), session.statistics().warnings());
  }

  private void add(ReadSource source) {
    try (SearchBudget memory = session.budget().branch()) {
      included =
          session.includesAll() && !source.hasDeletions()
              ? null
              : source.select(Filter.ALL, memory);
      source.usage(this);
    }
  }

  @Override
  public int groupOf(int series) {
    return included == null || included.get(series) ? 0 : -1;
  }

  @Override
  public boolean addWhole(BlockSummary block) {
    if (included != null) {
      return false;
    }
    points += (double) block.pointCount();
    sizeBytes += (double) block.sizeBytes();
    return true;
  }

  @Override
  public void add(int group, double morePoints, double moreBytes, boolean isCut) {
    points += morePoints;
    sizeBytes += moreBytes;
  }
}
