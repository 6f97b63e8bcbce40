package io.heliograph.storage.search;

import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.index.RowCounts;
import io.heliograph.storage.page.PageReader;
import java.util.Optional;

/** A page that a scan has reached. Valid as long as the snapshot is open. */
public interface ScannedPage {

  PageSummary summary();

  /** The page's tally from the index; {@link RowCounts#NONE} if the page has to be read instead. */
  default RowCounts tally() {
    return RowCounts.NONE;
  }

  /** Whether the page is among the pages of an index query; true if in doubt. */
  default boolean canMatch(Candidates candidates) {
    return true;
  }

  /** The page's identity in other scans and snapshots. */
  PageKey key();

  /** Empty unless {@link #open} returns exactly the rows of a local page. */
  default Optional<PageLocation> location() {
    return Optional.empty();
  }

  /** The log partition that the rows came from. */
  int logPartition();

  /** Whether reading it may take a request to the object store. */
  default boolean isEvicted() {
    return false;
  }

  /** Whether its rows are part of a sample. The summary and the tally then do not count them. */
  default boolean isSampled() {
    return false;
  }

  /** Decides which rows the reader may see. The summary and the tally cover all rows. */
  default RowMask mask() {
    return RowMask.NONE;
  }

  /**
   * Opens the page; decoded bytes are charged to the scan's budget.
   *
   * @throws IllegalStateException if the page has a mask, so that a read that ignores scopes fails
   *     instead of showing hidden rows
   */
  PageReader open();

  /**
   * Opens the page for a reader that uses only the {@linkplain RowMask#visibleRows visible rows}.
   */
  default PageReader openMasked() {
    return open();
  }
}
