package io.heliograph.traceql.table;

import io.heliograph.storage.table.LongNumbers;

/**
 * Numbers the distinct pairs of two per-row integers.
 *
 * @param byRow the number of each row's pair
 * @param numbers the dictionary of pairs
 */
@SuppressWarnings("ArrayRecordComponent")
public record Pairs(int[] byRow, LongNumbers numbers) {

  public static Pairs of(int[] firsts, int[] seconds) {
    LongNumbers numbers = new LongNumbers();
    int[] byRow = new int[firsts.length];
    for (int row = 0; row < byRow.length; row++) {
      byRow[row] = numbers.number((long) firsts[row] << Integer.SIZE | seconds[row]);
    }
    return new Pairs(byRow, numbers);
  }

  public int count() {
    return numbers.size();
  }

  public int first(int pair) {
    return (int) (numbers.key(pair) >> Integer.SIZE);
  }

  public int second(int pair) {
    return (int) numbers.key(pair);
  }
}
