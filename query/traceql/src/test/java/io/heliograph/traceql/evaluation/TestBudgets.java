package io.heliograph.traceql.evaluation;

import io.heliograph.base.process.MemoryBudget;
import io.heliograph.storage.budget.SearchBudget;

/** Budgets that end only where a test wants it. */
public final class TestBudgets {

  private TestBudgets() {}

  static SearchBudget ofBytes(long bytes) {
    return SearchBudget.unlimited(new MemoryBudget(bytes), () -> 0);
  }

  public static SearchBudget unlimited() {
    return ofBytes(1L << 40);
  }
}
