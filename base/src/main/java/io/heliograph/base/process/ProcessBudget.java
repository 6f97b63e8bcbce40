package io.heliograph.base.process;

/**
 * Divides a server's heap and processors among their uses. Immutable.
 *
 * <p>A container without a CPU limit sees all processors of its node, but has only its own memory.
 * Each working thread holds buffers, so the heap limits the {@linkplain #threads threads}, and all
 * pools and query slots are sized from those. The sizes below are limits within {@link #MEMORY},
 * and add up to more than it.
 *
 * <p>For example, a container with 2 GiB has a heap of 990 MiB. On 64 processors it has 8 threads
 * per pool, 4 lanes and 16 query slots, and accepts 617 tenants. On 2 processors it has 2 threads,
 * 1 lane and 4 query slots.
 */
public record ProcessBudget(long heapBytes, int processors) {

  public static final ProcessBudget OF_THIS_PROCESS =
      new ProcessBudget(
          Runtime.getRuntime().maxMemory(), Runtime.getRuntime().availableProcessors());

  /** The memory from which all work and all state of this process reserves. */
  public static final MemoryBudget MEMORY = MemoryBudget.shared(OF_THIS_PROCESS.memoryBytes());

  /** The objects that do not grow with the input, such as those of an idle server. */
  private static final long FIXED_BYTES = 48L << 20;

  /** Covers one thread in each pool: a request, two queries, and half a lane's page builders. */
  private static final long HEAP_BYTES_PER_THREAD = 120L << 20;

  private static final int THREADS_MIN = 2;

  /** The heap for each query slot, if that gives more slots than the threads do. */
  private static final long HEAP_BYTES_PER_SPARE_SLOT = 768L << 20;

  private static final int SPARE_SLOTS_MAX = 16;

  /** With more lanes, routing spans takes longer than indexing them. */
  private static final int LANES_MAX = 8;

  private static final long HEAP_BYTES_PER_ROLLUP_THREAD = 512L << 20;

  /** Covers a small tenant's partition readers, rollups and open steps of span metrics. */
  private static final long HEAP_BYTES_PER_TENANT = 3L << 19;

  private static final long HEAP_BYTES_WITHOUT_TENANTS = 64L << 20;
  private static final int TENANTS_MIN = 100;

  private static final long HEAP_BYTES_PER_OPEN_PARTITION = 15 << 10;
  private static final int MAPPINGS_PER_OPEN_PARTITION = 6;

  /**
   * The size of {@link #MEMORY}. A quarter of the heap is for the garbage collector: with less,
   * every collection is a full one. Caches use whatever is free, and the collector takes it back.
   */
  public long memoryBytes() {
    return Math.max(heapBytes / 2, heapBytes / 4 * 3 - FIXED_BYTES);
  }

  /**
   * The largest span, log record or data point that is accepted, as OTLP with its resource and
   * scope. Decoded, it can take 40 times as much, which must fit the memory of one query.
   */
  public int itemBytesMax() {
    return Math.clamp(heapBytes / 128, 1 << 20, 64 << 20);
  }

  /** The largest export. While it is translated, it exists in two forms that each count twice. */
  public int requestBytesMax() {
    return Math.clamp(heapBytes / 12, 1, Integer.MAX_VALUE);
  }

  /** The memory of all exports in flight. One of {@link #requestBytesMax} needs most of it. */
  public long exportBytes() {
    return heapBytes / 8 * 3;
  }

  /**
   * The number of concurrent queries. Two per thread use all CPU. But on two cores, three slow
   * queries would then make all others of their tenant wait, so a large heap has more slots.
   */
  public int querySlots() {
    return Math.max(
        2 * threads(), Math.clamp(heapBytes / HEAP_BYTES_PER_SPARE_SLOT, 0, SPARE_SLOTS_MAX));
  }

  /** The number of threads in each pool that does CPU work. */
  public int threads() {
    return (int) Math.min(processors, Math.max(THREADS_MIN, heapBytes / HEAP_BYTES_PER_THREAD));
  }

  /**
   * The number of carriers of virtual threads. Rules can keep {@link #threads} of them busy, and
   * are not preempted. Calls, heartbeats and notifications get one more per processor.
   */
  public int carrierThreads() {
    return threads() + processors;
  }

  /** The default number of lanes. The other half of the threads is for receiving and queries. */
  public int lanes() {
    return Math.clamp(threads() / 2, 1, LANES_MAX);
  }

  /** The threads of span metrics: two for their stages, and two that keep these supplied. */
  public int spanMetricHelpers() {
    return threads() < 4 ? 0 : Math.min(threads() / 2, 4);
  }

  /** The frames that the metric store reads ahead for {@link #spanMetricHelpers}. */
  public long readAheadBytes() {
    return Math.min(8L << 20, heapBytes / 256);
  }

  /** The threads that help to update rollups. Each can hold the spans of a join. */
  public int rollupHelpers() {
    return Math.clamp(heapBytes / HEAP_BYTES_PER_ROLLUP_THREAD, 1, lanes()) - 1;
  }

  /** The number of tenants above which the server accepts no new ones. */
  public int tenants() {
    long fitting = (heapBytes - HEAP_BYTES_WITHOUT_TENANTS) / HEAP_BYTES_PER_TENANT;
    return Math.clamp(fitting, TENANTS_MIN, Integer.MAX_VALUE);
  }

  /**
   * The number of sealed partitions whose files may be open, in all stores.
   *
   * @param mappingsMax the memory mappings that the process may have, of which they get half
   */
  public int openPartitions(long mappingsMax) {
    long fitting =
        Math.min(
            heapBytes / 32 / HEAP_BYTES_PER_OPEN_PARTITION,
            mappingsMax / 2 / MAPPINGS_PER_OPEN_PARTITION);
    return Math.clamp(fitting, 1, Integer.MAX_VALUE);
  }

  /**
   * The memory for spans and log records not yet in a page. Stores flush before it runs out. The
   * more rows a flush has, the fewer services share a page.
   */
  public long liveRowsBytes() {
    return Math.clamp(heapBytes / 8, Math.min(192L << 20, heapBytes / 5 * 2), 4L << 30);
  }

  /** The payloads that wait for the lanes of one store. The consumer blocks when it is full. */
  public long laneQueueBytes() {
    return Math.min(48L << 20, heapBytes / 32);
  }

  /** The frames that the ingest log keeps in memory for its consumers. */
  public long recentFramesBytes() {
    return Math.min(48L << 20, heapBytes / 32);
  }

  /** The page summaries that wait for one kind of rollup. */
  public long pendingSummariesBytes() {
    return Math.min(64L << 20, heapBytes / 32);
  }

  /**
   * The service rollups of open partitions. They lose their oldest narrow slices when it is full.
   */
  public long serviceRollupBytes() {
    return Math.clamp(heapBytes / 32, 32L << 20, 128L << 20);
  }

  /** The memory for data points not yet in a block. Usage doubles during a checkpoint. */
  public long metricHeadBytes() {
    return heapBytes / 24;
  }

  public long metricIndexCacheBytes() {
    return heapBytes / 8;
  }

  /** The baselines of anomaly detection. */
  public long baselineBytes() {
    return heapBytes / 5;
  }

  /** The baselines of all anomaly rules. */
  public long ruleBaselineBytes() {
    return heapBytes / 8;
  }

  /** The default memory of all running queries and their responses. One tenant gets two thirds. */
  public long queryBytes() {
    return heapBytes / 2;
  }

  /**
   * The memory of one tenant's running rules. Each kind of background work has its own part,
   * because all are busiest during an outage.
   *
   * @param queryBytes {@link #queryBytes}, or the setting that replaces it
   */
  public long ruleBytes(long queryBytes) {
    return queryBytes / 4;
  }

  /** The memory of one tenant's check of states or errors; see {@link #ruleBytes}. */
  public long checkBytes(long queryBytes) {
    return queryBytes / 4;
  }

  /** The recent work of all tenants' services, from which their states are computed. */
  public long stateHistoryBytes() {
    return heapBytes / 32;
  }

  /** The responses that viewers of the same page share, with their JSON. */
  public long sharedResponsesBytes() {
    return heapBytes / 32;
  }

  /** The span metrics that anomaly detection reads at once. */
  public long detectionReadBytes() {
    return Math.max(heapBytes / 32, Math.min(128L << 20, heapBytes / 7));
  }

  /** The root-cause analysis of incidents, of which one runs at a time. */
  public long rootCauseBytes() {
    return Math.max(heapBytes / 16, Math.min(192L << 20, heapBytes / 3));
  }

  /** The default size of the column cache, which the garbage collector may take back. */
  public long columnCacheBytes() {
    return heapBytes / 8;
  }

  /** The default size of the result cache. */
  public long resultCacheBytes() {
    return heapBytes / 16;
  }
}
