package io.heliograph.promql.range;

import io.heliograph.promql.evaluation.SampleWindows;
import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.promql.series.FloatSamples;

/**
 * A range function at all steps of a series at once, for the usual series: floats only, no deltas,
 * one start time, plain range ends. Its results have the same bits as those of the {@link
 * RangeFunction} of the same name, which handles all other series. Confined to one thread.
 */
@FunctionalInterface
interface RangeKernel {

  /**
   * Sets the values of all steps; or sets none and returns false if it cannot handle the series.
   */
  boolean apply(FloatSamples samples, SampleWindows windows, StepValues results);
}
