package io.heliograph.metricstore.deletion;

import io.heliograph.metricstore.index.ExemplarFilter;
import io.heliograph.storage.filter.Filter;
import java.util.Optional;

/**
 * Deletes the points of matching series in {@code [startUnixNanos, endUnixNanos)} that were
 * ingested before the deletion. Immutable.
 *
 * @param tenant the owner of the points
 * @param sequence sequence number, shared with batches of points; batches with higher numbers are
 *     not affected
 * @param filter selects the series
 * @param endUnixNanos {@link Long#MAX_VALUE} for no end
 * @param logUnixNanos the log's time at the deletion
 * @param rules further restricts the series, if retention rules have caused the deletion
 */
public record PointDeletion(
    String tenant,
    long sequence,
    Filter filter,
    long startUnixNanos,
    long endUnixNanos,
    long logUnixNanos,
    Optional<Rules> rules) {

  /** Retention rules, and the means to evaluate them. */
  public record Rules(SeriesRules rules, RuleCompiler compiler) {}

  /** Whether it may select exemplars of series that it does not match. */
  public boolean selectsExemplars() {
    return rules.isEmpty() && ExemplarFilter.isAffected(filter);
  }

  /** Whether a point of this time is deleted. */
  public boolean contains(long unixNanos) {
    return unixNanos >= startUnixNanos
        && (unixNanos < endUnixNanos || endUnixNanos == Long.MAX_VALUE);
  }

  /** Whether a point between two times, both inclusive, may be deleted. */
  public boolean meets(long minUnixNanos, long maxUnixNanos) {
    return maxUnixNanos >= startUnixNanos
        && (minUnixNanos < endUnixNanos || endUnixNanos == Long.MAX_VALUE);
  }
}
