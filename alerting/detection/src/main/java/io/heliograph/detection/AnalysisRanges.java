package io.heliograph.detection;

import com.google.common.collect.Range;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/**
 * The time ranges that the root-cause analysis of an incident compares, in the server and in a
 * backtest. All times are Unix nanoseconds.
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
