package io.heliograph.tracestore.page;

import java.util.function.IntUnaryOperator;

/**
 * Computes prefix sums of per-row counts, to locate a row's values in a sparse column. Each call
 * moves from the previously requested row, so sequential access is fastest. Confined to one thread.
 */
final class RunningSum {

  private final IntUnaryOperator ofRow;
  private int position;
  private int sum;

  RunningSum(IntUnaryOperator ofRow) {
    this.ofRow = ofRow;
  }

  int before(int row) {
    while (position < row) {
      sum = Math.addExact(sum, ofRow.applyAsInt(position++));
    }
    while (position > row) {
      sum -= ofRow.applyAsInt(--position);
    }
    return sum;
  }
}
