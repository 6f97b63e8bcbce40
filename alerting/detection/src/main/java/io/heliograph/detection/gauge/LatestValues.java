package io.heliograph.detection.gauge;

import java.util.Arrays;

/** The latest values that were added, in order, so that each quantile of them is at hand. */
final class LatestValues {

  private final float[] latest;
  private final float[] sorted;
  private int count;
  private int oldest;

  /**
   * @param most how many are kept
   */
  LatestValues(int most) {
    latest = new float[most];
    sorted = new float[most];
  }

  void add(double number) {
    float value = (float) number;
    if (count == latest.length) {
      int place = Arrays.binarySearch(sorted, 0, count, latest[oldest]);
      System.arraycopy(sorted, place + 1, sorted, place, count - place - 1);
      count--;
    }
    int found = Arrays.binarySearch(sorted, 0, count, value);
    int place = found < 0 ? -found - 1 : found;
    System.arraycopy(sorted, place, sorted, place + 1, count - place);
    sorted[place] = value;
    count++;
    latest[oldest] = value;
    oldest = (oldest + 1) % latest.length;
  }

  /** Whether there are half as many as are kept at most. */
  boolean isHalfFull() {
    return count >= latest.length / 2;
  }

  /**
   * How far the values lie apart without the greatest and the least ones; 0 if none are left.
   *
   * @param part of the most that are kept, left out at each end
   */
  double spread(double part) {
    int leftOut = (int) (part * latest.length);
    return count <= 2 * leftOut ? 0 : (double) sorted[count - 1 - leftOut] - sorted[leftOut];
  }

  /**
   * The value that a part of all are below; 0 if there is none.
   *
   * @param part from 0 to 1
   */
  double quantile(double part) {
    return count == 0 ? 0 : sorted[(int) Math.min(count - 1, part * count)];
  }
}
