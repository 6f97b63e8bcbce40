package io.heliograph.profilestore;

import io.heliograph.profilestore.page.SampleFields;
import io.heliograph.storage.aggregate.PageInput;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.SharedPageFilter;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.TimeRange;
import java.util.function.Consumer;

/** The samples that match a filter in a time range. Thread-safe. */
record SampleSelection(SharedPageFilter filter, Candidates candidates, TimeRange range) {

  /**
   * @throws IllegalArgumentException if the filter is malformed, or has an unknown field
   */
  static SampleSelection of(Filter filter, TimeRange range) {
    return new SampleSelection(
        SharedPageFilter.compile(filter), SampleFields.candidates(filter), range);
  }

  /** The selected rows among some rows of a page. */
  RowSet select(PageReader page, RowSet among, SearchBudget budget) {
    RowSet rows = matching(page, among, budget);
    if (!rows.isEmpty()) {
      range.retain(rows, SampleFields.times(page));
    }
    return rows;
  }

  private RowSet matching(PageReader page, RowSet among, SearchBudget budget) {
    RowSet rows = filter.evaluate(new SampleFields(page), among, budget);
    rows.and(among);
    return rows;
  }

  /** Selects the rows of scanned pages, except those that the scope hides. */
  PageInput<MatchedSamples> input(SearchBudget budget) {
    return new PageInput<>() {
      @Override
      public boolean isWhole(ScannedPage scanned) {
        return range.covers(scanned.summary());
      }

      @Override
      public void read(ScannedPage scanned, Consumer<MatchedSamples> sink) {
        PageReader page = scanned.openMasked();
        RowSet visible = scanned.mask().visibleRows(page);
        RowSet rows =
            isWhole(scanned) ? matching(page, visible, budget) : select(page, visible, budget);
        budget.rowsMatched(rows.count());
        if (!rows.isEmpty()) {
          sink.accept(new MatchedSamples(page, rows));
        }
      }
    };
  }
}
