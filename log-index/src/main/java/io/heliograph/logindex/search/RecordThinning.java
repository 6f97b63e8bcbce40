package io.heliograph.logindex.search;

import io.heliograph.logindex.record.RecordPage;
import io.heliograph.logindex.record.RecordPageMerger;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.partition.PageSink;
import io.heliograph.storage.partition.maintenance.PageMerger;
import io.heliograph.storage.partition.maintenance.ThinningEdit;

/**
 * Removes the log records that a decision does not keep. Immutable.
 *
 * @param pageRows maximum records per new page
 * @param pageBytes the size of records, as sent, at which a new page is full
 */
public record RecordThinning(RemovedRecords removed, int pageRows, long pageBytes)
    implements ThinningEdit {

  @Override
  public Candidates candidates() {
    return removed.candidates();
  }

  @Override
  public long minTimeUnixNanos() {
    return removed.range().startUnixNanos();
  }

  @Override
  public long maxTimeUnixNanos() {
    return removed.range().lastUnixNanos();
  }

  @Override
  public RowSet deleted(PageReader columns, SearchBudget budget) {
    return removed.in(new RecordPage(columns, removed.rules()), budget);
  }

  @Override
  public PageMerger merger(PageSink sink) {
    return new RecordPageMerger(pageRows, pageBytes, sink);
  }
}
