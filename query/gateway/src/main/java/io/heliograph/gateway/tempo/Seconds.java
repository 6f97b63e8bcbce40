package io.heliograph.gateway.tempo;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.heliograph.api.v1.TimeRange;
import java.time.Duration;
import java.time.Instant;

/** Ranges of time as requests have them: each bound a uint32 of unix seconds, or 0 for none. */
final class Seconds {

  /** How far back lists go that nobody gave a range: they are read while somebody is typing. */
  private static final Duration RECENT = Duration.ofHours(1);

  private Seconds() {}

  static TimeRange range(int start, int end) {
    return range(Integer.toUnsignedLong(start), Integer.toUnsignedLong(end));
  }

  private static TimeRange range(long start, long end) {
    return TimeRange.newBuilder()
        .setStartUnixNano(SECONDS.toNanos(start))
        .setEndUnixNano(SECONDS.toNanos(end))
        .build();
  }

  /** The same, or the last hour if there are no bounds. */
  static TimeRange recent(int start, int end, Instant now) {
    return start == 0 && end == 0
        ? range(Math.max(0, now.minus(RECENT).getEpochSecond()), 0)
        : range(start, end);
  }
}
