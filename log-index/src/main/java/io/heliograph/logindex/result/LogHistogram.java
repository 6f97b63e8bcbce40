package io.heliograph.logindex.result;

import io.heliograph.storage.budget.Truncation;
import java.util.List;

/**
 * Matching records counted by time and severity.
 *
 * @param buckets contiguous buckets of equal width in time order; the last may be narrower
 * @param total the sum of all counts
 * @param statistics completeness and cost
 */
public record LogHistogram(List<Bucket> buckets, long total, ResultStatistics statistics) {

  /**
   * @param startUnixNanos inclusive
   * @param endUnixNanos exclusive
   * @param counts one for each {@link SeverityRange}, in its order
   * @param variance that of the sum of the counts; 0 if they are exact
   */
  public record Bucket(long startUnixNanos, long endUnixNanos, List<Long> counts, double variance) {
    public Bucket {
      counts = List.copyOf(counts);
    }

    public long total() {
      return counts.stream().mapToLong(Long::longValue).sum();
    }
  }

  public LogHistogram {
    buckets = List.copyOf(buckets);
  }

  /** The buckets that were read completely: all of them, unless a limit stopped the scan. */
  public List<Bucket> coveredBuckets() {
    long from =
        statistics.truncation().map(Truncation::coveredFromUnixNanos).orElse(Long.MIN_VALUE);
    return buckets.stream().filter(bucket -> bucket.startUnixNanos >= from).toList();
  }
}
