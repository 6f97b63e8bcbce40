package io.heliograph.promql.range;

import io.heliograph.promql.syntax.Expr.RangeEnds;
import java.util.function.IntToLongFunction;

/**
 * The samples that determine the boundary values of an anchored or smoothed range.
 *
 * @param first index of the last sample at or before the start, or else of the first sample
 * @param last index of the last sample at or before the end, or of the next one if smoothed
 * @param isBeforeStart whether the start value is interpolated between the first sample and the
 *     next
 * @param isAfterEnd whether the end value is interpolated between the last sample and the previous
 *     one
 */
record RangeEdges(
    int first, int last, boolean isBeforeStart, boolean isAfterEnd, boolean hasSamples) {

  /**
   * @param count number of samples, at least one
   * @param times their timestamps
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
