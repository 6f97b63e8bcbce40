package io.heliograph.query.call;

import io.heliograph.storage.budget.MemoryBudget;
import io.heliograph.storage.budget.SearchBudget;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Gives every query its budget. Thread-safe.
 *
 * @param limits of one query; when its time, bytes or rows are used up it answers with what it has
 * @param memory of all queries together
 * @param threads run parts of queries beside the threads that ask
 */
public record Budgets(
    SearchBudget.Limits limits, MemoryBudget memory, LongSupplier nanoTime, Executor threads) {

  /** For queries that together may have only a part of the memory. */
  public Budgets within(MemoryBudget part) {
    return new Budgets(limits, part, nanoTime, threads);
  }

  /**
   * A budget that begins now. The caller closes it.
   *
   * @param isAbandoned whether nobody waits for the answer any more
   */
  public SearchBudget begin(BooleanSupplier isAbandoned) {
    return new SearchBudget(limits, memory, nanoTime, isAbandoned, threads);
  }
}
