package io.heliograph.query.alert;

import io.heliograph.promql.evaluation.Steps;
import io.heliograph.promql.series.Labels;
import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * A series that an expression gives. Its arrays are to be read only.
 *
 * @param unixMillis the steps at which there is a value, in order
 * @param values as many; 0 where it is a histogram
 */
@SuppressWarnings("ArrayRecordComponent")
public record ValueSeries(Labels labels, long[] unixMillis, double[] values) {

  /** The series of one value per step, NaN where there is none. */
  public static ValueSeries of(Labels labels, Steps steps, double[] values) {
    long[] times = IntStream.range(0, steps.count()).mapToLong(steps::time).toArray();
    return new ValueSeries(labels, times, values).where(step -> !Double.isNaN(values[step]));
  }

  /** The values at some indexes. */
  public ValueSeries where(IntPredicate isChosen) {
    int[] chosen = IntStream.range(0, values.length).filter(isChosen).toArray();
    return new ValueSeries(
        labels,
        Arrays.stream(chosen).mapToLong(i -> unixMillis[i]).toArray(),
        Arrays.stream(chosen).mapToDouble(i -> values[i]).toArray());
  }
}
