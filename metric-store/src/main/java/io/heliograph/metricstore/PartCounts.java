package io.heliograph.metricstore;

import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.index.SeriesTotals;
import io.heliograph.metricstore.read.DistinctSeries;
import io.heliograph.metricstore.read.ReadSession;
import io.heliograph.metricstore.read.ReadSource;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import java.util.List;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;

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
   * Counts the next source.
   *
   * @param rows is called for each matching series, even if an earlier source had it
   */
  void count(ReadSource source, ObjIntConsumer<SeriesIndex> rows, Visitor visitor) {
    boolean areUnique = session.hasUniqueSeries();
    PartKind[] counted = kinds.toArray(PartKind[]::new);
    try (SearchBudget memory = session.budget().branch()) {
      source.withIndex(index -> {
        int[][] counts = new int[PartKind.COUNT][0];
        for (PartKind kind : counted) {
          memory.reserve((long) Integer.BYTES * index.partCount(kind));
          counts[kind.index()] = new int[index.partCount(kind)];
        }
        source.forEachSeries(
            filter,
            index,
            series -> {
              rows.accept(index, series);
              if (areUnique || distinct.add(index, series)) {
                for (PartKind kind : counted) {
                  counts[kind.index()][index.ordinal(kind, series)]++;
                }
              }
            });
        visitor.counted(index, Stream.of(counts).map(SeriesTotals::new).toList());
      });
    }
  }
}
