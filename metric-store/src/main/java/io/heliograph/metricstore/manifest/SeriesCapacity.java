package io.heliograph.metricstore.manifest;

import static com.google.common.base.Preconditions.checkArgument;

/**
 * The number of series that a server can hold, for all tenants together.
 *
 * @param limit the server-wide series limit
 * @param ofHeap the number of series that fit into the heap; determines the size of merges,
 *     regardless of the limit
 */
public record SeriesCapacity(int limit, int ofHeap) {

  public static final SeriesCapacity UNLIMITED =
      new SeriesCapacity(Integer.MAX_VALUE, Integer.MAX_VALUE);

  /**
   * A series takes 215 to 310 bytes, and with extreme labels 530. Two generations, their heads and
   * the merge that seals one then take about 40 % of the heap; see ADR 107.
   */
  private static final long HEAP_BYTES_PER_SERIES = 3072;

  /** The buffers of merges and of span metrics do not grow with the heap. */
  private static final long LARGE_HEAP_BYTES = 2L << 30;

  private static final long LARGE_HEAP_BYTES_PER_SERIES = 1792;
  private static final long HEAP_BYTES_WITHOUT_SERIES = 64L << 20;
  private static final int SERIES_MIN = 10_000;

  public SeriesCapacity {
    checkArgument(limit > 0, "invalid series limit: %s (expected: > 0)", limit);
    checkArgument(ofHeap > 0, "invalid series capacity of the heap: %s (expected: > 0)", ofHeap);
  }

  /** The capacity of a heap, with the limit set to the number of series that fit. */
  public static SeriesCapacity of(long heapBytes) {
    long large = Math.max(0, heapBytes - LARGE_HEAP_BYTES);
    long fitting =
        (heapBytes - large - HEAP_BYTES_WITHOUT_SERIES) / HEAP_BYTES_PER_SERIES
            + large / LARGE_HEAP_BYTES_PER_SERIES;
    int series = Math.clamp(fitting, SERIES_MIN, Integer.MAX_VALUE);
    return new SeriesCapacity(series, series);
  }

  public SeriesCapacity withLimit(int other) {
    return new SeriesCapacity(other, ofHeap);
  }

  /** The exemplars that a block may have. A merge holds about 250 bytes for each. */
  public long exemplarsOfBlock() {
    return 4L * ofHeap;
  }

  /** The most series that this server accepts, whatever the log says. */
  public int ceiling() {
    return Math.clamp(2L * Math.max(limit, ofHeap), 1, Integer.MAX_VALUE);
  }

  SeriesCapacity min(SeriesCapacity other) {
    return new SeriesCapacity(Math.min(limit, other.limit), Math.min(ofHeap, other.ofHeap));
  }
}
