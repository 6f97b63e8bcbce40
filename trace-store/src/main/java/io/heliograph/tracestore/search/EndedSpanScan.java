package io.heliograph.tracestore.search;

import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.read.ReadOutcome;

/**
 * A scan of the spans that end in a range, and of late spans that an earlier scan could not see.
 *
 * @param filter must match every relevant span. The scan may also return other spans
 */
public record EndedSpanScan(TimeRange ends, Late late, Filter filter, SpanScan.Extent extent) {

  /**
   * Selects spans that ended before the range, but arrived after an earlier scan.
   *
   * @param logOffset {@link Outcome#logOffset} of the earlier scan
   * @param nanosMax maximum time between a span's end and the start of the range
   */
  public record Late(long logOffset, long nanosMax) {

    public static final Late NONE = new Late(Long.MAX_VALUE, 0);
  }

  /**
   * The outcome of a scan.
   *
   * @param logOffset offset of the first frame that the scan could not see; the log has one
   *     partition
   */
  public record Outcome(ReadOutcome read, long logOffset) {}

  long earliestEndUnixNanos() {
    return ends.startUnixNanos() - late.nanosMax;
  }

  /** Whether any span with at most this end time and log offset can match. */
  boolean reaches(long endUnixNanos, long logOffset) {
    return endUnixNanos >= ends.startUnixNanos()
        || (endUnixNanos >= earliestEndUnixNanos() && logOffset >= late.logOffset);
  }
}
