package io.heliograph.detection;

import java.time.Duration;

/**
 * The time ranges that the root-cause analysis of an incident compares, in the server and in a
 * backtest. All times are Unix nanoseconds.
 */
public record AnalysisRanges(long baselineStart, long baselineEnd, long start, long end) {

  /** The last analysis of an incident covers the time until it has been open for this long. */
  public static final Duration FINAL_AGE = Duration.ofMinutes(10);

  private static final long RANGE_NANOS_MIN = Duration.ofSeconds(30).toNanos();
  private static final long BASELINE_NANOS = Duration.ofMinutes(10).toNanos();

  /** The estimated start of an anomaly may be late by this much. */
  private static final long START_ERROR_NANOS = Duration.ofMinutes(1).toNanos();

  /** Returns the ranges for an anomaly with this estimated start, analyzed up to {@code end}. */
  public static AnalysisRanges of(long anomalyStart, long end) {
    long start = Math.min(anomalyStart, end - RANGE_NANOS_MIN);
    long healthy = start - START_ERROR_NANOS;
    return new AnalysisRanges(healthy - BASELINE_NANOS, healthy, start, end);
  }
}
