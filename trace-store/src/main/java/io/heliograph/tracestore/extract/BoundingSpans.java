package io.heliograph.tracestore.extract;

import io.heliograph.storage.page.RowSet;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.page.SpanPageBuilder;

/**
 * Finds the few spans of each fragment that decide the duration, the failure and the root of its
 * trace: the roots, the first to start, the last to end, and one that failed.
 *
 * <p>The bounding spans of all fragments together give the same values as the whole trace. For
 * example, one page has a root from 0 to 40 ms with 20 children, and a later page has 9 spans, of
 * which one failed and one ends at 55 ms. Four spans are enough to see that the trace took 55 ms
 * and failed: the root, those two, and the first span of the later page.
 */
public final class BoundingSpans {

  private BoundingSpans() {}

  /** Returns the bounding spans among some spans of a page. */
  public static RowSet of(SpanPage page, RowSet among) {
    int[] rows = among.toArray();
    long[] starts = new long[rows.length];
    long[] durations = new long[rows.length];
    page.starts().read(among, starts);
    page.durations().read(among, durations);
    RowSet failed =
        page.statuses().between(SpanPageBuilder.STATUS_ERROR, SpanPageBuilder.STATUS_ERROR);
    failed.and(among);
    RowSet bounds = among.copy();
    bounds.andNot(page.children());
    int nextFailed = failed.next(0);
    for (int trace = 0, from = 0; from < rows.length; trace++) {
      int end = page.traces().rows(trace).to();
      if (rows[from] < end) {
        from = addFirstAndLast(rows, starts, durations, from, end, bounds);
        if (nextFailed >= 0 && nextFailed < end) {
          bounds.add(nextFailed);
          nextFailed = failed.next(end);
        }
      }
    }
    return bounds;
  }

  /**
   * Adds the first and the last span of one fragment.
   *
   * @param from the fragment's first index in the arrays
   * @param endRow the row of the page after the fragment
   * @param bounds has only the fragment's roots so far
   * @return the next fragment's first index
   */
  private static int addFirstAndLast(
      int[] rows, long[] starts, long[] durations, int from, int endRow, RowSet bounds) {
    int first = from;
    int last = from;
    long lastEnd = Long.MIN_VALUE;
    int to = from;
    for (; to < rows.length && rows[to] < endRow; to++) {
      long end = Math.max(starts[to], starts[to] + durations[to]);
      first = starts[to] < starts[first] ? to : first;
      last = end > lastEnd ? to : last;
      lastEnd = Math.max(lastEnd, end);
    }
    // A trace without a root is named after its first span, and span IDs break ties.
    if (!bounds.contains(rows[first])) {
      for (int i = first; i < to; i++) {
        if (starts[i] == starts[first]) {
          bounds.add(rows[i]);
        }
      }
    }
    bounds.add(rows[last]);
    return to;
  }
}
