package io.heliograph.promql.range;

import io.heliograph.promql.evaluation.AnnotationReporter;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.RangeSeries;
import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.promql.histogram.FloatHistogram;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.SampleCursor;
import io.heliograph.promql.syntax.Expr.RangeEnds;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The input of a range function at one step: a series' samples in the left-open, right-closed
 * range. Unless its {@link #ends} are plain, it also has samples outside the range. Moves from step
 * to step; confined to one thread.
 */
final class Window {

  private final RangeSeries series;
  private final RangeBounds bounds;
  private final AnnotationReporter notes;
  private final SampleCursor firstFloats;
  private final SampleCursor endFloats;
  private final SampleCursor firstHistograms;
  private final SampleCursor endHistograms;
  private @Nullable ResetPositions resets;

  /** For each histogram, whether a reset precedes it; null until a step has tested that. */
  private final @Nullable Boolean[] histogramResets;

  /** The result of {@link #oncePerHistograms}, until the range has other histograms. */
  private Optional<FloatHistogram> change = Optional.empty();

  private final double rangeSeconds;
  private final EvaluationSteps steps;
  private final StepValues results;
  private int step;
  private long end;
  private int firstFloat;
  private int endFloat;
  private int firstHistogram;
  private int endHistogram;

  Window(RangeSeries series, RangeBounds bounds, EvaluationSteps steps, AnnotationReporter notes) {
    this.steps = steps;
    this.results = new StepValues(steps.count(), bounds.activeSteps(series, steps));
    this.series = series;
    this.histogramResets = new Boolean[series.histograms().size()];
    this.bounds = bounds;
    this.notes = notes;
    this.rangeSeconds = bounds.range() / 1e3;
    this.firstFloats = series.floats().cursor();
    this.endFloats = series.floats().cursor();
    this.firstHistograms = series.histograms().cursor();
    this.endHistograms = series.histograms().cursor();
  }

  /** Moves to the range of a step. Returns false if it has no samples. */
  boolean moveTo(int next) {
    step = next;
    end = bounds.reference().of(evaluationTime());
    long from = start() - bounds.before();
    long to = end + bounds.after();
    firstFloat = firstFloats.firstAfter(from);
    endFloat = endFloats.firstAfter(to);
    int before = firstHistogram + endHistogram;
    firstHistogram = firstHistograms.firstAfter(from);
    endHistogram = endHistograms.firstAfter(to);
    // Steps ascend, so neither index decreases.
    change = firstHistogram + endHistogram == before ? change : Optional.empty();
    return floatCount() + histogramCount() > 0;
  }

  /** The evaluation time, in Unix milliseconds. */
  long evaluationTime() {
    return steps.time(step);
  }

  /** The value that a scalar argument has at this step. */
  double at(double[] scalar) {
    return scalar[step];
  }

  /** Sets the function's value at this step. */
  void setResult(double value) {
    results.set(step, value);
  }

  void setResult(FloatHistogram value) {
    results.set(step, value);
  }

  StepValues results() {
    return results;
  }

  /** The exclusive start of the range, in Unix milliseconds. */
  long start() {
    return end - bounds.range();
  }

  /** The inclusive end of the range, in Unix milliseconds. */
  long end() {
    return end;
  }

  double rangeSeconds() {
    return rangeSeconds;
  }

  RangeEnds ends() {
    return bounds.ends();
  }

  /** Whether the samples have delta temporality. */
  boolean areDeltas() {
    return series.areDeltas();
  }

  Labels labels() {
    return series.labels();
  }

  AnnotationReporter notes() {
    return notes;
  }

  int floatCount() {
    return endFloat - firstFloat;
  }

  double floatAt(int index) {
    return series.floats().value(firstFloat + index);
  }

  long floatTime(int index) {
    return series.floats().time(firstFloat + index);
  }

  long floatStart(int index) {
    return series.floats().startTime(firstFloat + index);
  }

  /** Whether a counter was reset between two numbers, by their values or their start times. */
  boolean isFloatReset(int before, int after) {
    return floatAt(after) < floatAt(before)
        || StartTimes.isReset(
            floatStart(before), floatTime(before), floatStart(after), floatTime(after));
  }

  /** The sum of a counter's values before its resets. */
  double lostByResets() {
    if (resets().hasOverlap(firstFloat + 1, endFloat)) {
      notes.overlappingStart(labels());
    }
    return lostByResets(0, floatCount() - 1);
  }

  /** The sum of a counter's values before its resets between two float samples. */
  double lostByResets(int first, int last) {
    return resets().lost(series.floats(), firstFloat + first + 1, firstFloat + last + 1);
  }

  private ResetPositions resets() {
    if (resets == null) {
      resets = ResetPositions.of(series.floats());
    }
    return resets;
  }

  /**
   * Whether the first sample of an anchored range is its counter's first, and so counts from zero.
   * That is certain if the counter started recently enough for an earlier sample to be in view.
   */
  boolean isFirstOfCounter(long counterStart, long time) {
    return time > start()
        && counterStart != 0
        && counterStart < time
        && counterStart > start() - bounds.before();
  }

  /** The value interpolated at a time between a float sample and the previous one. */
  double floatBetween(int next, long at, boolean isCounter) {
    return Smoothing.between(series.floats(), firstFloat + next, at, isCounter);
  }

  int histogramCount() {
    return endHistogram - firstHistogram;
  }

  FloatHistogram histogramAt(int index) {
    return series.histograms().value(firstHistogram + index);
  }

  /** Computes a value of the range's histograms, unless the previous step had the same ones. */
  Optional<FloatHistogram> oncePerHistograms(Function<Window, Optional<FloatHistogram>> function) {
    change = change.isPresent() ? change : function.apply(this);
    return change;
  }

  long histogramTime(int index) {
    return series.histograms().time(firstHistogram + index);
  }

  long histogramStart(int index) {
    return series.histograms().startTime(firstHistogram + index);
  }

  /** Whether a counter was reset since the previous histogram, by counts or by start times. */
  boolean isHistogramReset(int i) {
    Boolean isReset = histogramResets[firstHistogram + i];
    if (isReset == null) {
      isReset =
          histogramAt(i).isResetSince(histogramAt(i - 1))
              || StartTimes.isReset(
                  histogramStart(i - 1), histogramTime(i - 1), histogramStart(i), histogramTime(i));
      histogramResets[firstHistogram + i] = isReset;
    }
    return isReset;
  }

  /** The histogram interpolated at a time between a sample and the compatible previous one. */
  FloatHistogram histogramBetween(int next, long at, boolean isCounter) {
    return Smoothing.between(series.histograms(), firstHistogram + next, at, isCounter, notes);
  }

  /** Whether the range has both floats and histograms. Most functions then have no result. */
  boolean isMixed() {
    return floatCount() > 0 && histogramCount() > 0;
  }
}
