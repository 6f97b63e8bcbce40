package io.heliograph.storage.search;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.math.LongMath;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import java.util.concurrent.TimeUnit;

/**
 * Event times from {@code startUnixNanos}, inclusive, to {@code endUnixNanos}, exclusive; {@link
 * Long#MAX_VALUE} as the end excludes nothing.
 */
public record TimeRange(long startUnixNanos, long endUnixNanos) {

  public static final TimeRange ALL = new TimeRange(Long.MIN_VALUE, Long.MAX_VALUE);

  public TimeRange {
    checkArgument(
        startUnixNanos <= endUnixNanos,
        "time range: [%s, %s) (expected: start <= end)",
        startUnixNanos,
        endUnixNanos);
  }

  /** The times between the first and the last row of a page. */
  public static TimeRange of(PageSummary page) {
    long last = page.maxTimeUnixNanos();
    return new TimeRange(
        page.minTimeUnixNanos(), last == Long.MAX_VALUE ? Long.MAX_VALUE : last + 1);
  }

  /** The last time in the range; the one before the start if the range is empty. */
  public long lastUnixNanos() {
    return endUnixNanos == Long.MAX_VALUE ? Long.MAX_VALUE : endUnixNanos - 1;
  }

  public boolean contains(long unixNanos) {
    return unixNanos >= startUnixNanos
        && (unixNanos < endUnixNanos || endUnixNanos == Long.MAX_VALUE);
  }

  /** Whether all rows of a page are in the range. */
  public boolean covers(PageSummary page) {
    return contains(page.minTimeUnixNanos()) && contains(page.maxTimeUnixNanos());
  }

  /** Removes the rows whose time is not in the range. */
  public void retain(RowSet rows, LongColumn times) {
    if (!rows.isSparse()) {
      rows.and(
          endUnixNanos == Long.MIN_VALUE
              ? RowSet.none(rows.size())
              : times.between(startUnixNanos, lastUnixNanos()));
      return;
    }
    for (int row = rows.next(0); row >= 0; row = rows.next(row + 1)) {
      if (!contains(times.at(row))) {
        rows.remove(row);
      }
    }
  }

  /** Whether some time in [min, max], both inclusive, is in the range. */
  public boolean meets(long minUnixNanos, long maxUnixNanos) {
    return maxUnixNanos >= startUnixNanos
        && (minUnixNanos < endUnixNanos || endUnixNanos == Long.MAX_VALUE);
  }

  /** The smallest range that includes both ranges. */
  public TimeRange span(TimeRange other) {
    return new TimeRange(
        Math.min(startUnixNanos, other.startUnixNanos), Math.max(endUnixNanos, other.endUnixNanos));
  }

  /**
   * Adds ten minutes on each side. A read that cannot afford to look for the other spans of its
   * traces at all times looks for them here.
   */
  public TimeRange withTraceMargin() {
    long margin = TimeUnit.MINUTES.toNanos(10);
    return new TimeRange(
        LongMath.saturatedSubtract(startUnixNanos, margin),
        LongMath.saturatedAdd(endUnixNanos, margin));
  }

  /** The range that includes both times. */
  public static TimeRange closed(long firstUnixNanos, long lastUnixNanos) {
    return new TimeRange(
        firstUnixNanos, LongMath.saturatedAdd(Math.max(firstUnixNanos, lastUnixNanos), 1));
  }
}
