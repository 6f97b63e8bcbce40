package io.heliograph.analysis.explain;

import io.heliograph.analysis.explain.compare.ItemPage;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.TimeRange;
import java.util.function.Function;

/**
 * One of the two sets of items that a request compares. Thread-safe.
 *
 * @param candidates matches all items of the set; the store uses it to find pages
 * @param matching returns a page's matching rows, regardless of time; the result must not be
 *     modified
 */
record ItemSet<P extends ItemPage>(
    TimeRange range, Filter candidates, Function<P, RowSet> matching) {

  /**
   * Returns a page's items that are in the set. The caller may modify the result.
   *
   * @param areInRange whether all scanned items are known to be in the set's range
   */
  RowSet among(P page, boolean areInRange) {
    RowSet items = RowSet.none(page.rows().size());
    items.or(areInRange ? page.rows() : inRange(page));
    if (!items.isEmpty()) {
      items.and(matching.apply(page));
    }
    return items;
  }

  private RowSet inRange(P page) {
    LongColumn times = page.times();
    return page.rows().where(row -> range.contains(times.at(row)));
  }
}
