package io.heliograph.query.export;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import io.grpc.Status;
import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.api.v1.ReadExportResponse;
import io.heliograph.base.log.LogEnds;
import io.heliograph.base.process.LowPriorityThreads;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.process.Tasks;
import io.heliograph.base.warning.Warning;
import io.heliograph.metricstore.MetricStoreStatistics;
import io.heliograph.query.call.ApiWarnings;
import io.heliograph.query.call.Budgets;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.query.shard.ShardStream;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import java.util.function.BooleanSupplier;

/**
 * The shards' parts of an export. A scan blocks while its client is behind, so it runs on a thread
 * of its own and uses neither a query slot nor the threads that queries share. Thread-safe.
 */
final class ShardScans {

  /**
   * Each scan holds a snapshot and a few decoded pages. Other tenants can stall this many, so a
   * tenant's first scan is limited only by its memory.
   */
  private static final int SCANS_MAX = 8;

  /** The memory of a scan's thread, its batch and a page of large items. */
  private static final long SCAN_BYTES = 16 << 20;

  private static final ThreadFactory THREADS = new LowPriorityThreads("export-");

  /**
   * @param position the frames to read, by shard
   */
  record Scan(ItemScan items, TimeRange range, LogEnds position) {

    /** The range for slices. Points have no log position, so it ends after the newest point. */
    TimeRange covered() {
      return items instanceof PointExport points
          ? new TimeRange(range.startUnixNanos(), points.populated(range).endUnixNanos())
          : range;
    }
  }

  record Count(Scan scan, int sliceItems) {}

  /** Returns the range of a shard's data points, which is empty if it has none. */
  final ShardCall<Boolean, TimeRange> pointTimes =
      ShardCall.of("export.pointTimes", Boolean.class, TimeRange.class, ShardScans::pointTimes)
          .light();

  final ShardCall<Count, ItemCounter.Result> count =
      ShardCall.of("export.count", Count.class, ItemCounter.Result.class, this::countOnShard)
          .light();

  /** The last message has only the shard's warnings. */
  final ShardStream<Scan, ReadExportResponse> read =
      ShardStream.of("export.read", Scan.class, ReadExportResponse.class, this::readOnShard);

  private final Budgets budgets;
  private final Multiset<String> tenantsOfScans = ConcurrentHashMultiset.create();

  /**
   * @param queries the budgets of queries, whose memory exports share
   */
  ShardScans(Budgets queries) {
    SearchBudget.Limits limits =
        new SearchBudget.Limits(
            Duration.ofDays(365), Long.MAX_VALUE, queries.limits().memoryBytes());
    this.budgets = new Budgets(limits, queries.memory(), queries.nanoTime(), Runnable::run);
  }

  List<ShardMethod> methods() {
    return List.of(pointTimes, count, read);
  }

  /** Starts a budget that limits only memory, and runs subtasks on the calling thread. */
  SearchBudget budget(MemoryBudget tenant, BooleanSupplier isAbandoned) {
    return budgets.within(tenant).begin(isAbandoned);
  }

  private static TimeRange pointTimes(LocalShard shard, Call call, boolean unused) {
    MetricStoreStatistics stored = shard.metrics().statistics(call.tenant());
    return stored.newestUnixNanos() == 0
        ? new TimeRange(0, 0)
        : TimeRange.closed(stored.oldestUnixNanos(), stored.newestUnixNanos());
  }

  private ItemCounter.Result countOnShard(LocalShard shard, Call call, Count request) {
    ItemCounter counter = new ItemCounter(request.sliceItems);
    return counter.result(run(shard, call, request.scan, counter));
  }

  private void readOnShard(
      LocalShard shard, Call call, Scan scan, ShardStream.Sink<ReadExportResponse> batches) {
    BatchWriter writer = new BatchWriter(batches::send);
    List<Warning> warnings = run(shard, call, scan, writer);
    writer.flush();
    batches.send(
        ReadExportResponse.newBuilder()
            .setStatistics(ApiWarnings.add(QueryStatistics.newBuilder(), warnings))
            .build());
  }

  private synchronized void admit(String tenant) {
    if (tenantsOfScans.size() >= SCANS_MAX && tenantsOfScans.contains(tenant)) {
      throw Status.UNAVAILABLE
          .withDescription(SCANS_MAX + " exports are running on this server; retry later")
          .asRuntimeException();
    }
    tenantsOfScans.add(tenant);
  }

  private List<Warning> run(LocalShard shard, Call call, Scan scan, ItemSink sink) {
    admit(call.tenant());
    try (SearchBudget budget = budget(call.budget().memory(), call.budget()::isAbandoned)) {
      budget.reserve(Math.min(SCAN_BYTES, budget.limits().memoryBytes() / (2 * SCANS_MAX)));
      Call own = new Call(call.scope(), budget, false, call.shards());
      FutureTask<List<Warning>> task =
          new FutureTask<>(() -> scan.items.run(shard, own, scan.range, scan.position, sink));
      THREADS.newThread(task).start();
      List<Warning> warnings = Tasks.resultOf(task);
      call.budget().include(budget.statistics());
      budget.thinned().forEach(call.budget()::thinned);
      return warnings;
    } finally {
      tenantsOfScans.remove(call.tenant());
    }
  }
}
