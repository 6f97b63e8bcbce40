package io.heliograph.storage.page;

/**
 * Decodes the columns of a page before its reader requests them. It accesses no file, so it may
 * outlive the reader's reference to the file. Confined to one thread, which need not be the
 * reader's.
 */
@FunctionalInterface
public interface ColumnsAhead {

  /** For a page that has nothing to decode. */
  ColumnsAhead NONE = () -> false;

  /** Decodes one column that the reader has not requested yet; returns false if none is left. */
  boolean decodeNext();
}
