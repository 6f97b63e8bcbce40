package io.heliograph.logindex.search;

import io.heliograph.logindex.record.RecordPage;
import io.heliograph.logindex.record.RecordPageCopy;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.PageFilter;
import io.heliograph.storage.filter.Separators;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.partition.PageSink;
import io.heliograph.storage.partition.maintenance.PageEdit;
import io.heliograph.storage.search.TimeRange;

/** Deletes the records that match a filter. Only one page is decoded at a time. */
public record RecordDeletion(
    Filter filter,
    Separators separators,
    PageFilter compiled,
    Candidates candidates,
    TimeRange range)
    implements PageEdit {

  /**
   * Compiles a deletion. The index has the words of both rules, so the candidates are the same.
   *
   * @throws IllegalArgumentException if the filter is malformed
   */
  public static RecordDeletion of(Filter filter, TimeRange range, Separators separators) {
    Candidates candidates = RecordQuery.of(filter).candidates();
    return new RecordDeletion(
        filter, separators, PageFilter.compile(filter, separators), candidates, range);
  }

  @Override
  public long minTimeUnixNanos() {
    return range.startUnixNanos();
  }

  @Override
  public long maxTimeUnixNanos() {
    return range.lastUnixNanos();
  }

  @Override
  public RowSet deleted(PageReader columns, SearchBudget budget) {
    RecordPage page = new RecordPage(columns, separators);
    RowSet rows = compiled.evaluate(page, budget);
    range.retain(rows, page.orderTimes());
    return rows;
  }

  @Override
  public void rewrite(PageReader page, RowSet kept, PageSink sink) {
    RecordPageCopy.write(new RecordPage(page), kept, sink);
  }
}
