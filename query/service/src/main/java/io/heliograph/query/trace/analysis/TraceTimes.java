package io.heliograph.query.trace.analysis;

import io.heliograph.api.message.TimeRanges;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.tracestore.tree.TraceTree;
import java.time.Duration;

/** Time ranges derived from a trace. */
final class TraceTimes {

  private static final long AROUND_NANOS = Duration.ofHours(1).toNanos();

  private TraceTimes() {}

  /** From an hour before a trace to an hour after it: the default range for comparisons. */
  static TimeRange around(TraceTree tree) {
    long start = Long.MAX_VALUE;
    long end = 0;
    for (int node = 0; node < tree.rowCount(); node++) {
      start = Math.min(start, tree.start(node));
      end = Math.max(end, tree.end(node));
    }
    return TimeRanges.of(
        Math.max(0, start - AROUND_NANOS),
        Math.min(end, Long.MAX_VALUE - AROUND_NANOS) + AROUND_NANOS);
  }
}
