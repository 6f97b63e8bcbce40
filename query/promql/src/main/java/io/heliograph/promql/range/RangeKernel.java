package io.heliograph.promql.range;

import io.heliograph.promql.evaluation.SampleWindows;
import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.promql.series.FloatSamples;

/**
 * Evaluates a range function at all steps of a series at once. This is the fast path for common
 * series: floats only, no deltas, one start time and no range modifier. Its results are
 * bit-identical to those of the {@link RangeFunction} of the same name, which handles all other
 * series. Confined to one thread.
 */
@FunctionalInterface
interface RangeKernel {

  /**
   * Sets the values of all steps; or sets none and returns false if it cannot handle the series.
   */
  boolean apply(FloatSamples samples, SampleWindows windows, StepValues results);
}
