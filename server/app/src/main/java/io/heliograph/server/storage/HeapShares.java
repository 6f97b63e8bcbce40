package io.heliograph.server.storage;

import io.heliograph.metricstore.MetricStoreConfig;
import io.heliograph.metricstore.manifest.SeriesCapacity;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Settings;

/** The memory budgets that follow from the size of the heap. */
public record HeapShares(long heapBytes) {

  private static final long LIVE_ROWS_BYTES_MAX = 192L << 20;

  /** Queries get at least this much, if it is no more than a third of the heap. */
  private static final long QUERY_BYTES_MIN = 128L << 20;

  public static HeapShares ofThisProcess() {
    return new HeapShares(Runtime.getRuntime().maxMemory());
  }

  /** The memory of all running queries. */
  public long queryBytes(Settings settings) {
    return settings.isAuto(ConfigKey.QUERY_MAX_MEMORY)
        ? Math.max(heapBytes / 4, Math.min(QUERY_BYTES_MIN, heapBytes / 3))
        : settings.sizeBytes(ConfigKey.QUERY_MAX_MEMORY);
  }

  /** The memory of the column cache, which the garbage collector may take back. */
  long columnCacheBytes(Settings settings) {
    return settings.isAuto(ConfigKey.QUERY_COLUMN_CACHE_SIZE)
        ? heapBytes / 8
        : settings.sizeBytes(ConfigKey.QUERY_COLUMN_CACHE_SIZE);
  }

  /** The memory of the result cache. */
  long resultCacheBytes(Settings settings) {
    return settings.isAuto(ConfigKey.QUERY_RESULT_CACHE_SIZE)
        ? heapBytes / 16
        : settings.sizeBytes(ConfigKey.QUERY_RESULT_CACHE_SIZE);
  }

  /** The server-wide series limit that this server announces. */
  public SeriesCapacity series(Settings settings) {
    SeriesCapacity capacity = SeriesCapacity.of(heapBytes);
    return settings.isAuto(ConfigKey.METRICS_MAX_TOTAL_SERIES)
        ? capacity
        : capacity.withLimit(settings.count(ConfigKey.METRICS_MAX_TOTAL_SERIES));
  }

  /** The memory for spans and log records not yet in a page. Stores flush before it runs out. */
  long liveRowsBytes() {
    return Math.min(LIVE_ROWS_BYTES_MAX, heapBytes / 5 * 2);
  }

  /** The memory for data points not yet in a block. Usage doubles during a checkpoint. */
  long metricHeadBytes() {
    return Math.min(MetricStoreConfig.DEFAULT.headBytes(), heapBytes / 24);
  }

  long metricIndexCacheBytes() {
    return heapBytes / 8;
  }
}
