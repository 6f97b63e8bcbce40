package io.heliograph.promql.aggregation;

import io.heliograph.promql.evaluation.AnnotationReporter;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.promql.histogram.CompensatedSum;
import io.heliograph.promql.histogram.FloatHistogram;
import io.heliograph.promql.histogram.HistogramSum;
import io.heliograph.promql.series.Labels;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Sum or average of numbers or of histograms. Confined to one thread. */
public final class Sum implements StepAccumulator.Mergeable {

  private final boolean isAverage;
  private final AnnotationReporter notes;

  /** With {@link #lost}, a {@link CompensatedSum} for each step; scaled as in {@link Mean}. */
  private final double[] sums;

  private final double[] lost;
  private final int[] counts;

  /** Empty until the first histogram is added. */
  private @Nullable HistogramSum[] histograms = new HistogramSum[0];

  /** The steps at which histograms with incompatible schemas were added. */
  private final BitSet rejected = new BitSet(0);

  /** The metric of the first series with histograms. */
  private String metricName = "";

  Sum(int steps, boolean isAverage, AnnotationReporter notes) {
    this.isAverage = isAverage;
    this.notes = notes;
    this.sums = new double[steps];
    this.lost = new double[steps];
    this.counts = new int[steps];
  }

  /** Evaluates each of a series' counters (at least one) separately, and sums the results. */
  public static <T> StepValues ofCounters(
      Labels labels,
      List<T> counters,
      Function<T, StepValues> evaluation,
      AnnotationReporter notes) {
    List<StepValues> values = counters.stream().map(evaluation).toList();
    Sum sum = new Sum(values.getFirst().steps(), false, notes);
    values.forEach(one -> sum.add(new SeriesValues(labels, false, one)));
    return sum.values();
  }

  @Override
  public void add(SeriesValues series) {
    StepValues values = series.values();
    double scale = isAverage ? Mean.SCALE : 1;
    for (int step = 0; step < sums.length; step++) {
      if (values.isFloat(step)) {
        addFloat(step, values.floatAt(step) * scale);
        counts[step]++;
      }
    }
    for (int step = 0; values.hasHistograms() && step < sums.length; step++) {
      if (values.isHistogram(step)) {
        addHistogram(series.labels(), values.histogramAt(step), step);
      }
    }
  }

  @Override
  public AccumulatorState state() {
    Map<Integer, HistogramSum.State> states = new HashMap<>();
    for (int step = 0; step < histograms.length; step++) {
      HistogramSum sum = histograms[step];
      if (sum != null) {
        states.put(step, sum.state());
      }
    }
    return new AccumulatorState.Sums(sums, lost, counts, states, rejected, metricName);
  }

  @Override
  public void merge(AccumulatorState later) {
    AccumulatorState.Sums more = (AccumulatorState.Sums) later;
    for (int step = 0; step < sums.length; step++) {
      addFloat(step, more.sums()[step]);
      lost[step] += more.lost()[step];
      counts[step] += more.counts()[step];
    }
    rejected.or(more.rejected());
    more.histograms()
        .forEach((step, state) ->
            mergeHistograms(Labels.of(Labels.METRIC_NAME, more.metricName()), state, step));
  }

  private void addFloat(int step, double value) {
    double next = sums[step] + value;
    lost[step] += CompensatedSum.roundingError(sums[step], value, next);
    sums[step] = next;
  }

  private void addHistogram(Labels seriesLabels, FloatHistogram histogram, int step) {
    HistogramSum sum = histogramsAt(step, seriesLabels);
    if (sum == null) {
      histograms[step] = new HistogramSum(histogram);
    } else if (sum.accepts(histogram)) {
      sum.add(histogram);
    } else {
      reject(step, seriesLabels);
    }
  }

  private void mergeHistograms(Labels seriesLabels, HistogramSum.State state, int step) {
    HistogramSum sum = histogramsAt(step, seriesLabels);
    if (sum == null) {
      histograms[step] = new HistogramSum(state);
    } else if (sum.accepts(state.sums())) {
      sum.merge(state);
    } else {
      reject(step, seriesLabels);
    }
  }

  private @Nullable HistogramSum histogramsAt(int step, Labels seriesLabels) {
    if (histograms.length == 0) {
      histograms = new HistogramSum[sums.length];
      metricName = seriesLabels.metricName();
    }
    return histograms[step];
  }

  private void reject(int step, Labels seriesLabels) {
    if (!rejected.get(step)) {
      notes.mixedSchemas(seriesLabels);
      rejected.set(step);
    }
  }

  @Override
  public StepValues values() {
    StepValues values = new StepValues(sums.length);
    for (int step = 0; step < sums.length; step++) {
      HistogramSum histogram = histograms.length == 0 ? null : histograms[step];
      if (histogram != null && counts[step] > 0) {
        notes.warn("encountered a mix of histograms and floats for aggregation");
      } else if (histogram != null && !rejected.get(step)) {
        notes.summed(histogram, "aggregation");
        values.set(step, isAverage ? histogram.average() : histogram.total());
      } else if (counts[step] > 0) {
        double sum = sums[step] + lost[step];
        values.set(step, isAverage ? sum / (counts[step] * Mean.SCALE) : sum);
      }
    }
    return values;
  }
}
