package io.heliograph.tracestore.outline;

import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.page.SpanPage.RowRange;

/**
 * The time range covered by the spans of a trace seen so far.
 *
 * @param startUnixNanos earliest start
 * @param endUnixNanos latest end, not before the start
 */
public record Envelope(long startUnixNanos, long endUnixNanos) {

  public static final Envelope NONE = new Envelope(Long.MAX_VALUE, Long.MIN_VALUE);

  /** Returns the envelope of the visible spans in the rows, or {@link #NONE} if there are none. */
  public static Envelope of(SpanPage page, RowRange rows, RowSet visible) {
    LongColumn starts = page.starts();
    LongColumn durations = page.durations();
    long start = Long.MAX_VALUE;
    long end = Long.MIN_VALUE;
    for (int row = rows.from(); row < rows.to(); row++) {
      if (visible.contains(row)) {
        start = Math.min(start, starts.at(row));
        end = Math.max(end, end(starts.at(row), durations.at(row)));
      }
    }
    return new Envelope(start, end);
  }

  /** Returns the end of a span, or its start if the duration is negative. */
  public static long end(long start, long duration) {
    return Math.max(start, start + duration);
  }

  public Envelope union(Envelope other) {
    return new Envelope(
        Math.min(startUnixNanos, other.startUnixNanos), Math.max(endUnixNanos, other.endUnixNanos));
  }

  public long durationNanos() {
    return endUnixNanos - startUnixNanos;
  }
}
