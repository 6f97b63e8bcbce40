package io.heliograph.tracestore.search;

import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.read.ReadOutcome;

/**
 * A scan of the spans that end in a range, and of late spans that an earlier scan could not see.
 *
 * @param filter holds for each span that matters. More may be shown
 */
public record EndedSpanScan(TimeRange ends, Late late, Filter filter, SpanScan.Extent extent) {

  /**
   * Selects spans that ended before the range, but arrived after an earlier scan.
   *
   * @param logOffset {@link Outcome#logOffset} of the earlier scan
   * @param nanosMax how long before the range they may have ended
   */
  public record Late(long logOffset, long nanosMax) {

    public static final Late NONE = new Late(Long.MAX_VALUE, 0);
  }

  /**
   * The outcome of a scan.
   *
   * @param logOffset of the first frame that the scan could not see; the log has one partition
   */
  public record Outcome(ReadOutcome read, long logOffset) {}

  long earliestEndUnixNanos() {
    return ends.startUnixNanos() - late.nanosMax;
  }

  /** Whether a span that ends at this time or earlier, from this frame or earlier, can match. */
  boolean reaches(long endUnixNanos, long logOffset) {
    return endUnixNanos >= ends.startUnixNanos()
        || (endUnixNanos >= earliestEndUnixNanos() && logOffset >= late.logOffset);
  }
}
