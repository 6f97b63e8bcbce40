package io.heliograph.metricstore.index;

import java.util.function.IntUnaryOperator;

/** A stable counting sort, for keys with few distinct values. */
public final class CountingSort {

  private CountingSort() {}

  /**
   * Returns the numbers sorted by key.
   *
   * @param key returns a number's sort key, from 0 to {@code keyCount}, exclusive
   */
  public static int[] sort(int[] numbers, IntUnaryOperator key, int keyCount) {
    int[] positions = new int[keyCount + 1];
    for (int number : numbers) {
      positions[key.applyAsInt(number) + 1]++;
    }
    for (int i = 1; i < positions.length; i++) {
      positions[i] += positions[i - 1];
    }
    int[] sorted = new int[numbers.length];
    for (int number : numbers) {
      sorted[positions[key.applyAsInt(number)]++] = number;
    }
    return sorted;
  }
}
