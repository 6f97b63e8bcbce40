package io.heliograph.detection;

import com.google.common.collect.Range;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/**
 * The time ranges that the root-cause analysis of an incident compares, in the server and in a
 * backtest. All times are Unix nanoseconds.
 *
 * <p>The analysis blames whatever differs between the anomaly and a baseline, so neither range may
 * mix healthy and faulty time. But the start of an anomaly is only estimated, and the time before
 * it may contain another fault. So the anomaly's range skips up to 30 s at its start, and covers at
 * most its last 10 min. The baseline has up to 10 min, and ends 1 min before the incident. It
 * starts after the latest fault that has ended, or moves before that fault if less than 2 min would
 * remain.
 *
 * <p>Example: an incident starts at 12:00, and is analyzed at 12:05. Its range is 12:00:30 to
 * 12:05, and the baseline is 11:49 to 11:59. With an earlier fault from 11:50 to 11:55, the
 * baseline is 11:55 to 11:59. If that fault lasted until 11:58, only 1 min would remain, so the
 * baseline is 11:39 to 11:49.
 */
public record AnalysisRanges(long baselineStart, long baselineEnd, long start, long end) {

  /** An analysis covers at most this much of an anomaly. */
  public static final Duration RANGE_MAX = Duration.ofMinutes(10);

  private static final long RANGE_NANOS_MIN = Duration.ofSeconds(30).toNanos();
  private static final long BASELINE_NANOS = Duration.ofMinutes(10).toNanos();

  /** The estimated start of an anomaly may be late by this much. */
  private static final long START_ERROR_NANOS = Duration.ofMinutes(1).toNanos();

  /** A baseline between two incidents must be at least this long. */
  private static final long BASELINE_NANOS_MIN = Duration.ofMinutes(2).toNanos();

  /**
   * Returns the ranges for a period of an incident. The baseline is the latest time before the
   * incident without another fault that has since ended. A fault that lasts stays in the baseline,
   * so that it is not blamed.
   *
   * @param ended the times of the tenant's faults that have ended
   */
  public static AnalysisRanges of(
      long incidentStart, long periodStart, long end, List<Range<Long>> ended) {
    // The first steps may precede the fault, or hold the last effects of an earlier one.
    long skipped = Math.clamp(end - periodStart - 2 * RANGE_NANOS_MIN, 0, RANGE_NANOS_MIN);
    long start =
        Math.clamp(periodStart + skipped, end - RANGE_MAX.toNanos(), end - RANGE_NANOS_MIN);
    long healthyEnd = Math.min(incidentStart, start) - START_ERROR_NANOS;
    long healthyStart = Long.MIN_VALUE;
    for (Range<Long> fault :
        ended.stream()
            .filter(one -> one.upperEndpoint() <= start)
            .sorted(Comparator.comparing(Range<Long>::upperEndpoint).reversed())
            .toList()) {
      if (healthyEnd - fault.upperEndpoint() >= BASELINE_NANOS_MIN) {
        healthyStart = fault.upperEndpoint();
        break;
      }
      healthyEnd = Math.min(healthyEnd, fault.lowerEndpoint() - START_ERROR_NANOS);
    }
    return new AnalysisRanges(
        Math.max(healthyStart, healthyEnd - BASELINE_NANOS), healthyEnd, start, end);
  }
}
