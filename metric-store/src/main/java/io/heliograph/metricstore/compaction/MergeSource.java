package io.heliograph.metricstore.compaction;

import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.series.SeriesPoints;
import java.util.stream.IntStream;

/** The input of a merge: a sealed block or an ended generation. */
public interface MergeSource {

  SeriesIndex index();

  /** The series that have points here, or had some before a deletion, in ascending order. */
  IntStream series();

  /** Reads a series' points with their exemplars, in time order. */
  SeriesPoints read(int series);
}
