package io.heliograph.gateway.tempo;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.heliograph.api.message.TimeRanges;
import io.heliograph.api.v1.TimeRange;
import java.time.Duration;
import java.time.Instant;

/** Converts request time ranges, whose bounds are uint32 Unix seconds, or 0 for unbounded. */
final class Seconds {

  /** The default lookback of tag lists. It is short because they are used for autocompletion. */
  private static final Duration RECENT = Duration.ofHours(1);

  private Seconds() {}

  static TimeRange range(int start, int end) {
    return range(Integer.toUnsignedLong(start), Integer.toUnsignedLong(end));
  }

  private static TimeRange range(long start, long end) {
    return TimeRanges.of(SECONDS.toNanos(start), SECONDS.toNanos(end));
  }

  /** Converts a range, defaulting to the last hour if it has no bounds. */
  static TimeRange recent(int start, int end, Instant now) {
    return start == 0 && end == 0
        ? range(Math.max(0, now.minus(RECENT).getEpochSecond()), 0)
        : range(start, end);
  }
}
