package io.heliograph.query.explain.compare;

/**
 * Numbers in cells that are so narrow that ranges can be made of them: the ends of one differ by
 * less than 1.6 %. Cells have numbers of their own, in the same order.
 */
final class NumberCells {

  /** Bits of a double that its cell doesn't have: all but 6 of its fraction. */
  private static final int DROPPED_BITS = 46;

  private NumberCells() {}

  /**
   * The cell of a number.
   *
   * @param number finite
   */
  static long of(double number) {
    // Adding 0 makes -0 the same as 0.
    return ordered(Double.doubleToRawLongBits(number + 0.0)) >> DROPPED_BITS;
  }

  /** The least number of a cell, which is the end of the cell below. */
  static double begin(long cell) {
    return Double.longBitsToDouble(ordered(cell << DROPPED_BITS));
  }

  /** Makes integers of doubles' bits that have their order, and the other way round. */
  private static long ordered(long bits) {
    return bits ^ ((bits >> (Long.SIZE - 1)) & Long.MAX_VALUE);
  }
}
