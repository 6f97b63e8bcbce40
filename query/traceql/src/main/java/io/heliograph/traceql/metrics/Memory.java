package io.heliograph.traceql.metrics;

import io.heliograph.storage.budget.SearchBudget;
import java.util.Arrays;
import java.util.function.IntToDoubleFunction;

/**
 * The memory of series that grow, reserved in pieces from the budget of the search, which releases
 * it. Confined to one thread.
 */
final class Memory {

  private static final long PIECE_BYTES = 1 << 20;

  private final SearchBudget budget;
  private long left;

  Memory(SearchBudget budget) {
    this.budget = budget;
  }

  /**
   * Takes some bytes.
   *
   * @throws io.heliograph.storage.file.CapacityExceededException if there are not so many left
   */
  void take(long bytes) {
    if (bytes > left) {
      long piece = Math.max(PIECE_BYTES, bytes);
      budget.reserve(piece);
      left += piece;
    }
    left -= bytes;
  }

  /**
   * The values of a new series.
   *
   * @throws io.heliograph.storage.file.CapacityExceededException if there is no room for them
   */
  double[] values(int stepCount, IntToDoubleFunction ofStep) {
    take((long) Double.BYTES * stepCount);
    double[] values = new double[stepCount];
    Arrays.setAll(values, ofStep);
    return values;
  }
}
