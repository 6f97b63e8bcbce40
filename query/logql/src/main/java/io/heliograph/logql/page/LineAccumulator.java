package io.heliograph.logql.page;

import io.heliograph.storage.page.RowSet;
import java.util.Map;

/**
 * One worker's partial result of a metric query. Pages are added and accumulators are merged in any
 * order. Confined to one thread at a time.
 */
public interface LineAccumulator<A extends LineAccumulator<A>> {

  /**
   * Adds the lines that the query selects.
   *
   * @param rows the visible rows in the time range; not modified
   * @return the number of rows that passed the filters on stored labels and lines
   */
  int add(LinePage page, RowSet rows);

  /**
   * Whether {@link #addCounts} can replace {@link #add} for a page with lines between two times,
   * both inclusive.
   */
  boolean acceptsCounts(String streamLabel, long minUnixNanos, long maxUnixNanos);

  /**
   * Adds a page from its line counts.
   *
   * @param lines the number of lines by value of a label that every stream has
   * @param unixNanos the time of any line in the page
   */
  void addCounts(String streamLabel, Map<String, Long> lines, long unixNanos);

  /** Adds another partial result, which must not be used afterwards. */
  void merge(A other);
}
