package io.heliograph.storage.page;

/**
 * Decodes the columns of a page before its reader asks for them. It touches no file, so it may
 * outlive the reader's lease. Confined to one thread, which need not be the reader's.
 */
@FunctionalInterface
public interface ColumnsAhead {

  /** For a page that has nothing to decode. */
  ColumnsAhead NONE = () -> false;

  /** Decodes a column that the reader has not come to; false if there is none left. */
  boolean decodeNext();
}
