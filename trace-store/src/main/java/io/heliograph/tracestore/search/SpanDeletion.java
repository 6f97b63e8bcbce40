package io.heliograph.tracestore.search;

import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.CandidateDerivation;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.PageFilter;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.partition.PageSink;
import io.heliograph.storage.partition.maintenance.PageEdit;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.page.SpanPageCopy;
import io.heliograph.tracestore.page.SpanResolver;
import io.heliograph.tracestore.span.SpanFields;
import io.heliograph.tracestore.span.SpanFilter;

/**
 * Deletes the spans that match a filter. One page is decoded at a time, however many spans match.
 */
public final class SpanDeletion implements PageEdit {

  private final Filter bound;
  private final Candidates candidates;
  private final PageFilter filter;
  private final TimeRange range;

  /**
   * @param range the time range in which the spans start
   * @throws IllegalArgumentException if the filter is malformed
   */
  public SpanDeletion(Filter filter, TimeRange range) {
    this.bound = SpanFilter.bind(filter);
    this.candidates = CandidateDerivation.derive(bound, SpanFields.INSTANCE);
    this.filter = PageFilter.compile(bound);
    this.range = range;
  }

  @Override
  public Filter filter() {
    return bound;
  }

  @Override
  public Candidates candidates() {
    return candidates;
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
    SpanPage page = new SpanPage(columns);
    RowSet rows = filter.evaluate(new SpanResolver(page), budget);
    range.retain(rows, page.starts());
    return rows;
  }

  @Override
  public void rewrite(PageReader page, RowSet kept, PageSink sink) {
    SpanPageCopy.write(new SpanPage(page), kept, sink);
  }
}
