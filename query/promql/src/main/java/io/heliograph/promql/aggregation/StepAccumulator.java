package io.heliograph.promql.aggregation;

import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.evaluation.StepValues;

/** Reduces series to one value at each step. Confined to one thread. */
interface StepAccumulator {

  void add(SeriesValues series);

  /** The result. Call this after all series have been added. */
  StepValues values();

  /** An accumulator whose series can be accumulated in separate parts: batches or shards. */
  interface Mergeable extends StepAccumulator {

    /** The partial result. No series may be added afterwards. */
    AccumulatorState state();

    /** Adds the partial result of later series, from an accumulator of the same class. */
    void merge(AccumulatorState later);

    /** As {@link #merge}, within one server, where a state with all steps may not be needed. */
    default void absorb(Mergeable later) {
      merge(later.state());
    }
  }
}
