package io.heliograph.promql.aggregation;

import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.promql.histogram.HistogramSum;
import java.util.BitSet;
import java.util.Map;

/**
 * The partial result of an aggregation for one group. Each array has one element per step, and is
 * shared with the accumulator that it came from.
 */
// Merged once and never compared.
@SuppressWarnings("ArrayRecordComponent")
public sealed interface AccumulatorState {

  /** The number of values. */
  record Counts(int[] counts) implements AccumulatorState {}

  /** For {@code min} and {@code max}. */
  record Extremes(StepValues values) implements AccumulatorState {}

  /**
   * For {@code stddev} and {@code stdvar}.
   *
   * @param squares the sums of the squared distances from the mean
   */
  record Moments(int[] counts, double[] means, double[] squares) implements AccumulatorState {}

  /**
   * For {@code sum} and {@code avg}.
   *
   * @param lost the rounding errors of {@code sums}
   * @param counts the numbers of floats
   * @param histograms the histogram sums, keyed by step
   * @param rejected the steps at which histograms with incompatible schemas were added
   * @param metricName the metric name of the first series with histograms, for warnings
   */
  record Sums(
      double[] sums,
      double[] lost,
      int[] counts,
      Map<Integer, HistogramSum.State> histograms,
      BitSet rejected,
      String metricName)
      implements AccumulatorState {}
}
