package io.heliograph.logql.metric;

import io.heliograph.promql.evaluation.Steps;
import io.heliograph.promql.series.FloatSamples;
import io.heliograph.promql.series.HistogramSamples;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.StoredSeries;
import io.heliograph.storage.budget.Reservation;
import java.util.Arrays;

/** A series that a range aggregation makes of lines. Confined to one thread. */
final class RangeSeries {

  private static final int SERIES_BYTES = 1_000;
  private static final int SAMPLE_BYTES = 36;

  private final WindowTimes times;
  private final SlidingWindow window;
  private final Reservation memory;

  /** Steps with a value, ascending. */
  private int[] steps = new int[4];

  private double[] values = new double[4];
  private int size;

  /** The first step whose value is not known yet. */
  private int next;

  RangeSeries(WindowTimes times, SlidingWindow window, Reservation memory) {
    this.times = times;
    this.window = window;
    this.memory = memory;
  }

  /**
   * Adds a line, which is no older than those before.
   *
   * @param first step whose range has it
   * @param behind the first later one whose range hasn't
   */
  void add(int first, int behind, long unixNanos, double value) {
    decideUpTo(first);
    window.add(behind, unixNanos, value);
    memory.growTo(SERIES_BYTES + window.sizeBytes() + (long) SAMPLE_BYTES * steps.length);
  }

  /** No more lines come for the steps before {@code step}. */
  private void decideUpTo(int step) {
    window.moveTo(next);
    while (next < step && !window.isEmpty()) {
      if (size == steps.length) {
        steps = Arrays.copyOf(steps, 2 * size);
        values = Arrays.copyOf(values, 2 * size);
      }
      steps[size] = next;
      values[size++] = window.value(times.end(next));
      window.moveTo(++next);
    }
    next = Math.max(next, step);
  }

  /** The series, with a sample at each step whose range has lines. */
  StoredSeries finished(Labels labels, Steps query) {
    decideUpTo(times.steps());
    long[] millis = new long[size];
    Arrays.setAll(millis, i -> query.start() + steps[i] * query.interval());
    return new StoredSeries(
        labels, new FloatSamples(millis, Arrays.copyOf(values, size), 0), HistogramSamples.NONE);
  }
}
