package io.heliograph.analysis.explain.compare;

import java.util.ArrayList;
import java.util.List;

/**
 * Splits numbers into ranges at quantiles of both sets combined. Ranges are finer in the tails, so
 * a few outliers get their own. Using both sets keeps the measured difference from depending on
 * arbitrary boundaries.
 */
final class NumberRanges {

  /** The upper bounds of the ranges, as quantiles in thousandths. */
  private static final int[] BOUNDS = {
    1, 10, 50, 100, 200, 300, 400, 500, 600, 700, 800, 900, 950, 990, 999, 1_000
  };

  private static final int THOUSANDTHS = 1_000;

  private NumberRanges() {}

  /**
   * The ranges that numbers are in, the lowest first.
   *
   * @param cells the numbers, by {@link NumberCells}
   */
  static List<ValueGroup> of(LongCounts cells) {
    long[] ordered = cells.ordered();
    long total = 0;
    for (long cell : ordered) {
      total += combinedCount(cells.get(cell));
    }
    List<ValueGroup> ranges = new ArrayList<>();
    int bound = 0;
    int first = 0;
    long cumulative = 0;
    long counts = 0;
    for (int i = 0; i < ordered.length; i++) {
      counts += cells.get(ordered[i]);
      cumulative += combinedCount(cells.get(ordered[i]));
      if (cumulative * THOUSANDTHS >= BOUNDS[bound] * total) {
        long end = i + 1 < ordered.length ? ordered[i + 1] : ordered[i] + 1;
        ranges.add(
            new ValueGroup.Range(
                NumberCells.begin(ordered[first]), NumberCells.begin(end), counts));
        first = i + 1;
        counts = 0;
        while (bound < BOUNDS.length && cumulative * THOUSANDTHS >= BOUNDS[bound] * total) {
          bound++;
        }
      }
    }
    return ranges;
  }

  private static long combinedCount(long counts) {
    return PackedCounts.selection(counts) + PackedCounts.baseline(counts);
  }
}
