package io.heliograph.promql.range;

import io.heliograph.promql.series.SampleSummary;
import io.heliograph.promql.syntax.Expr.RangeEnds;

/**
 * Computes rate, increase and delta for float samples.
 *
 * @param isCounter whether a decrease is a counter reset
 * @param isPerSecond whether the change is divided by the length of the range
 */
record FloatRate(boolean isCounter, boolean isPerSecond) implements RangeFunction {

  @Override
  public void apply(Window window) {
    if (window.ends() == RangeEnds.PLAIN) {
      extrapolated(window);
    } else {
      exact(window);
    }
  }

  private void extrapolated(Window window) {
    int last = window.floatCount() - 1;
    apply(
        window,
        new Extrapolation(
            window,
            window.floatTime(0),
            window.floatTime(last),
            last + 1,
            isCounter ? window.floatStart(0) : 0),
        window.floatAt(last) - window.floatAt(0) + (isCounter ? window.lostByResets() : 0),
        window.floatAt(0));
  }

  /** Computes the result from a summary of the range's samples. */
  void apply(Window window, SampleSummary all) {
    apply(
        window,
        new Extrapolation(
            window, all.firstTime(), all.lastTime(), all.count(), isCounter ? all.startTime() : 0),
        all.last() - all.first() + (isCounter ? all.fallen() : 0),
        all.first());
  }

  /**
   * @param changeOfSamples the change from the first to the last sample
   */
  private void apply(
      Window window, Extrapolation extrapolation, double changeOfSamples, double first) {
    if (!extrapolation.isPossible()) {
      return;
    }
    double change = changeOfSamples + (extrapolation.beganInside() ? first : 0);
    boolean isRising = isCounter && change > 0 && first >= 0;
    double factor = extrapolation.factor(isRising ? first / change : Double.POSITIVE_INFINITY);
    window.setResult(change * (isPerSecond ? factor / window.rangeSeconds() : factor));
  }

  /** Computes the change between the values at the range's boundaries, without extrapolation. */
  private void exact(Window window) {
    RangeEdges edges = RangeEdges.of(window, window.floatCount(), window::floatTime);
    if (!edges.hasSamples()) {
      return;
    }
    int first = edges.first();
    int last = edges.last();
    double left =
        edges.isBeforeStart()
            ? window.floatBetween(first + 1, window.start(), isCounter)
            : window.floatAt(first);
    double right =
        edges.isAfterEnd()
            ? window.floatBetween(last, window.end(), isCounter)
            : window.floatAt(last);
    double change = right - left;
    if (isCounter && window.ends() == RangeEnds.ANCHORED) {
      boolean isNew = window.isFirstOfCounter(window.floatStart(first), window.floatTime(first));
      change += window.lostByResets(first, last) + (isNew ? left : 0);
    } else if (isCounter) {
      int from = window.floatTime(first) <= window.start() ? first + 1 : first;
      int to = window.floatTime(last) >= window.end() ? last - 1 : last;
      change += lostBetween(window, left, from, to, right);
    }
    window.setResult(isPerSecond ? change / window.rangeSeconds() : change);
  }

  private static double lostBetween(Window window, double left, int from, int to, double right) {
    double lost = 0;
    double previous = left;
    for (int i = from; i <= to; i++) {
      lost += window.floatAt(i) < previous ? previous : 0;
      previous = window.floatAt(i);
    }
    return right < previous ? lost + previous : lost;
  }
}
