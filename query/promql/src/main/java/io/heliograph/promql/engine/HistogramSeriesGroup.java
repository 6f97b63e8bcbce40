package io.heliograph.promql.engine;

import io.heliograph.promql.evaluation.AnnotationReporter;
import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.promql.histogram.ClassicHistogram;
import io.heliograph.promql.histogram.FloatHistogram;
import io.heliograph.promql.series.Labels;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A classic histogram (one series per bucket) or a native histogram. Confined to one thread. */
final class HistogramSeriesGroup {

  /** Computes a number from a histogram at a step. */
  interface Estimate<H> {
    double of(H histogram, int step);
  }

  private record Bucket(double upperBound, StepValues counts) {}

  private final Labels labels;
  private final List<Bucket> buckets = new ArrayList<>();
  private @Nullable StepValues histograms;

  /**
   * @param labels the series labels, without the bucket label
   */
  HistogramSeriesGroup(Labels labels) {
    this.labels = labels;
  }

  Labels labels() {
    return labels;
  }

  void add(double upperBound, StepValues counts) {
    buckets.add(new Bucket(upperBound, counts));
  }

  void add(StepValues natives) {
    histograms = natives;
  }

  /** Estimates each step, except those with both a classic and a native histogram. */
  StepValues estimate(
      Estimate<ClassicHistogram> ofClassic,
      Estimate<FloatHistogram> ofNative,
      AnnotationReporter notes) {
    buckets.sort(Comparator.comparingDouble(Bucket::upperBound));
    int steps = histograms == null ? buckets.getFirst().counts.steps() : histograms.steps();
    StepValues values = new StepValues(steps);
    double[] bounds = new double[buckets.size()];
    double[] counts = new double[buckets.size()];
    for (int step = 0; step < steps; step++) {
      int present = 0;
      for (Bucket bucket : buckets) {
        if (bucket.counts.isFloat(step)) {
          bounds[present] = bucket.upperBound;
          counts[present++] = bucket.counts.floatAt(step);
        }
      }
      boolean isNative = histograms != null && histograms.isHistogram(step);
      if (isNative && present > 0) {
        notes.warnOf(labels, "vector contains a mix of classic and native histograms");
      } else if (isNative && histograms != null) {
        values.set(step, ofNative.of(histograms.histogramAt(step), step));
      } else if (present > 0) {
        ClassicHistogram classic =
            new ClassicHistogram(Arrays.copyOf(bounds, present), Arrays.copyOf(counts, present));
        values.set(step, ofClassic.of(classic, step));
      }
    }
    return values;
  }
}
