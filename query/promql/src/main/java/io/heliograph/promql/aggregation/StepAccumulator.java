package io.heliograph.promql.aggregation;

import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.evaluation.StepValues;

/** Reduces series to one value at each step. Confined to one thread. */
interface StepAccumulator {

  void add(SeriesValues series);

  /** The result. Call this after all series have been added. */
  StepValues values();

  /**
   * An accumulator whose state is a partial result: the floats of several batches can be
   * accumulated separately.
   */
  interface Mergeable<A> extends StepAccumulator {

    /** Adds the partial result of later series, none of which had histograms. */
    void merge(A later);
  }
}
