package io.heliograph.api.message;

import io.heliograph.api.v1.TimeRange;

/** Builds the API's time ranges. */
public final class TimeRanges {
  private TimeRanges() {}

  /** Includes the start and excludes the end. A bound of 0 leaves that side open. */
  public static TimeRange of(long startUnixNanos, long endUnixNanos) {
    return TimeRange.newBuilder()
        .setStartUnixNano(startUnixNanos)
        .setEndUnixNano(endUnixNanos)
        .build();
  }
}
