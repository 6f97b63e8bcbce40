package io.heliograph.promql.range;

import io.heliograph.promql.histogram.CounterResetHint;
import io.heliograph.promql.histogram.FloatHistogram;
import io.heliograph.promql.histogram.HistogramSum;
import io.heliograph.promql.syntax.Expr.RangeEnds;
import java.util.Optional;

/**
 * Computes rate, increase and delta for histogram samples.
 *
 * <p>Arithmetic on buckets is slow, and ranges overlap. With a step of 5 s, a sample every 15 s and
 * a range of 4 minutes, each sample is in 48 ranges, and three steps in a row have the same
 * samples. The {@link Window} therefore keeps each test for a reset, and the last change.
 *
 * @param isCounter whether a decrease is a counter reset
 * @param isPerSecond whether the change is divided by the length of the range
 */
record HistogramRate(boolean isCounter, boolean isPerSecond) implements RangeFunction {

  @Override
  public void apply(Window window) {
    Optional<FloatHistogram> change =
        window.ends() == RangeEnds.PLAIN ? extrapolated(window) : exact(window);
    change.ifPresent(histogram ->
        window.setResult(
            (isPerSecond ? histogram.dividedBy(window.rangeSeconds()) : histogram)
                .withResetHint(CounterResetHint.GAUGE)));
  }

  private Optional<FloatHistogram> extrapolated(Window window) {
    int last = window.histogramCount() - 1;
    FloatHistogram first = window.histogramAt(0);
    Extrapolation extrapolation =
        new Extrapolation(
            window,
            window.histogramTime(0),
            window.histogramTime(last),
            last + 1,
            isCounter ? window.histogramStart(0) : 0);
    if (!extrapolation.isPossible()) {
      return Optional.empty();
    }
    Optional<FloatHistogram> change =
        last == 0 ? Optional.of(first) : window.oncePerHistograms(this::change);
    if (last > 0 && isCounter && change.isPresent()) {
      noteOverlap(window);
    }
    if (last > 0 && extrapolation.beganInside()) {
      HistogramArithmetic arithmetic = new HistogramArithmetic(window.notes());
      change = change.map(sum -> arithmetic.add(sum, first));
    }
    return change.map(sum -> sum.times(extrapolation.factor(shareAtFirst(first, sum))));
  }

  private double shareAtFirst(FloatHistogram first, FloatHistogram change) {
    return isCounter && change.count() > 0 && first.count() >= 0
        ? first.count() / change.count()
        : Double.POSITIVE_INFINITY;
  }

  /** The change from the first to the last sample; empty if they are incompatible. */
  private Optional<FloatHistogram> change(Window window) {
    int last = window.histogramCount() - 1;
    boolean startsWithReset = isCounter && window.isHistogramReset(1);
    if (!isUniform(window, startsWithReset ? 1 : 0, last)) {
      return Optional.empty();
    }
    HistogramSum change = new HistogramSum(window.histogramAt(last));
    if (!startsWithReset) {
      change.subtract(window.histogramAt(0));
    }
    boolean reconciles = change.hasReconciledBounds();
    if (reconciles) {
      window.notes().reconciledBounds("subtraction");
    }
    if (isCounter) {
      addResets(window, startsWithReset ? 2 : 1, change);
      if (!reconciles && change.hasReconciledBounds()) {
        window.notes().reconciledBounds("addition");
      }
    }
    return Optional.of(change.total());
  }

  private static void addResets(Window window, int from, HistogramSum change) {
    for (int i = from; i < window.histogramCount(); i++) {
      if (window.isHistogramReset(i)) {
        change.add(window.histogramAt(i - 1));
      }
    }
  }

  /** This warning counts its steps, so it is not part of the change that they share. */
  private static void noteOverlap(Window window) {
    for (int i = window.isHistogramReset(1) ? 2 : 1; i < window.histogramCount(); i++) {
      if (StartTimes.isOverlap(
          window.histogramStart(i - 1), window.histogramTime(i - 1), window.histogramStart(i))) {
        window.notes().overlappingStart(window.labels());
        return;
      }
    }
  }

  /** Whether the samples have compatible schemas. Also warns of a counter or gauge mismatch. */
  private boolean isUniform(Window window, int first, int last) {
    FloatHistogram reference = window.histogramAt(last);
    boolean hasGauge = false;
    boolean areGauges =
        window.histogramAt(first).resetHint() == CounterResetHint.GAUGE
            && reference.resetHint() == CounterResetHint.GAUGE;
    for (int i = first; i <= last; i++) {
      if (!window.histogramAt(i).isCompatibleWith(reference)) {
        window.notes().mixedSchemas(window.labels());
        return false;
      }
      hasGauge |= window.histogramAt(i).resetHint() == CounterResetHint.GAUGE;
    }
    if (isCounter && hasGauge) {
      window.notes().notCounter(window.labels());
    } else if (!isCounter && !areGauges) {
      window.notes().notGauge(window.labels());
    }
    return true;
  }

  /** Computes the change between the values at the range's boundaries, without extrapolation. */
  private Optional<FloatHistogram> exact(Window window) {
    RangeEdges edges = RangeEdges.of(window, window.histogramCount(), window::histogramTime);
    int first = edges.first();
    int last = edges.last();
    if (!edges.hasSamples() || !isUniform(window, first, last)) {
      return Optional.empty();
    }
    FloatHistogram left =
        edges.isBeforeStart()
            ? window.histogramBetween(first + 1, window.start(), isCounter)
            : window.histogramAt(first);
    FloatHistogram right =
        edges.isAfterEnd()
            ? window.histogramBetween(last, window.end(), isCounter)
            : window.histogramAt(last);
    HistogramArithmetic arithmetic = new HistogramArithmetic(window.notes());
    FloatHistogram change = arithmetic.subtract(right, left);
    if (isCounter && window.ends() == RangeEnds.ANCHORED) {
      if (window.isFirstOfCounter(window.histogramStart(first), window.histogramTime(first))) {
        change = right;
      }
      for (int i = first + 1; i <= last; i++) {
        if (window.isHistogramReset(i)) {
          change = arithmetic.add(change, window.histogramAt(i - 1));
        }
      }
    } else if (isCounter) {
      // The interpolated start value already accounts for a reset before the next sample.
      boolean isResetCounted =
          edges.isBeforeStart()
              && window.histogramAt(first + 1).isResetSince(window.histogramAt(first));
      FloatHistogram previous = isResetCounted ? window.histogramAt(first + 1) : left;
      int from = isResetCounted ? first + 2 : first + 1;
      if (from > last) {
        return Optional.of(change);
      }
      for (int i = from; i < last; i++) {
        if (window.histogramAt(i).isResetSince(previous)) {
          change = arithmetic.add(change, previous);
        }
        previous = window.histogramAt(i);
      }
      if (right.isResetSince(previous)) {
        change = arithmetic.add(change, previous);
      }
    }
    return Optional.of(change);
  }
}
