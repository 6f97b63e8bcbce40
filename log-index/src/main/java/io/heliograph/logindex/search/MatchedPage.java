package io.heliograph.logindex.search;

import io.heliograph.logindex.record.RecordPage;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.page.RowSet;

/**
 * A page with at least one row that matches.
 *
 * @param summary covers all rows of the page
 * @param partition number of the log partition that its records came from
 * @param rows the matching rows
 */
public record MatchedPage(RecordPage page, PageSummary summary, int partition, RowSet rows) {

  /** Returns the same page with a non-empty subset of the matching rows. */
  MatchedPage only(RowSet fewer) {
    return new MatchedPage(page, summary, partition, fewer);
  }

  /** The key of a row. */
  public RecordKey key(int row) {
    return new RecordKey(page.orderTimes().at(row), partition, page.offset(row), page.index(row));
  }
}
