package io.heliograph.logindex.search;

import io.heliograph.logindex.record.RecordPage;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.SharedPageFilter;
import io.heliograph.storage.page.RowSet;

/** Decides which rows of a page match. Thread-safe. */
@FunctionalInterface
public interface PageMatcher {

  /**
   * The rows that match; the caller may change the set. The result is undefined for rows that are
   * not {@code among} the wanted ones.
   *
   * @throws io.heliograph.storage.budget.SearchBudgetExceededException if time or bytes run out
   */
  RowSet match(RecordPage page, RowSet among, SearchBudget budget);

  /** The matching rows of the whole page. */
  default RowSet match(RecordPage page, SearchBudget budget) {
    return match(page, RowSet.all(page.rowCount()), budget);
  }

  /** Matches only the rows that pass a test as well. */
  default PageMatcher where(RecordPredicate test) {
    return (page, among, budget) -> {
      RowSet rows = match(page, among, budget);
      rows.and(among);
      test.retain(page, rows, budget);
      return rows;
    };
  }

  /**
   * Returns a matcher for a filter.
   *
   * @throws IllegalArgumentException if a regular expression is malformed or a search string
   *     contains no word
   */
  static PageMatcher of(Filter filter) {
    return SharedPageFilter.compile(filter)::evaluate;
  }
}
