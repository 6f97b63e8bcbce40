package io.heliograph.query.baseline;

import java.util.Arrays;

/** A sliding window of values, kept sorted for fast quantile lookups. */
final class SlidingQuantiles {

  private final float[] latest;
  private final float[] sorted;
  private int count;
  private int oldest;

  /**
   * @param size the window size
   */
  SlidingQuantiles(int size) {
    latest = new float[size];
    sorted = new float[size];
  }

  void add(double number) {
    float value = (float) number;
    if (count == latest.length) {
      int index = Arrays.binarySearch(sorted, 0, count, latest[oldest]);
      System.arraycopy(sorted, index + 1, sorted, index, count - index - 1);
      count--;
    }
    int found = Arrays.binarySearch(sorted, 0, count, value);
    int index = found < 0 ? -found - 1 : found;
    System.arraycopy(sorted, index, sorted, index + 1, count - index);
    sorted[index] = value;
    count++;
    latest[oldest] = value;
    oldest = (oldest + 1) % latest.length;
  }

  /** Whether the window is at least half full. */
  boolean isHalfFull() {
    return count >= latest.length / 2;
  }

  /**
   * The range of the values after trimming both ends; 0 if none are left.
   *
   * @param fraction the fraction of the window size to trim at each end
   */
  double spread(double fraction) {
    int omitted = (int) (fraction * latest.length);
    return count <= 2 * omitted ? 0 : (double) sorted[count - 1 - omitted] - sorted[omitted];
  }

  /**
   * Returns a quantile; 0 if the window is empty.
   *
   * @param fraction the quantile to return, from 0 to 1
   */
  double quantile(double fraction) {
    return count == 0 ? 0 : sorted[(int) Math.min(count - 1, fraction * count)];
  }
}
