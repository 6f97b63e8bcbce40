package io.heliograph.metricstore;

import java.util.List;
import java.util.Map;

/**
 * Statistics for self-telemetry and status. Counts are since startup unless marked as current.
 *
 * @param points accepted points
 * @param rejectedPoints rejected points by reason: {@code series_limit}, {@code too_old}, {@code
 *     too_new}; also spans omitted from span metrics ({@code late_span}) or from call metrics
 *     ({@code unpaired_call})
 * @param limitedMetrics metrics that exceeded a series limit, by descending point count
 * @param series current number of series in the heads
 * @param blockPoints current number of points in block files; a point sent twice may count twice
 * @param headPoints current number of points in the heads that are not yet in a block
 * @param headBytes approximate memory of the head points and the series index
 * @param blocks current number of block files
 * @param blockBytes current size of the block files
 * @param corruptBlocks quarantined block files
 * @param compactions completed block merges
 * @param oldestUnixNanos time of the oldest retained point; 0 if there is none
 * @param newestUnixNanos time of the newest retained point; 0 if there is none
 * @param failure why checkpoints or merges are currently failing; empty if they are not
 */
public record MetricStoreStatistics(
    long points,
    Map<String, Long> rejectedPoints,
    List<LimitedMetric> limitedMetrics,
    long series,
    long blockPoints,
    long headPoints,
    long headBytes,
    int blocks,
    long blockBytes,
    int corruptBlocks,
    long compactions,
    long oldestUnixNanos,
    long newestUnixNanos,
    String failure) {

  public MetricStoreStatistics {
    rejectedPoints = Map.copyOf(rejectedPoints);
    limitedMetrics = List.copyOf(limitedMetrics);
  }
}
