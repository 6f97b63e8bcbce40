package io.heliograph.logindex.record;

import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;

/** Selects the records that an edit removes from a page. Confined to one thread at a time. */
@FunctionalInterface
public interface PageRows {
  RowSet of(PageReader page, SearchBudget budget);
}
