package io.heliograph.query.explain;

import io.heliograph.query.explain.compare.ItemPage;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.TimeRange;
import java.util.function.Function;

/**
 * Items that a request chooses: one of the two sets. Thread-safe.
 *
 * @param candidates holds for all of them, for the store to find their pages by
 * @param matching the rows of a page that match, whatever their time; to be read only
 */
record ItemSet<P extends ItemPage>(
    TimeRange range, Filter candidates, Function<P, RowSet> matching) {

  /**
   * The items of a page that are in the set; the caller's.
   *
   * @param areInRange whether all that are read are in the set's range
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
