package io.heliograph.storage.partition.maintenance;

import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.WordMatcher;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.partition.PageSink;

/**
 * Selects the rows to delete, and rebuilds pages from the remaining rows. Confined to one thread at
 * a time.
 */
public interface PageEdit {

  /** The pages that may contain rows to delete. */
  Candidates candidates();

  /** The earliest event time of a row to delete. */
  default long minTimeUnixNanos() {
    return Long.MIN_VALUE;
  }

  /** The latest event time of a row to delete. */
  default long maxTimeUnixNanos() {
    return Long.MAX_VALUE;
  }

  /** Selects the rows that only summaries still count, because thinning has removed them. */
  default Filter filter() {
    return Filter.NONE;
  }

  /** Finds the words of {@link #filter}. */
  default WordMatcher words() {
    return WordMatcher.SEARCH;
  }

  /**
   * The rows to be deleted.
   *
   * @param budget unlimited, except in a preview
   */
  RowSet deleted(PageReader page, SearchBudget budget);

  /** Writes the kept rows as pages. Writes nothing if no rows are kept. */
  void rewrite(PageReader page, RowSet kept, PageSink sink);
}
