package io.heliograph.analysis.change;

import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.util.Arrays;

/**
 * A time range split into parts of about equal length. Long parts start on the hour, because the
 * store has hourly summaries of points. Immutable.
 */
final class TimeParts {

  private static final long HOUR_NANOS = Duration.ofHours(1).toNanos();

  /** The store's hours exclude their first millisecond and include their last. */
  private static final long MILLI_NANOS = 1_000_000;

  private final long[] bounds;

  private TimeParts(long[] bounds) {
    this.bounds = bounds;
  }

  static TimeParts of(TimeRange range, int count) {
    long length = range.endUnixNanos() - range.startUnixNanos();
    long[] bounds = new long[count + 1];
    bounds[0] = range.startUnixNanos();
    for (int part = 1; part < count; part++) {
      long bound = range.startUnixNanos() + length / count * part;
      bounds[part] =
          length / count < HOUR_NANOS
              ? bound
              : Math.max(bounds[0], bound - bound % HOUR_NANOS + MILLI_NANOS);
    }
    bounds[count] = range.endUnixNanos();
    return new TimeParts(bounds);
  }

  int count() {
    return bounds.length - 1;
  }

  /** The start of each part, followed by the end of the last. */
  long[] bounds() {
    return bounds.clone();
  }

  long startUnixNanos() {
    return bounds[0];
  }

  long endUnixNanos() {
    return bounds[count()];
  }

  double seconds(int part) {
    return (bounds[part + 1] - bounds[part]) / 1e9;
  }

  /** The part that a time in the range belongs to. */
  int of(long unixNanos) {
    int found = Arrays.binarySearch(bounds, unixNanos);
    return Math.clamp(found < 0 ? -found - 2 : found, 0, count() - 1);
  }
}
