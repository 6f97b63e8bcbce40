package io.heliograph.logindex.pattern;

import io.heliograph.logindex.result.LogBatch;
import io.heliograph.logindex.result.ResultStatistics;
import java.util.ArrayList;
import java.util.List;

/**
 * The message patterns of matching records.
 *
 * @param patterns the most frequent first; counts by severity are by {@link SeverityRange}, counts
 *     by time by bucket
 * @param buckets contiguous time buckets
 * @param examples the latest record of each pattern; fewer if the search ended early
 * @param kinds total number of patterns, including those beyond the limit
 * @param total records that matched
 * @param sampledRecords the records that were read if counts are estimates; else 0
 * @param statistics completeness and cost
 */
public record LogPatterns(
    List<MessagePattern> patterns,
    List<Bucket> buckets,
    LogBatch examples,
    int kinds,
    long total,
    long sampledRecords,
    ResultStatistics statistics) {

  /**
   * @param startUnixNanos inclusive
   * @param endUnixNanos exclusive
   */
  public record Bucket(long startUnixNanos, long endUnixNanos) {}

  public LogPatterns {
    patterns = List.copyOf(patterns);
    buckets = List.copyOf(buckets);
  }

  /** The result for an open range without records. */
  public static LogPatterns none(ResultStatistics statistics) {
    return new LogPatterns(List.of(), List.of(), LogBatch.EMPTY, 0, 0, 0, statistics);
  }

  /** Returns a copy whose first bucket starts at a time within it. */
  public LogPatterns startingAt(long unixNanos) {
    List<Bucket> cut = new ArrayList<>(buckets);
    cut.set(0, new Bucket(unixNanos, cut.getFirst().endUnixNanos));
    return new LogPatterns(patterns, cut, examples, kinds, total, sampledRecords, statistics);
  }

  /** Returns a copy with other statistics. */
  public LogPatterns with(ResultStatistics other) {
    return new LogPatterns(patterns, buckets, examples, kinds, total, sampledRecords, other);
  }
}
