package io.heliograph.server.storage;

import io.heliograph.base.process.ProcessBudget;
import io.heliograph.metricstore.manifest.SeriesCapacity;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Settings;

/** The shares of the {@link ProcessBudget} that a setting can override. */
public record HeapShares(ProcessBudget budget) {

  public static HeapShares ofThisProcess() {
    return new HeapShares(ProcessBudget.OF_THIS_PROCESS);
  }

  /** The memory of all running queries. */
  public long queryBytes(Settings settings) {
    return settings.sizeBytes(ConfigKey.QUERY_MAX_MEMORY, budget.queryBytes());
  }

  public long ruleBytes(Settings settings) {
    return budget.ruleBytes(queryBytes(settings));
  }

  public long checkBytes(Settings settings) {
    return budget.checkBytes(queryBytes(settings));
  }

  long columnCacheBytes(Settings settings) {
    return settings.sizeBytes(ConfigKey.QUERY_COLUMN_CACHE_SIZE, budget.columnCacheBytes());
  }

  long resultCacheBytes(Settings settings) {
    return settings.sizeBytes(ConfigKey.QUERY_RESULT_CACHE_SIZE, budget.resultCacheBytes());
  }

  /** The server-wide series limit that this server announces. */
  public SeriesCapacity series(Settings settings) {
    SeriesCapacity capacity = SeriesCapacity.of(budget.heapBytes());
    return settings.isAuto(ConfigKey.METRICS_MAX_TOTAL_SERIES)
        ? capacity
        : capacity.withLimit(settings.count(ConfigKey.METRICS_MAX_TOTAL_SERIES));
  }
}
