package io.heliograph.query.cache;

import static io.heliograph.query.cache.StepTimes.NANOS_PER_MILLI;

import com.google.common.collect.Range;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A long time window as aligned buckets and two remainders. The buckets stay the same while the
 * window moves, so only the remainders have to be evaluated each time.
 *
 * @param ends the end times of the buckets; each bucket excludes its start and includes its end
 */
record WindowBuckets(long startUnixNanos, StepTimes ends, long endUnixNanos) {

  /** For shorter windows, the additional evaluations cost more than they save. */
  private static final long WINDOW_NANOS_MIN = Duration.ofMinutes(30).toNanos();

  /** A window has this many buckets or up to twice as many. */
  private static final int BUCKETS_MIN = 48;

  /** Limits a part to a third of the window, because a late item invalidates all of its part. */
  private static final int PART_BUCKETS_MAX = 16;

  /** Empty if the window is short, or not between 1970 and 2116. */
  static Optional<WindowBuckets> of(long startUnixNanos, long endUnixNanos) {
    if (startUnixNanos <= 0
        || endUnixNanos > Long.MAX_VALUE / 2
        || endUnixNanos < startUnixNanos
        || endUnixNanos - startUnixNanos < WINDOW_NANOS_MIN) {
      return Optional.empty();
    }
    long millis = (endUnixNanos - startUnixNanos) / NANOS_PER_MILLI;
    long width = Long.highestOneBit(millis / BUCKETS_MIN) * NANOS_PER_MILLI;
    // Both remainders are longer than zero.
    long first = startUnixNanos / width + 1;
    long last = (endUnixNanos - 1) / width;
    StepTimes ends = new StepTimes((first + 1) * width, width, (int) (last - first));
    return Optional.of(new WindowBuckets(startUnixNanos, ends, endUnixNanos));
  }

  /**
   * Divides the window, including both its ends, into about ten closed ranges: the remainders, and
   * aligned runs of 1, 2, 4, 8 or 16 buckets. Most runs stay the same while the window moves.
   */
  List<Range<Long>> parts() {
    long width = ends.intervalNanos();
    long end = tailStartUnixNanos() / width;
    List<Range<Long>> parts = new ArrayList<>();
    parts.add(Range.closed(startUnixNanos, headEndUnixNanos()));
    long bucket = headEndUnixNanos() / width;
    while (bucket < end) {
      long count =
          Math.min(Long.lowestOneBit(bucket | PART_BUCKETS_MAX), Long.highestOneBit(end - bucket));
      parts.add(Range.closed(bucket * width + 1, (bucket + count) * width));
      bucket += count;
    }
    parts.add(Range.closed(tailStartUnixNanos() + 1, endUnixNanos));
    return parts;
  }

  /** Divides one of the {@link #parts} into its buckets. A remainder stays whole. */
  List<Range<Long>> split(Range<Long> part) {
    if (part.upperEndpoint() <= headEndUnixNanos() || part.lowerEndpoint() > tailStartUnixNanos()) {
      return List.of(part);
    }
    List<Range<Long>> buckets = new ArrayList<>();
    for (long start = part.lowerEndpoint();
        start <= part.upperEndpoint();
        start += ends.intervalNanos()) {
      buckets.add(Range.closed(start, start + ends.intervalNanos() - 1));
    }
    return Collections.unmodifiableList(buckets);
  }

  /** The end of the remainder before the buckets. */
  long headEndUnixNanos() {
    return ends.time(-1);
  }

  /** The start of the remainder after the buckets. */
  long tailStartUnixNanos() {
    return ends.lastUnixNanos();
  }
}
