package io.heliograph.logindex.search;

import io.heliograph.logindex.record.RecordPage;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.page.RowSet;
import java.util.Arrays;
import java.util.Optional;

/**
 * A page with at least one row that matches.
 *
 * @param summary covers all rows of the page
 * @param partition number of the log partition that its records came from
 * @param rows the matching rows
 * @param weights for a page of a sample, the number of records that each row stands for
 */
public record MatchedPage(
    RecordPage page, PageSummary summary, int partition, RowSet rows, Optional<long[]> weights) {

  /** The number of records that a row stands for. */
  public long weight(int row) {
    return weights.isPresent() ? weights.get()[row] : 1;
  }

  /** The number of records that the matching rows stand for. */
  public long records() {
    return weights.isPresent()
        ? Arrays.stream(rows.toArray()).mapToLong(this::weight).sum()
        : rows.count();
  }

  /** The key of a row. */
  public RecordKey key(int row) {
    return new RecordKey(page.orderTimes().at(row), partition, page.offset(row), page.index(row));
  }
}
