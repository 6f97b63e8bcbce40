package io.heliograph.promql.range;

import io.heliograph.promql.histogram.CounterResetHint;
import io.heliograph.promql.histogram.FloatHistogram;

/**
 * The change between the last two samples of a range: irate and idelta.
 *
 * @param isCounter whether a decrease is a counter reset and the result is per second
 */
record LastChange(boolean isCounter) implements RangeFunction {

  /** A sample of either kind, by its index among the samples of that kind. */
  private record Sample(boolean isFloat, int index, long time) {}

  @Override
  public void apply(Window window) {
    int floats = window.floatCount();
    int histograms = window.histogramCount();
    if (floats + histograms < 2) {
      return;
    }
    Sample last = later(window, floats - 1, histograms - 1);
    Sample previous =
        last.isFloat
            ? later(window, floats - 2, histograms - 1)
            : later(window, floats - 1, histograms - 2);
    double seconds = (last.time - previous.time) / 1e3;
    if (seconds == 0) {
      return;
    }
    if (last.isFloat != previous.isFloat) {
      window.notes().mixedKinds(window.labels());
    } else if (last.isFloat) {
      double change = change(window, previous.index, last.index);
      window.setResult(isCounter ? change / seconds : change);
    } else {
      histograms(window, previous.index, last.index, seconds);
    }
  }

  private static Sample later(Window window, int floatIndex, int histogramIndex) {
    boolean isFloat =
        histogramIndex < 0
            || (floatIndex >= 0
                && window.floatTime(floatIndex) > window.histogramTime(histogramIndex));
    return isFloat
        ? new Sample(true, floatIndex, window.floatTime(floatIndex))
        : new Sample(false, histogramIndex, window.histogramTime(histogramIndex));
  }

  private double change(Window window, int previous, int last) {
    double value = window.floatAt(last);
    boolean isReset = isCounter && (window.areDeltas() || window.isFloatReset(previous, last));
    return isReset ? value : value - window.floatAt(previous);
  }

  private void histograms(Window window, int previous, int last, double seconds) {
    FloatHistogram before = window.histogramAt(previous);
    FloatHistogram after = window.histogramAt(last);
    boolean isAnyGauge =
        before.resetHint() == CounterResetHint.GAUGE || after.resetHint() == CounterResetHint.GAUGE;
    boolean areGauges = isAnyGauge && before.resetHint() == after.resetHint();
    if (isCounter && isAnyGauge) {
      window.notes().notCounter(window.labels());
    } else if (!isCounter && !areGauges) {
      window.notes().notGauge(window.labels());
    }
    boolean isReset = isCounter && (window.areDeltas() || window.isHistogramReset(last));
    if (!isReset && !before.isCompatibleWith(after)) {
      window.notes().mixedSchemas(window.labels());
      return;
    }
    FloatHistogram change =
        isReset ? after : new HistogramArithmetic(window.notes()).subtract(after, before);
    window.setResult(
        (isCounter ? change.dividedBy(seconds) : change).withResetHint(CounterResetHint.GAUGE));
  }
}
