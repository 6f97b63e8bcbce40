package io.heliograph.logindex.search;

import io.heliograph.logindex.record.RecordPage;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.page.RowSet;

/** An additional test for records that match a filter. Thread-safe. */
@FunctionalInterface
public interface RecordPredicate {

  /** Passes every record. */
  RecordPredicate ALL = (page, rows, budget) -> {};

  /**
   * Removes the rows that don't pass.
   *
   * @throws io.heliograph.storage.budget.SearchBudgetExceededException if time or bytes run out
   */
  void retain(RecordPage page, RowSet rows, SearchBudget budget);
}
