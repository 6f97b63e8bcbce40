package io.heliograph.storage.rollup;

import io.heliograph.storage.page.PageReader;

/** Summaries that a deletion can edit, after thinning has removed the rows to rebuild them from. */
public interface DeletableSummaries<S> {

  /** Adds the rows of a page to summaries. */
  void summarize(PageReader page, PageSlices<S> slices);

  /**
   * Subtracts the deleted rows that still existed, drops the entries that the deletion {@linkplain
   * SliceDeletion#removes removes}, and masks the texts that it {@linkplain SliceDeletion#finds
   * finds}. Other counts must stay.
   *
   * @param deleted the summary of those rows
   * @return whether the summary has changed
   */
  boolean delete(S summary, S deleted, SliceDeletion deletion);
}
