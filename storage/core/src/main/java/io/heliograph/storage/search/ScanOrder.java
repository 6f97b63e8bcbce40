package io.heliograph.storage.search;

/** In which order a scan visits pages. */
public enum ScanOrder {
  /** By the pages' greatest event time, descending. */
  NEWEST_FIRST,
  /** By the pages' least event time, ascending. */
  OLDEST_FIRST,
  /**
   * In an order that has nothing to do with what is in the pages, and is the same each time: the
   * first pages are a fair sample of all.
   */
  SCATTERED
}
