package io.heliograph.promql.range;

import io.heliograph.promql.evaluation.AnnotationReporter;
import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.promql.histogram.CounterResetHint;
import io.heliograph.promql.histogram.FloatHistogram;
import io.heliograph.promql.series.FloatSamples;
import io.heliograph.promql.series.HistogramSamples;
import io.heliograph.promql.series.StoredSeries;

/** Interpolates linearly between the samples of a series. Confined to one thread. */
public final class Smoothing {

  private final AnnotationReporter notes;
  private final StoredSeries series;
  private final FloatSamples floats;
  private final HistogramSamples histograms;
  private final long lookback;

  /**
   * @param lookback the maximum distance of a sample, in either direction
   */
  public Smoothing(AnnotationReporter notes, StoredSeries series, long lookback) {
    this.notes = notes;
    this.series = series;
    this.floats = series.floats().withoutStale();
    this.histograms = series.histograms().withoutStale();
    this.lookback = lookback;
  }

  /** Sets the value at a time, if there is a sample before it. */
  public void value(long time, int step, StepValues values) {
    int firstFloat = floats.firstAfter(time - lookback);
    int endFloat = floats.firstAfter(time + lookback);
    int firstHistogram = histograms.firstAfter(time - lookback);
    int endHistogram = histograms.firstAfter(time + lookback);
    if (firstFloat < endFloat && firstHistogram < endHistogram) {
      notes.mixedKinds(series.labels());
    } else if (firstFloat < endFloat) {
      floatAt(time, firstFloat, endFloat, step, values);
    } else if (firstHistogram < endHistogram) {
      histogramAt(time, firstHistogram, endHistogram, step, values);
    }
  }

  private void floatAt(long time, int first, int end, int step, StepValues values) {
    int next = Math.max(first, floats.firstAfter(time - 1));
    if (next < end && floats.time(next) == time) {
      values.set(step, floats.value(next));
    } else if (next > first && next < end) {
      values.set(step, between(floats, next, time, false));
    } else if (next > first) {
      values.set(step, floats.value(next - 1));
    }
  }

  /** The value at a time between a sample and the one before it. */
  static double between(FloatSamples floats, int next, long time, boolean isCounter) {
    double before = floats.value(next - 1);
    double after = floats.value(next);
    // After a reset, the counter has increased from 0.
    double from = isCounter && after < before ? 0 : before;
    long start = floats.time(next - 1);
    return from + (after - from) * (time - start) / (floats.time(next) - start);
  }

  private void histogramAt(long time, int first, int end, int step, StepValues values) {
    int next = Math.max(first, histograms.firstAfter(time - 1));
    if (next < end && histograms.time(next) == time) {
      values.set(step, histograms.value(next));
    } else if (next > first && next < end) {
      FloatHistogram before = histograms.value(next - 1);
      FloatHistogram after = histograms.value(next);
      boolean isCounter =
          before.resetHint() != CounterResetHint.GAUGE
              || after.resetHint() != CounterResetHint.GAUGE;
      if (before.isCompatibleWith(after)) {
        values.set(step, between(histograms, next, time, isCounter, notes));
      } else {
        notes.mixedSchemas(series.labels());
      }
    } else if (next > first) {
      values.set(step, histograms.value(next - 1).withResetHint(CounterResetHint.UNKNOWN));
    }
  }

  /** The histogram at a time between a sample and a compatible one before it. */
  static FloatHistogram between(
      HistogramSamples histograms,
      int next,
      long time,
      boolean isCounter,
      AnnotationReporter notes) {
    FloatHistogram before = histograms.value(next - 1);
    FloatHistogram after = histograms.value(next);
    long start = histograms.time(next - 1);
    double fraction = (double) (time - start) / (histograms.time(next) - start);
    if (isCounter && after.isResetSince(before)) {
      return after.times(fraction);
    }
    HistogramArithmetic arithmetic = new HistogramArithmetic(notes);
    return arithmetic.add(arithmetic.subtract(after, before).times(fraction), before);
  }
}
