package io.heliograph.bench.data;

import java.util.OptionalInt;

/**
 * The size of a data set.
 *
 * @param traces the number of traces, each with about 30 spans
 * @param logRecords the number of log records
 * @param series the number of time series
 * @param pointsOfSeries the number of data points per series
 * @param requestItems the number of items per request, regardless of the time they cover; if empty,
 *     requests have 512 spans or log records, or all data points of a pod
 */
public record DataSetSize(
    int traces, int logRecords, int series, int pointsOfSeries, OptionalInt requestItems) {

  private static final int SPANS_PER_TRACE = 29;
  private static final int REQUEST_ITEMS_MAX = 512;

  /** Pods in otlpload's fleet. */
  private static final int PODS = 200;

  /** The size that the peers were measured with. */
  public static final DataSetSize FULL = new DataSetSize(60_000, 2_000_000, 20_000, 100);

  /** A size for a one-minute smoke test. Its results must not be quoted. */
  public static final DataSetSize QUICK = new DataSetSize(3_000, 100_000, 4_000, 25);

  public DataSetSize(int traces, int logRecords, int series, int pointsOfSeries) {
    this(traces, logRecords, series, pointsOfSeries, OptionalInt.empty());
  }

  /**
   * Returns a copy with this many items per request. Series are added to fill each pod's last
   * request.
   */
  public DataSetSize inRequestsOf(int items) {
    if (items < 1 || items > REQUEST_ITEMS_MAX) {
      throw new IllegalArgumentException(
          "items per request: " + items + " (expected: 1 to " + REQUEST_ITEMS_MAX + ")");
    }
    int filled = Math.ceilDiv(series, PODS * items) * PODS * items;
    return new DataSetSize(traces, logRecords, filled, pointsOfSeries, OptionalInt.of(items));
  }

  /** Returns a size with about this many items per signal. */
  static DataSetSize ofItems(int items) {
    int series = Math.max(20, items / 4);
    return new DataSetSize(
        Math.max(1, items / SPANS_PER_TRACE), items, series, Math.max(1, items / series));
  }
}
