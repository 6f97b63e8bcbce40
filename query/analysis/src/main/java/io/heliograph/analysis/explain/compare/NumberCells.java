package io.heliograph.analysis.explain.compare;

/**
 * Maps numbers to narrow buckets ("cells") from which ranges are built. The bounds of a cell differ
 * by less than 1.6%. Cell IDs are ordered like the numbers.
 */
final class NumberCells {

  /** The low bits of a double that are dropped: all but 6 bits of its fraction. */
  private static final int DROPPED_BITS = 46;

  private NumberCells() {}

  /**
   * The cell of a number.
   *
   * @param number the number, which must be finite
   */
  static long of(double number) {
    // Adding 0 makes -0 the same as 0.
    return ordered(Double.doubleToRawLongBits(number + 0.0)) >> DROPPED_BITS;
  }

  /** The lower bound of a cell, which is the upper bound of the previous cell. */
  static double begin(long cell) {
    return Double.longBitsToDouble(ordered(cell << DROPPED_BITS));
  }

  /** Converts a double's bits to a long with the same sort order. Its own inverse. */
  private static long ordered(long bits) {
    return bits ^ ((bits >> (Long.SIZE - 1)) & Long.MAX_VALUE);
  }
}
