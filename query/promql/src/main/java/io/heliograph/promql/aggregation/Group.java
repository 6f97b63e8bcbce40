package io.heliograph.promql.aggregation;

import io.heliograph.promql.evaluation.SeriesValues;
import java.util.function.Consumer;

/** Series that an aggregation makes one series of, or a few. Confined to one thread. */
interface Group {

  void add(SeriesValues series);

  /** Gives the result, once all were added. */
  void give(Consumer<SeriesValues> sink);
}
