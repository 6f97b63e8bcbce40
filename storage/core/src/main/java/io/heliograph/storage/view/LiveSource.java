package io.heliograph.storage.view;

import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.page.PageReader;

/** A snapshot of rows that are not yet in a page, readable as a page. Immutable and thread-safe. */
public interface LiveSource {

  PageSummary summary();

  /** Whether any row can match; true if in doubt. */
  default boolean canMatch(Candidates candidates) {
    return true;
  }

  /**
   * Keeps the rows readable until {@link #release()}; returns false if they were already discarded.
   */
  default boolean tryRetain() {
    return true;
  }

  default void release() {}

  /** The rows as a page, which may be built on demand. Call only while retained. */
  PageReader page();
}
