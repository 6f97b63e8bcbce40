package io.heliograph.storage.filter;

import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.page.RowSet;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * A filter that several threads can evaluate concurrently. Each borrows a pooled {@link
 * PageFilter}, whose adaptive state is kept for the next thread. Thread-safe.
 */
public final class SharedPageFilter {

  private final Filter filter;
  private final ConcurrentLinkedDeque<PageFilter> idle = new ConcurrentLinkedDeque<>();

  private SharedPageFilter(Filter filter) {
    this.filter = filter;
    idle.push(PageFilter.compile(filter));
  }

  /**
   * Compiles {@code filter}.
   *
   * @throws IllegalArgumentException if a regular expression is malformed or a search string has no
   *     words
   */
  public static SharedPageFilter compile(Filter filter) {
    return new SharedPageFilter(filter);
  }

  /**
   * Returns exactly the matching rows of a page. The caller owns the set.
   *
   * @throws io.heliograph.storage.budget.SearchBudgetExceededException if the time, byte or row
   *     limit is exceeded
   */
  public RowSet evaluate(ColumnResolver page, SearchBudget budget) {
    return evaluate(page, RowSet.all(page.rowCount()), budget);
  }

  /** See {@link PageFilter#evaluate(ColumnResolver, RowSet, SearchBudget)}. */
  public RowSet evaluate(ColumnResolver page, RowSet among, SearchBudget budget) {
    PageFilter borrowed =
        Optional.ofNullable(idle.poll()).orElseGet(() -> PageFilter.compile(filter));
    try {
      return borrowed.evaluate(page, among, budget);
    } finally {
      idle.push(borrowed);
    }
  }
}
