package io.heliograph.storage.search;

/** The order in which a scan visits pages. */
public enum ScanOrder {
  /** By the pages' latest event time, descending. */
  NEWEST_FIRST,
  /** By the pages' earliest event time, ascending. */
  OLDEST_FIRST,
  /** In the order of {@link PageSampler}, so that the first pages are a fair sample. */
  SCATTERED
}
