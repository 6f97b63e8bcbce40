package io.heliograph.tracestore.page;

import java.util.function.IntUnaryOperator;

/**
 * Computes prefix sums of per-row counts, to locate a row's values in a sparse column. Each call
 * moves from the previously requested row, so sequential access is fastest. Confined to one thread.
 */
final class RunningSum {

  private final IntUnaryOperator countOfRow;
  private int position;
  private int sum;

  RunningSum(IntUnaryOperator countOfRow) {
    this.countOfRow = countOfRow;
  }

  int before(int row) {
    while (position < row) {
      sum = Math.addExact(sum, countOfRow.applyAsInt(position++));
    }
    while (position > row) {
      sum -= countOfRow.applyAsInt(--position);
    }
    return sum;
  }
}
