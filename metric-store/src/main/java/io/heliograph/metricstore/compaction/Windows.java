package io.heliograph.metricstore.compaction;

import java.time.Duration;

/** The epoch-aligned time windows whose boundaries sealed blocks never cross. */
public final class Windows {

  public static final long SHORT_NANOS = Duration.ofHours(2).toNanos();
  public static final long DAY_NANOS = Duration.ofDays(1).toNanos();

  private final long shortFrom;

  private Windows(long shortFrom) {
    this.shortFrom = shortFrom;
  }

  /**
   * Two-hour windows for today and yesterday, and one-day windows before that, so that a few old
   * points do not create many files.
   */
  public static Windows at(long nowUnixNanos) {
    return new Windows(dayOf(nowUnixNanos) - DAY_NANOS);
  }

  /** One-day windows only. */
  public static Windows days() {
    return new Windows(Long.MAX_VALUE);
  }

  public static long dayOf(long unixNanos) {
    return Math.floorDiv(unixNanos, DAY_NANOS) * DAY_NANOS;
  }

  /** The number of the two-hour window that contains the time. */
  public static long of(long unixNanos) {
    return Math.floorDiv(unixNanos, SHORT_NANOS);
  }

  /** The start time of a two-hour window. */
  public static long begin(long window) {
    return window * SHORT_NANOS;
  }

  /** The exclusive end of the window that contains the time. */
  long endOf(long unixNanos) {
    long length = unixNanos >= shortFrom ? SHORT_NANOS : DAY_NANOS;
    return Math.floorDiv(unixNanos, length) * length + length;
  }
}
