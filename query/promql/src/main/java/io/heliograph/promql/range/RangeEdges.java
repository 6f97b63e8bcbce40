package io.heliograph.promql.range;

import io.heliograph.promql.syntax.Expr.RangeEnds;
import java.util.function.IntToLongFunction;

/**
 * Which samples stand for the ends of a range that is anchored or smoothed.
 *
 * @param first index of the last sample up to the start, or else of the first one
 * @param last index of the last sample up to the end, or of the next one if values are smoothed
 * @param isBeforeStart whether the value at the start is between the first sample and the next
 * @param isAfterEnd whether the value at the end is between the last sample and the one before
 */
record RangeEdges(
    int first, int last, boolean isBeforeStart, boolean isAfterEnd, boolean hasSamples) {

  /**
   * @param count of samples, at least one
   * @param times of them
   */
  static RangeEdges of(Window window, int count, IntToLongFunction times) {
    boolean isSmoothed = window.ends() == RangeEnds.SMOOTHED;
    int first = 0;
    while (first + 1 < count - 1 && times.applyAsLong(first + 1) <= window.start()) {
      first++;
    }
    int last = count - 1;
    if (isSmoothed) {
      last = 0;
      while (last < count - 1 && times.applyAsLong(last) < window.end()) {
        last++;
      }
    }
    boolean hasSamples =
        times.applyAsLong(last) > window.start()
            && !(isSmoothed && times.applyAsLong(first) > window.end());
    return new RangeEdges(
        first,
        last,
        isSmoothed && times.applyAsLong(first) < window.start(),
        isSmoothed && last > 0 && times.applyAsLong(last) > window.end(),
        hasSamples);
  }
}
