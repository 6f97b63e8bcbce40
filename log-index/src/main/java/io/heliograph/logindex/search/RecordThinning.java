package io.heliograph.logindex.search;

import io.heliograph.logindex.record.FormerRules;
import io.heliograph.logindex.record.PageRows;
import io.heliograph.logindex.record.RecordPage;
import io.heliograph.logindex.record.RecordPageMerger;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.partition.PageSink;
import io.heliograph.storage.partition.maintenance.PageMerger;
import io.heliograph.storage.partition.maintenance.ThinningEdit;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.thinning.Thinning;
import java.util.function.Function;

/**
 * Removes the log records that a decision does not keep. Immutable.
 *
 * @param pageRows maximum records per new page
 * @param pageBytes the size of records, as sent, at which a new page is full
 */
public record RecordThinning(
    PageRows removed, Candidates candidates, TimeRange range, int pageRows, long pageBytes)
    implements ThinningEdit {

  /**
   * @throws IllegalArgumentException if a filter is malformed
   */
  public static RecordThinning of(
      Thinning decision, Function<Filter, RecordQuery> compiler, int pageRows, long pageBytes) {
    RemovedRecords records = new RemovedRecords(decision, compiler);
    PageRows removed =
        decision.isCurrent()
            ? (page, budget) -> records.in(new RecordPage(page), budget)
            : FormerRules.installed().removedBy(decision);
    Candidates candidates = decision.isCurrent() ? records.candidates() : Candidates.ALL;
    return new RecordThinning(removed, candidates, decision.range(), pageRows, pageBytes);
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
    return removed.of(columns, budget);
  }

  @Override
  public PageMerger merger(PageSink sink) {
    return new RecordPageMerger(pageRows, pageBytes, sink);
  }
}
