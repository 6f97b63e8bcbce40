package io.heliograph.metricstore;

import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.index.SeriesTotals;
import io.heliograph.metricstore.read.DistinctSeries;
import io.heliograph.metricstore.read.ReadSession;
import io.heliograph.metricstore.read.ReadSource;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.page.RowSet;
import java.util.Arrays;
import java.util.List;
import java.util.function.ObjIntConsumer;

/** Counts the distinct series of a read by their parts. Confined to the query thread. */
final class PartCounts {

  /** Receives the counts of one index. */
  @FunctionalInterface
  interface Visitor {

    /**
     * @param seriesOfPart by kind, without the series of earlier indexes
     */
    void counted(SeriesIndex index, List<SeriesTotals> seriesOfPart);
  }

  private final ReadSession session;
  private final Filter filter;
  private final List<PartKind> kinds;
  private final DistinctSeries distinct;

  /**
   * @param kinds the kinds of parts to count
   */
  PartCounts(ReadSession session, Filter filter, List<PartKind> kinds) {
    this.session = session;
    this.filter = filter;
    this.kinds = kinds;
    this.distinct = new DistinctSeries(session.budget());
  }

  /**
   * Counts the next source. The visitor is called only if it has new series.
   *
   * @param rows is called for each matching series, even if an earlier source had it
   */
  void count(ReadSource source, ObjIntConsumer<SeriesIndex> rows, Visitor visitor) {
    boolean areUnique = session.hasUniqueSeries();
    try (SearchBudget memory = session.budget().branch()) {
      source.withIndex(index -> {
        memory.reserve(index.seriesCount() / Byte.SIZE);
        RowSet counted = RowSet.none(index.seriesCount());
        source.forEachSeries(
            filter,
            index,
            series -> {
              rows.accept(index, series);
              if (areUnique || distinct.add(index, series)) {
                counted.add(series);
              }
            });
        if (!counted.isEmpty()) {
          visitor.counted(
              index,
              PartKind.all().stream().map(kind -> totals(index, kind, counted, memory)).toList());
        }
      });
    }
  }

  private SeriesTotals totals(
      SeriesIndex index, PartKind kind, RowSet counted, SearchBudget memory) {
    if (!kinds.contains(kind)) {
      return new SeriesTotals(new int[0]);
    }
    memory.reserve((long) Integer.BYTES * index.partCount(kind));
    int[] counts = new int[index.partCount(kind)];
    if (counted.isFull()) {
      Arrays.setAll(counts, part -> index.seriesCount(kind, part));
    } else {
      for (int series = counted.next(0); series >= 0; series = counted.next(series + 1)) {
        counts[index.ordinal(kind, series)]++;
      }
    }
    return new SeriesTotals(counts);
  }
}
