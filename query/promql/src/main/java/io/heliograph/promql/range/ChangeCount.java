package io.heliograph.promql.range;

import io.heliograph.promql.syntax.Expr.RangeEnds;

/**
 * Counts the value changes or counter resets in a range. A switch between float and histogram
 * counts as both.
 */
record ChangeCount(boolean countsResets) implements RangeFunction {

  @Override
  public void apply(Window window) {
    int nextFloat = 0;
    int nextHistogram = 0;
    if (window.ends() == RangeEnds.ANCHORED) {
      // The first sample in the range is compared with the last one at or before its start.
      int floats = upToStart(window, window.floatCount(), true);
      int histograms = upToStart(window, window.histogramCount(), false);
      if (floats == window.floatCount() && histograms == window.histogramCount()) {
        return;
      }
      boolean isFloatAnchor =
          histograms == 0
              || (floats > 0
                  && window.floatTime(floats - 1) >= window.histogramTime(histograms - 1));
      nextFloat = floats > 0 && isFloatAnchor ? floats - 1 : floats;
      nextHistogram = histograms > 0 && !isFloatAnchor ? histograms - 1 : histograms;
    }
    window.setResult(count(window, nextFloat, nextHistogram));
  }

  private static int upToStart(Window window, int count, boolean areFloats) {
    int index = 0;
    while (index < count
        && (areFloats ? window.floatTime(index) : window.histogramTime(index)) <= window.start()) {
      index++;
    }
    return index;
  }

  private int count(Window window, int firstFloat, int firstHistogram) {
    int nextFloat = firstFloat;
    int nextHistogram = firstHistogram;
    int changes = 0;
    boolean hasPrevious = false;
    boolean wasFloat = false;
    while (nextFloat < window.floatCount() || nextHistogram < window.histogramCount()) {
      boolean isFloat =
          nextHistogram >= window.histogramCount()
              || (nextFloat < window.floatCount()
                  && window.floatTime(nextFloat) < window.histogramTime(nextHistogram));
      if (hasPrevious) {
        boolean isChange =
            isFloat != wasFloat
                || (isFloat
                    ? isChange(window, nextFloat)
                    : isHistogramChange(window, nextHistogram));
        changes += isChange ? 1 : 0;
      }
      nextFloat += isFloat ? 1 : 0;
      nextHistogram += isFloat ? 0 : 1;
      wasFloat = isFloat;
      hasPrevious = true;
    }
    return changes;
  }

  private boolean isChange(Window window, int index) {
    if (countsResets) {
      return window.isFloatReset(index - 1, index);
    }
    return differ(window.floatAt(index - 1), window.floatAt(index));
  }

  static boolean differ(double previous, double value) {
    return value != previous && !(Double.isNaN(value) && Double.isNaN(previous));
  }

  private boolean isHistogramChange(Window window, int index) {
    return countsResets
        ? window.isHistogramReset(index)
        : !window.histogramAt(index).equalsIgnoringHints(window.histogramAt(index - 1));
  }
}
