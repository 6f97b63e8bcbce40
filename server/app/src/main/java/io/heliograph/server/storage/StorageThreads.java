package io.heliograph.server.storage;

import io.heliograph.base.file.DiskSpace;
import io.heliograph.base.process.CpuPriority;
import io.heliograph.base.process.ProcessBudget;
import io.heliograph.base.process.Workers;
import io.heliograph.base.time.GuardedClock;
import io.heliograph.base.time.ServerClock;
import io.heliograph.metricstore.BlockThreads;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Settings;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.storage.engine.lane.LaneThreads;
import io.heliograph.storage.remote.RemoteObjects;
import io.heliograph.upgrade.run.ConvertingObjects;
import java.security.SecureRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** The stores' thread pools. Threads start on demand. */
public final class StorageThreads {

  private StorageThreads() {}

  /**
   * The environment of a server's storage.
   *
   * @param workers the number of lanes of a store that can work at once
   * @param open collects the pools to shut down; add the storage after them
   */
  public static Storage.Environment environment(
      Settings settings,
      int workers,
      ServerClock clock,
      GuardedClock guarded,
      DiskSpace disk,
      RemoteObjects remote,
      Closeables open) {
    int threads = ProcessBudget.OF_THIS_PROCESS.threads();
    ExecutorService lanes = pool("lane-", threads, CpuPriority.INDEXING);
    open.add(lanes::shutdown);
    ExecutorService maintenance =
        pool("maintenance-", Math.max(1, threads / 2), CpuPriority.INDEXING);
    open.add(maintenance::shutdown);
    // Ingestion waits for checkpoints, but a merge of many seconds must not delay queries.
    ExecutorService compaction = open.add(pool("metric-blocks-merge-", 1, CpuPriority.INDEXING));
    ExecutorService checkpoints = open.add(pool("metric-blocks-", 1, CpuPriority.ALERTING));
    Workers spanMetrics =
        workers(
            "span-metrics-",
            ProcessBudget.OF_THIS_PROCESS.spanMetricHelpers(),
            CpuPriority.ALERTING,
            open);
    return new Storage.Environment(
        clock,
        clock::nanoTime,
        new SecureRandom(),
        LaneThreads.ofPools(lanes, maintenance, workers),
        new BlockThreads(checkpoints, compaction, spanMetrics),
        threads,
        new ConvertingObjects(remote),
        new RetentionGuard(
            () -> guarded.read().earliest(),
            clock,
            disk,
            settings.duration(ConfigKey.RETENTION_RULES_SIZE_DELAY),
            settings.duration(ConfigKey.RETENTION_DELAY)),
        guarded::receivedTime);
  }

  /**
   * @param open collects the pool to shut down
   */
  static Workers workers(String prefix, int helpers, CpuPriority priority, Closeables open) {
    return helpers == 0
        ? Workers.NONE
        : new Workers(open.add(pool(prefix, helpers, priority)), helpers);
  }

  private static ExecutorService pool(String prefix, int threads, CpuPriority priority) {
    return Executors.newFixedThreadPool(
        threads, priority.threads(Thread.ofPlatform().name(prefix, 0).daemon().factory()));
  }
}
