package io.heliograph.metricstore;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.math.LongMath;
import io.heliograph.metricstore.series.OtlpBytes;
import io.heliograph.metricstore.series.SeriesId;
import io.heliograph.storage.filter.Filter;
import java.time.Duration;
import java.util.Set;

/**
 * Selects exemplars.
 *
 * @param filter selects the series; see {@link SeriesQuery}
 * @param series restricts the matching series to these IDs; empty for no restriction
 * @param traceId 16 bytes to select the exemplars of one trace; empty for no restriction
 * @param startUnixNanos start of the range of exemplar timestamps, inclusive. Points are searched
 *     from this time until one hour after the end.
 * @param endUnixNanos end of the range, exclusive
 * @param limit maximum number of exemplars to return, at least 1
 * @param isSpread applies if more exemplars match than the limit: true to sample across the range,
 *     false to return the newest
 */
public record ExemplarQuery(
    Filter filter,
    Set<SeriesId> series,
    OtlpBytes traceId,
    long startUnixNanos,
    long endUnixNanos,
    int limit,
    boolean isSpread) {

  private static final long POINT_DELAY_NANOS = Duration.ofHours(1).toNanos();

  /** Selects the newest exemplars of the given series. */
  public ExemplarQuery(
      Filter filter,
      Set<SeriesId> series,
      OtlpBytes traceId,
      long startUnixNanos,
      long endUnixNanos,
      int limit) {
    this(filter, series, traceId, startUnixNanos, endUnixNanos, limit, false);
  }

  /** Selects the newest exemplars of all matching series. */
  public ExemplarQuery(
      Filter filter, OtlpBytes traceId, long startUnixNanos, long endUnixNanos, int limit) {
    this(filter, Set.of(), traceId, startUnixNanos, endUnixNanos, limit);
  }

  public ExemplarQuery {
    checkArgument(
        traceId.length() == 0 || traceId.length() == 16,
        "invalid trace ID: %s bytes (expected: 16, or none)",
        traceId.length());
    checkArgument(limit >= 1, "invalid limit: %s (expected: >= 1)", limit);
    series = Set.copyOf(series);
  }

  /** The end of the range in which points are searched, exclusive. */
  public long pointEndUnixNanos() {
    return LongMath.saturatedAdd(endUnixNanos, POINT_DELAY_NANOS);
  }

  /** The same selection without a limit. */
  public ExemplarQuery unlimited() {
    return new ExemplarQuery(
        filter, series, traceId, startUnixNanos, endUnixNanos, Integer.MAX_VALUE);
  }
}
