package io.heliograph.promql.aggregation;

import io.heliograph.promql.evaluation.SeriesValues;
import java.util.function.Consumer;

/** The series of one aggregation group. Confined to one thread. */
interface Group {

  void add(SeriesValues series);

  /** Emits the result. Call this after all series have been added. */
  void give(Consumer<SeriesValues> sink);
}
