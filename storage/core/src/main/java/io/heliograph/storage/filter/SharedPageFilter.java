package io.heliograph.storage.filter;

import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.page.RowSet;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * A filter that several threads evaluate at once, each with a {@link PageFilter} that keeps what it
 * learns for the next thread. Thread-safe.
 */
public final class SharedPageFilter {

  private final Filter filter;
  private final ConcurrentLinkedDeque<PageFilter> idle = new ConcurrentLinkedDeque<>();

  private SharedPageFilter(Filter filter) {
    this.filter = filter;
    idle.push(PageFilter.compile(filter));
  }

  /**
   * Prepares {@code filter}.
   *
   * @throws IllegalArgumentException if a regular expression is malformed or a text has no word
   */
  public static SharedPageFilter compile(Filter filter) {
    return new SharedPageFilter(filter);
  }

  /**
   * The rows of a page that match, exactly. The set is the caller's.
   *
   * @throws io.heliograph.storage.budget.SearchBudgetExceededException if time or bytes run out
   */
  public RowSet evaluate(ColumnResolver page, SearchBudget budget) {
    PageFilter mine = Optional.ofNullable(idle.poll()).orElseGet(() -> PageFilter.compile(filter));
    try {
      return mine.evaluate(page, budget);
    } finally {
      idle.push(mine);
    }
  }
}
