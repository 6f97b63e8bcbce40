package io.heliograph.query.call;

import com.google.common.collect.Comparators;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.storage.budget.SearchBudget;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Creates a budget for each query. Thread-safe.
 *
 * @param limits the limits per query; a query that exceeds its time, byte or row limit returns a
 *     partial result
 * @param memory shared by all queries
 * @param threads the threads that run parts of a query in parallel with the calling thread
 */
public record Budgets(
    SearchBudget.Limits limits, MemoryBudget memory, LongSupplier nanoTime, Executor threads) {

  /** Returns budgets that share only a part of the memory. */
  public Budgets within(MemoryBudget part) {
    return new Budgets(limits, part, nanoTime, threads);
  }

  /** Returns budgets whose time limit is at most {@code time}. */
  public Budgets limitedTo(Duration time) {
    return new Budgets(
        new SearchBudget.Limits(
            Comparators.min(time, limits.time()),
            limits.bytes(),
            limits.rows(),
            limits.memoryBytes()),
        memory,
        nanoTime,
        threads);
  }

  /**
   * Starts a budget. The caller must close it.
   *
   * @param isAbandoned whether the client has stopped waiting for the result
   */
  public SearchBudget begin(BooleanSupplier isAbandoned) {
    return new SearchBudget(limits, memory, nanoTime, isAbandoned, threads);
  }
}
