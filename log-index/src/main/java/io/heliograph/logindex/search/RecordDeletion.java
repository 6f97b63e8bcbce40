package io.heliograph.logindex.search;

import io.heliograph.logindex.record.RecordPage;
import io.heliograph.logindex.record.RecordPageCopy;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.partition.PageSink;
import io.heliograph.storage.partition.maintenance.PageEdit;

/**
 * Deletes the records that match a query. Only one page is decoded at a time.
 *
 * @param query the compiled filter and the range; its sort order is ignored
 */
public record RecordDeletion(Filter filter, RecordQuery query) implements PageEdit {

  @Override
  public Candidates candidates() {
    return query.candidates();
  }

  @Override
  public long minTimeUnixNanos() {
    return query.range().startUnixNanos();
  }

  @Override
  public long maxTimeUnixNanos() {
    return query.range().lastUnixNanos();
  }

  @Override
  public RowSet deleted(PageReader columns, SearchBudget budget) {
    RecordPage page = new RecordPage(columns);
    RowSet rows = query.matcher().match(page, budget);
    query.range().retain(rows, page.orderTimes());
    return rows;
  }

  @Override
  public void rewrite(PageReader page, RowSet kept, PageSink sink) {
    RecordPageCopy.write(new RecordPage(page), kept, sink);
  }
}
