package io.heliograph.promql.series;

import java.util.Arrays;

/**
 * Looks up samples for a sequence of times. With regular steps over evenly spaced samples, a lookup
 * costs two comparisons; otherwise it falls back to a search. Confined to one thread.
 */
public final class SampleCursor {

  /** The number of samples on each side of the expected one to scan before a binary search. */
  private static final int NEAR = 8;

  private final long[] times;
  private int index;
  private int advance;

  SampleCursor(long[] times) {
    this.times = times;
  }

  /** Index of the first sample after {@code time}; the number of samples if there is none. */
  public int firstAfter(long time) {
    int expected = index + Math.min(advance, times.length - index);
    int found = isFirstAfter(time, expected) ? expected : firstAfter(times, time, expected);
    advance = Math.max(0, found - index);
    index = found;
    return found;
  }

  private boolean isFirstAfter(long time, int candidate) {
    return (candidate == 0 || times[candidate - 1] <= time)
        && (candidate == times.length || times[candidate] > time);
  }

  /** The index of the first timestamp after {@code time}. */
  static int firstAfter(long[] times, long time) {
    int found = Arrays.binarySearch(times, time);
    return found < 0 ? -found - 1 : found + 1;
  }

  /**
   * Finds the first timestamp after {@code time}, faster if it is near an expected index.
   *
   * @param expected the expected index, from 0 to the number of timestamps
   */
  static int firstAfter(long[] times, long time, int expected) {
    int index = expected;
    int low = Math.max(0, expected - NEAR);
    while (index > low && times[index - 1] > time) {
      index--;
    }
    int high = Math.min(times.length, expected + NEAR);
    while (index < high && times[index] <= time) {
      index++;
    }
    boolean isFound =
        (index == 0 || times[index - 1] <= time) && (index == times.length || times[index] > time);
    return isFound ? index : firstAfter(times, time);
  }
}
