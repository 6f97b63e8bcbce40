package io.heliograph.logindex.search;

import io.heliograph.consumer.RowDeletion;
import io.heliograph.logindex.record.FormerRules;
import io.heliograph.logindex.record.PageRows;
import io.heliograph.logindex.record.RecordFields;
import io.heliograph.logindex.record.RecordPage;
import io.heliograph.logindex.record.RecordPageCopy;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.ErrorWords;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.PageFilter;
import io.heliograph.storage.filter.WordMatcher;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.partition.PageSink;
import io.heliograph.storage.partition.maintenance.PageEdit;
import io.heliograph.storage.search.TimeRange;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Deletes the records that match a filter. Only one page is decoded at a time. */
public record RecordDeletion(
    Filter filter, WordMatcher words, PageRows rows, Candidates candidates, TimeRange range)
    implements PageEdit {

  /**
   * Compiles a deletion. The index has only the stored levels, so it cannot select pages by levels
   * that are detected again. A stale page also lacks the terms of most trace IDs in attributes, so
   * a deletion by trace reads all of those.
   *
   * @throws IllegalArgumentException if the filter is malformed
   */
  public static RecordDeletion of(RowDeletion deletion) {
    Filter filter = deletion.filter();
    TimeRange range = deletion.range();
    Candidates candidates = RecordQuery.of(withAnyLevel(filter)).candidates();
    if (readsTraceId(filter)) {
      candidates = Candidates.anyOf(List.of(candidates, ErrorWords.STALE_PAGES));
    }
    WordMatcher words = words(deletion);
    PageFilter compiled = PageFilter.compile(filter, words);
    PageRows rows =
        deletion.isCurrent()
            ? (page, budget) -> matching(compiled, range, RecordPage.withFreshLevels(page), budget)
            : FormerRules.installed().deletedBy(deletion);
    return new RecordDeletion(filter, words, rows, candidates, range);
  }

  /** Compiles a deletion that has no frame yet, such as for a preview. */
  public static RecordDeletion of(Filter filter, TimeRange range, boolean includesEscaped) {
    return of(RowDeletion.ofLogs(filter, range, includesEscaped));
  }

  /** Finds the words of a deletion, also in summaries and in the quotes of documents. */
  public static WordMatcher words(RowDeletion deletion) {
    return deletion.isCurrent()
        ? WordMatcher.of(deletion.includesEscaped())
        : FormerRules.installed().words(deletion);
  }

  private static RowSet matching(
      PageFilter filter, TimeRange range, RecordPage page, SearchBudget budget) {
    RowSet rows = filter.evaluate(page, budget);
    if (!rows.isEmpty()) {
      range.retain(rows, page.orderTimes());
    }
    return rows;
  }

  private static boolean readsTraceId(Filter filter) {
    Set<Field> fields = new HashSet<>();
    Filter.forEachField(filter, fields::add);
    return fields.contains(Field.intrinsic(RecordFields.TRACE_ID));
  }

  /** A filter that matches at least the same records, whatever their levels. */
  private static Filter withAnyLevel(Filter filter) {
    return switch (filter) {
      case Filter.And and ->
          new Filter.And(and.parts().stream().map(RecordDeletion::withAnyLevel).toList());
      case Filter.Or or ->
          new Filter.Or(or.parts().stream().map(RecordDeletion::withAnyLevel).toList());
      case Filter.Not _ -> Filter.ALL;
      case Filter.Leaf leaf when leaf.field().equals(Field.intrinsic(RecordFields.SEVERITY)) ->
          Filter.ALL;
      default -> filter;
    };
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
    return rows.of(columns, budget);
  }

  @Override
  public void rewrite(PageReader page, RowSet kept, PageSink sink) {
    RecordPageCopy.write(new RecordPage(page), kept, sink);
  }
}
