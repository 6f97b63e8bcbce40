package io.heliograph.bench.series;

import com.sun.management.OperatingSystemMXBean;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Signal;
import io.heliograph.metricstore.MetricStore;
import io.heliograph.metricstore.MetricStoreConfig;
import io.heliograph.metricstore.MetricStoreStatistics;
import io.heliograph.metricstore.SeriesQuery;
import io.heliograph.storage.Retention;
import io.heliograph.storage.budget.MemoryBudget;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/**
 * A metric store in this process, with a clock of its own. Checkpoints and compaction run on the
 * calling thread. Confined to one thread.
 */
final class MeasuredStore implements AutoCloseable {

  static final String TENANT = "default";

  private static final OperatingSystemMXBean SYSTEM =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
  private static final Instant START = Instant.parse("2026-03-01T00:00:00Z");
  private static final MetricStoreConfig CONFIG =
      new MetricStoreConfig(
          new Retention(Duration.ofDays(30), 1L << 40),
          Duration.ofMinutes(1),
          MetricStoreConfig.DEFAULT.headBytes(),
          Integer.MAX_VALUE,
          Integer.MAX_VALUE,
          1,
          Duration.ofHours(1),
          MetricStoreConfig.DEFAULT.indexCacheBytes());

  private final MetricStore store;
  private Instant now = START;
  private long frames;
  private long applyCpuNanos;

  MeasuredStore(Path directory) {
    store = MetricStore.open(CONFIG, directory, () -> now, Runnable::run);
  }

  long unixNanos() {
    return UnixNanos.of(now);
  }

  void apply(byte[] request) {
    IngestFrame frame =
        new IngestFrame(
            Signal.METRICS,
            TENANT,
            unixNanos(),
            IngestFrame.OTLP_PROTOBUF,
            request,
            0,
            request.length);
    long begin = SYSTEM.getProcessCpuTime();
    store.consumer().apply(frame, new LogPosition(0, frames++));
    applyCpuNanos += SYSTEM.getProcessCpuTime() - begin;
  }

  /** Advances the clock and runs the tasks that are due. */
  void advance(Duration duration) {
    now = now.plus(duration);
    store.consumer().tick(0, frames);
  }

  /** Writes the head to a block and runs pending compactions. */
  void checkpoint() {
    store.checkpoint();
  }

  /** Returns the process's CPU time while applying frames, including garbage collection. */
  long applyCpuNanos() {
    return applyCpuNanos;
  }

  MetricStoreStatistics statistics() {
    return store.statistics();
  }

  /**
   * Reads at most one series, so that selection dominates the time. Returns the number of matching
   * series that were omitted.
   */
  long select(Filter filter) {
    SeriesQuery query = new SeriesQuery(filter, 0, Long.MAX_VALUE, 1, false);
    try (SearchBudget budget =
        SearchBudget.unlimited(new MemoryBudget(Long.MAX_VALUE), System::nanoTime)) {
      return store
          .readSeries(TenantScope.all(TENANT), query, budget, (series, points) -> false)
          .seriesOmitted();
    }
  }

  /** Returns the heap usage after a garbage collection. */
  static long heapBytes() {
    ManagementFactory.getMemoryMXBean().gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }

  @Override
  public void close() {
    store.close();
  }
}
