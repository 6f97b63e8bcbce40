package io.heliograph.metricstore.read;

import io.heliograph.metricstore.block.PointScan;
import io.heliograph.metricstore.index.SeriesFilter;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.series.NumberBuffer;
import io.heliograph.metricstore.series.PointShape;
import io.heliograph.metricstore.series.PointSummary;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.storage.filter.Filter;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.ObjIntConsumer;

/**
 * One of the places where a read looks: a sealed block, or a generation with its increments and
 * what is in memory. Confined to the reading thread.
 */
public sealed interface ReadSource
    permits SealedSource, GenerationReadSource, ReadSourceWithoutDeleted {

  PointShape shape(int series);

  /** The time of the oldest point of the series here. */
  long firstTime(int series);

  /** The time of the newest point of the series here. */
  long lastTime(int series);

  /** Shows the points of a series in the time range; of equal times the later ones count. */
  void read(int series, boolean withExemplars, Consumer<SeriesPoints> sink);

  /** Appends the points of a series of numbers in the time range to a buffer. */
  void readNumbers(int series, NumberBuffer into);

  /** Identifies the index, and the times of its series that a cached selection covers. */
  IndexKey key();

  /** Shows what the points of a series of numbers in the time range come to. */
  void summaries(int series, SummaryNeed need, Consumer<PointSummary> sink);

  /** Shows the times of a series' points, and perhaps others beyond the time range. */
  void times(int series, Consumer<long[]> sink);

  /** Shows where the points of a series are. Not within {@link #withIndex}. */
  void places(int series, Places sink);

  /** Takes where points are. */
  interface Places {

    /** A row of a block, whatever its times. */
    void stored(PointScan block, int row);

    /** Points that are in no block, whatever their times. */
    void inMemory(SeriesPoints points);
  }

  /** The same place for another thread, whose session it is. */
  ReadSource fork(ReadSession other);

  /** Shows the exemplars of a trace, whatever their time. */
  void exemplarsOfTrace(long traceHigh, long traceLow, Consumer<StoredExemplar> sink);

  /** Runs {@code action} while the index stands still. */
  void withIndex(Consumer<SeriesIndex> action);

  /**
   * Whether the series may have points in the time range of the read. Asked within {@link
   * #withIndex}.
   */
  boolean isInRange(int series);

  /**
   * Shows the series that match and may have points in the time range, while the index stands
   * still.
   */
  default void forEachSeries(Filter filter, ObjIntConsumer<SeriesIndex> visitor) {
    withIndex(index -> forEachSeries(filter, index, series -> visitor.accept(index, series)));
  }

  /** The same within {@link #withIndex}. */
  default void forEachSeries(Filter filter, SeriesIndex index, IntConsumer visitor) {
    SeriesFilter.of(filter, index)
        .forEach(series -> {
          if (isInRange(series)) {
            visitor.accept(series);
          }
        });
  }
}
