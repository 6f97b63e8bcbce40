package io.heliograph.promql.histogram;

/**
 * The corrections to cumulative counts that decreased from one bucket to the next.
 *
 * @param lowestBound lowest upper bound of a corrected bucket
 * @param highestBound highest upper bound of a corrected bucket
 * @param greatestDrop largest decrease from the previous bucket
 */
public record MonotonicityRepair(double lowestBound, double highestBound, double greatestDrop) {

  static final MonotonicityRepair NONE =
      new MonotonicityRepair(Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY, 0);

  /** Differences this small, relative to the counts, come from rounding and are not reported. */
  private static final double TOLERANCE = 1e-12;

  /** Raises every count to at least the previous bucket's, in place. */
  static MonotonicityRepair force(double[] upperBounds, double[] counts) {
    MonotonicityRepair repair = NONE;
    for (int i = 1; i < counts.length; i++) {
      double drop = counts[i - 1] - counts[i];
      boolean isRounding = Math.abs(drop) < TOLERANCE * (counts[i - 1] + counts[i]);
      if (drop > 0 && !isRounding) {
        repair = repair.with(new MonotonicityRepair(upperBounds[i], upperBounds[i], drop));
      }
      if (drop > 0 || isRounding) {
        counts[i] = counts[i - 1];
      }
    }
    return repair;
  }

  /** Both repairs combined. */
  public MonotonicityRepair with(MonotonicityRepair other) {
    return new MonotonicityRepair(
        Math.min(lowestBound, other.lowestBound),
        Math.max(highestBound, other.highestBound),
        Math.max(greatestDrop, other.greatestDrop));
  }
}
