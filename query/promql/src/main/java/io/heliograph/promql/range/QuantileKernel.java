package io.heliograph.promql.range;

import io.heliograph.promql.aggregation.Quantiles;
import io.heliograph.promql.evaluation.SampleWindows;
import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.promql.series.FloatSamples;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The kernel of quantile_over_time for windows that overlap. It keeps the window sorted while
 * samples enter and leave it. Confined to one thread.
 */
final class QuantileKernel implements RangeKernel {

  /** With more new samples than this, sorting the window again is faster than inserting them. */
  private static final int INSERTS_MAX = 256;

  private final double[] quantiles;
  private double[] sorted = new double[0];
  private int size;

  /**
   * @param quantiles the quantile for each step, from 0 to 1
   */
  QuantileKernel(double[] quantiles) {
    this.quantiles = quantiles;
  }

  @Override
  public boolean apply(FloatSamples samples, SampleWindows windows, StepValues results) {
    if (IntStream.range(0, samples.size()).anyMatch(i -> Double.isNaN(samples.value(i)))) {
      return false;
    }
    if (sorted.length < samples.size()) {
      sorted = new double[samples.size()];
    }
    int first = 0;
    int end = 0;
    for (int step = windows.active().from(); step < windows.active().to(); step++) {
      if (windows.first(step) >= end || windows.end(step) - end > INSERTS_MAX) {
        sort(samples, windows.first(step), windows.count(step));
      } else {
        for (int i = first; i < windows.first(step); i++) {
          remove(samples.value(i));
        }
        for (int i = end; i < windows.end(step); i++) {
          insert(samples.value(i));
        }
      }
      first = windows.first(step);
      end = windows.end(step);
      if (size > 0) {
        results.set(step, Quantiles.ofSorted(quantiles[step], sorted, size));
      }
    }
    return true;
  }

  private void sort(FloatSamples samples, int first, int count) {
    for (int i = 0; i < count; i++) {
      sorted[i] = samples.value(first + i);
    }
    size = count;
    Arrays.sort(sorted, 0, size);
  }

  private void remove(double value) {
    int index = Arrays.binarySearch(sorted, 0, size, value);
    size--;
    System.arraycopy(sorted, index + 1, sorted, index, size - index);
  }

  private void insert(double value) {
    int found = Arrays.binarySearch(sorted, 0, size, value);
    int index = found < 0 ? -found - 1 : found;
    System.arraycopy(sorted, index, sorted, index + 1, size - index);
    sorted[index] = value;
    size++;
  }
}
