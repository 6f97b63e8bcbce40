package io.heliograph.storage.partition.maintenance;

import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.partition.PageSink;

/**
 * Which rows are to be deleted, and how a store makes pages of the others. One thread at a time.
 */
public interface PageEdit {

  /** Pages that can have such rows. */
  Candidates candidates();

  /** No such row has an event time before this one. */
  default long minTimeUnixNanos() {
    return Long.MIN_VALUE;
  }

  /** Nor one after this one. */
  default long maxTimeUnixNanos() {
    return Long.MAX_VALUE;
  }

  /**
   * The rows to be deleted.
   *
   * @param budget without limits
   */
  RowSet deleted(PageReader page, SearchBudget budget);

  /** Makes pages of the rows that are kept; gives none if there is no such row. */
  void rewrite(PageReader page, RowSet kept, PageSink sink);
}
