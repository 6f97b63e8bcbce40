package io.heliograph.promql.aggregation;

import io.heliograph.promql.evaluation.Notes;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.promql.histogram.CompensatedSum;
import io.heliograph.promql.histogram.FloatHistogram;
import io.heliograph.promql.histogram.HistogramSum;
import io.heliograph.promql.series.Labels;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Sum or average of numbers or of histograms. Confined to one thread. */
public final class Sum {

  private final boolean isAverage;
  private final Notes notes;
  private final @Nullable Mean[] means;
  private final @Nullable CompensatedSum[] sums;
  private final @Nullable HistogramSum[] histograms;

  /** Where histograms with different kinds of buckets met. */
  private final boolean[] isRefused;

  Sum(int steps, boolean isAverage, Notes notes) {
    this.isAverage = isAverage;
    this.notes = notes;
    this.means = new Mean[isAverage ? steps : 0];
    this.sums = new CompensatedSum[isAverage ? 0 : steps];
    this.histograms = new HistogramSum[steps];
    this.isRefused = new boolean[steps];
  }

  /** Evaluates the counters of one series, at least one, each by itself, and adds the results. */
  public static <T> StepValues ofCounters(
      Labels labels, List<T> counters, Function<T, StepValues> evaluation, Notes notes) {
    List<StepValues> values = counters.stream().map(evaluation).toList();
    Reduction sum = Reduction.sum(labels, values.getFirst().steps(), false, notes);
    values.forEach(one -> sum.add(new SeriesValues(labels, false, one)));
    return sum.values();
  }

  void add(Labels ofSeries, StepValues values, int step) {
    if (values.isHistogram(step)) {
      add(ofSeries, values.histogramAt(step), step);
    } else if (isAverage) {
      Mean mean = means[step];
      if (mean == null) {
        mean = new Mean();
        means[step] = mean;
      }
      mean.add(values.floatAt(step));
    } else {
      CompensatedSum sum = sums[step];
      if (sum == null) {
        sum = new CompensatedSum();
        sums[step] = sum;
      }
      sum.add(values.floatAt(step));
    }
  }

  private void add(Labels ofSeries, FloatHistogram histogram, int step) {
    HistogramSum sum = histograms[step];
    if (sum == null) {
      histograms[step] = new HistogramSum(histogram);
    } else if (sum.accepts(histogram)) {
      sum.add(histogram);
    } else if (!isRefused[step]) {
      notes.mixedSchemas(ofSeries);
      isRefused[step] = true;
    }
  }

  void set(StepValues values, int step) {
    HistogramSum histogram = histograms[step];
    Mean mean = isAverage ? means[step] : null;
    CompensatedSum sum = isAverage ? null : sums[step];
    if (histogram != null && (mean != null || sum != null)) {
      notes.warn("encountered a mix of histograms and floats for aggregation");
    } else if (histogram != null && !isRefused[step]) {
      notes.summed(histogram, "aggregation");
      values.set(step, isAverage ? histogram.average() : histogram.total());
    } else if (mean != null) {
      values.set(step, mean.value());
    } else if (sum != null) {
      values.set(step, sum.value());
    }
  }
}
