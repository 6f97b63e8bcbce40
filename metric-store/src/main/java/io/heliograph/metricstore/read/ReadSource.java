package io.heliograph.metricstore.read;

import io.heliograph.metricstore.block.PointScan;
import io.heliograph.metricstore.index.SeriesFilter;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.series.NumberBuffer;
import io.heliograph.metricstore.series.PointShape;
import io.heliograph.metricstore.series.PointSummary;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import java.util.BitSet;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.ObjIntConsumer;

/**
 * A data source of a read: a sealed block, a generation with its increments and its points in
 * memory, or copies from other shards. Confined to the query thread.
 */
public sealed interface ReadSource
    permits SealedSource, CopiedSource, GenerationReadSource, ReadSourceWithoutDeleted {

  PointShape shape(int series);

  /** Whether the series' points are added to those of other sources with the same time. */
  default boolean isShare(int series) {
    return false;
  }

  /** The time of the series' oldest point in this source. */
  long firstTime(int series);

  /** The time of the series' newest point in this source. */
  long lastTime(int series);

  /** Passes a series' points in the range to the sink. For equal timestamps, the last one wins. */
  void read(int series, boolean withExemplars, Consumer<SeriesPoints> sink);

  /** Appends the points of a series of numbers in the time range to a buffer. */
  void readNumbers(int series, NumberBuffer into);

  /**
   * The block or generation. Sources with the same one and revision have the same series in each
   * row.
   */
  Object identity();

  /** Increases when metadata that arrives late changes the metric of a row. */
  default int revision() {
    return 0;
  }

  /** Passes summaries of a number series' points in the range to the sink. */
  void summaries(int series, SummaryRequest request, Consumer<PointSummary> sink);

  /** Passes a series' timestamps to the sink, possibly including some outside the range. */
  void times(int series, Consumer<long[]> sink);

  /** Reports the locations of a series' points. Must not be called within {@link #withIndex}. */
  void places(int series, Places sink);

  /** Receives the locations of points. */
  interface Places {

    /** Receives a row of a block, regardless of its time range. */
    void stored(PointScan block, int row);

    /** Receives points that are not in a block, regardless of their timestamps. */
    void inMemory(SeriesPoints points);
  }

  /**
   * Reports the points and bytes in the range. Deleted points occupy space until their block is
   * rewritten, so they are included. Must not be called within {@link #withIndex}.
   */
  void usage(UsageSink sink);

  /** Whether a block has deleted points. */
  default boolean hasDeletions() {
    return false;
  }

  /** Returns the same source for another thread's session. */
  ReadSource fork(ReadSession other);

  /** Passes a trace's exemplars to the sink, regardless of their timestamps. */
  void exemplarsOfTrace(long traceHigh, long traceLow, Consumer<StoredExemplar> sink);

  /** Runs {@code action} while the index cannot change. */
  void withIndex(Consumer<SeriesIndex> action);

  /**
   * Processes {@code count} items in slices, each within {@link #withIndex}. Indexing waits for a
   * generation's lock, so it can continue between the slices.
   */
  default void inSlices(int count, SliceAction action) {
    for (int next = 0; next < count; next += SliceAction.LENGTH) {
      int from = next;
      withIndex(index -> action.run(index, from, Math.min(count, from + SliceAction.LENGTH)));
    }
  }

  /** Processes the items {@code [from, to)}. */
  interface SliceAction {

    /** About a millisecond of work. */
    int LENGTH = 4096;

    void run(SeriesIndex index, int from, int to);
  }

  /**
   * Whether the read includes the series, and it may have points in the range. Call it within
   * {@link #withIndex}.
   */
  boolean isInRange(int series);

  /**
   * The matching series that may have points in the range.
   *
   * @param memory is charged with the result
   */
  default BitSet select(Filter filter, SearchBudget memory) {
    BitSet selected = new BitSet();
    withIndex(index -> {
      memory.reserve(index.seriesCount() / Byte.SIZE);
      SeriesFilter.of(filter, index).forEach(selected::set);
    });
    inSlices(
        selected.length(),
        (_, from, to) -> {
          for (int series = from; series < to; series++) {
            if (selected.get(series) && !isInRange(series)) {
              selected.clear(series);
            }
          }
          memory.checkTime();
        });
    return selected;
  }

  /**
   * Visits the matching series that may have points in the range. The index cannot change
   * meanwhile.
   */
  default void forEachSeries(Filter filter, ObjIntConsumer<SeriesIndex> visitor) {
    withIndex(index -> forEachSeries(filter, index, series -> visitor.accept(index, series)));
  }

  /**
   * Visits the matching series that may have points in the range, from within {@link #withIndex}.
   */
  default void forEachSeries(Filter filter, SeriesIndex index, IntConsumer visitor) {
    SeriesFilter.of(filter, index)
        .forEach(series -> {
          if (isInRange(series)) {
            visitor.accept(series);
          }
        });
  }
}
