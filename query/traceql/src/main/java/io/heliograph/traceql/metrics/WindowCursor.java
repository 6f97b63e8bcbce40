package io.heliograph.traceql.metrics;

import io.heliograph.storage.aggregate.GroupNumbers;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.traceql.table.SpanColumnTable;

/**
 * Finds the {@linkplain MetricSteps#windows windows} in which spans end. A span that ended before
 * all windows is late, and counts in the first.
 */
final class WindowCursor {

  private final MetricSteps steps;
  private final LongColumn starts;
  private final LongColumn durations;

  WindowCursor(MetricSteps steps, SpanColumnTable spans) {
    this.steps = steps;
    this.starts = spans.starts();
    this.durations = spans.durations();
  }

  /**
   * Splits groups by the windows of their spans.
   *
   * @param scratch has room for the rows of the groups
   */
  void split(GroupNumbers groups, int[] scratch) {
    for (int span = 0; span < groups.size(); span++) {
      scratch[span] = first(groups.row(span));
    }
    groups.split(scratch, steps.count() + 1);
    for (int span = 0; span < groups.size(); span++) {
      scratch[span] = last(groups.row(span));
    }
    groups.split(scratch, steps.count());
  }

  /** The first window of a row's span. */
  int first(int row) {
    return Math.clamp(Math.ceilDiv(sinceFirstEnd(row), steps.stepNanos()), 0, steps.count());
  }

  /** The last window of a row's span; less than the first if it is in none. */
  int last(int row) {
    long reach = sinceFirstEnd(row) + steps.windowNanos() - 1;
    return Math.clamp(Math.floorDiv(reach, steps.stepNanos()), 0, steps.count() - 1);
  }

  private long sinceFirstEnd(int row) {
    return starts.at(row) + Math.max(0, durations.at(row)) - steps.unixNanos(0);
  }
}
