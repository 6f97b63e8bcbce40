package io.heliograph.query;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.process.ProcessBudget;
import io.heliograph.query.admin.AdminApi;
import io.heliograph.query.admin.DeletionBackups;
import io.heliograph.query.admin.DeletionRequests;
import io.heliograph.query.admin.DerivedSeries;
import io.heliograph.query.admin.RowDeletions;
import io.heliograph.query.admin.ServerStatus;
import io.heliograph.query.admin.ShardLimits;
import io.heliograph.query.admin.ShardProblems;
import io.heliograph.query.admin.ShardProgress;
import io.heliograph.query.admin.ShardStatuses;
import io.heliograph.query.admin.SlowQueries;
import io.heliograph.query.cache.DataVersions;
import io.heliograph.query.call.Budgets;
import io.heliograph.query.call.CallRunner;
import io.heliograph.query.call.QueryLoad;
import io.heliograph.query.call.QueryRateLimiter;
import io.heliograph.query.call.QueryThreads;
import io.heliograph.query.call.ReadWatermark;
import io.heliograph.query.export.ExportApi;
import io.heliograph.query.feature.QueryFeature;
import io.heliograph.query.log.LogApi;
import io.heliograph.query.metric.MetricApi;
import io.heliograph.query.plan.QueryPlans;
import io.heliograph.query.records.Logs;
import io.heliograph.query.series.Metrics;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.query.shard.ShardService;
import io.heliograph.query.shard.ShardWatermark;
import io.heliograph.query.shard.Shards;
import io.heliograph.query.trace.TraceApi;
import io.heliograph.query.usage.QuotaReads;
import java.time.InstantSource;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The threads, memory and slots with which a server runs queries on its shard. A shard server has
 * only this; a front server's {@link QueryService} adds the public API. Thread-safe.
 */
public final class ShardQueries implements AutoCloseable {

  /** Subscriptions and plans may use at most the query memory divided by this. */
  private static final int BACKGROUND_MEMORY_DIVISOR = 4;

  /** The server's state and operations that the parts of queries use. */
  public record Server(
      ReadWatermark watermark, ServerStatus status, RowDeletions deletions, InstantSource clock) {}

  final Budgets backgroundBudgets;
  final Logs logs;
  final QueryPlans plans;
  final SlowQueries slow;
  final CallRunner calls;
  final AdminApi.Operations admin;
  final DeletionBackups backups;
  final List<QueryFeature> features;
  private final Shards shards;
  private final QueryRateLimiter rates;
  private final QuotaReads quotas;
  private final ShardProblems problems;

  private ShardQueries(
      QueryConfig config,
      Shards shards,
      Server server,
      List<QueryFeature> others,
      LongSupplier nanoTime) {
    InstantSource clock = server.clock;
    QueryThreads threads = QueryThreads.open();
    MemoryBudget memory = ProcessBudget.MEMORY.sharedPart(config.maxMemoryBytes());
    Budgets budgets = new Budgets(config.limits(), memory, nanoTime, threads::part);
    this.shards = shards;
    this.backgroundBudgets =
        budgets.within(memory.part(config.maxMemoryBytes() / BACKGROUND_MEMORY_DIVISOR));
    this.logs = new Logs(shards);
    this.plans = new QueryPlans(shards, logs, new Metrics(shards), clock);
    this.slow = new SlowQueries(config.slowThreshold(), plans, backgroundBudgets, clock, nanoTime);
    this.rates = new QueryRateLimiter(config.rates(), nanoTime);
    this.calls = new CallRunner(server.watermark, config.timeout(), budgets, threads, slow, rates);
    this.quotas = new QuotaReads(shards, server.watermark, backgroundBudgets);
    this.backups = new DeletionBackups(shards, server.status, backgroundBudgets);
    this.problems = new ShardProblems(shards, server.status, backgroundBudgets);
    DerivedSeries derived = new DerivedSeries(shards, server.watermark, config.timeout().stores());
    this.admin =
        new AdminApi.Operations(
            new ShardStatuses(shards, server.status, backgroundBudgets),
            new ShardLimits(shards, server.status),
            new ShardProgress(shards, server.watermark),
            new DeletionRequests(shards, logs, derived, server.deletions, backgroundBudgets));
    this.features =
        Stream.concat(
                Stream.of(
                    TraceApi.feature(),
                    LogApi.feature(backgroundBudgets),
                    MetricApi.feature(),
                    ExportApi.feature(budgets, server.watermark, config.timeout().stores())),
                others.stream())
            .toList();
  }

  /**
   * Starts the query threads.
   *
   * @param features served in addition to those of traces, logs and metrics
   */
  public static ShardQueries open(
      QueryConfig config,
      Shards shards,
      Server server,
      List<QueryFeature> features,
      LongSupplier nanoTime) {
    return new ShardQueries(config, shards, server, features, nanoTime);
  }

  public QueryRateLimiter rates() {
    return rates;
  }

  public ShardProblems problems() {
    return problems;
  }

  public QuotaReads quotas() {
    return quotas;
  }

  /** The internal service through which other servers query this server's shard. */
  public ShardService service() {
    return service(UnaryOperator.identity());
  }

  /**
   * @param served returns the methods to serve, given the registered ones
   */
  ShardService service(UnaryOperator<List<ShardMethod>> served) {
    return new ShardService(shards, calls.parts(), () -> served.apply(methods()));
  }

  List<ShardMethod> methods() {
    List<ShardMethod> current =
        ImmutableList.copyOf(
            Iterables.concat(
                admin.shardMethods(),
                quotas.shardMethods(),
                List.of(backups.shardMethod(), problems.shardMethod()),
                DataVersions.METHODS,
                ShardWatermark.METHODS,
                Iterables.concat(
                    Lists.transform(features, feature -> feature.shardMethods().get()))));
    return Stream.concat(current.stream(), PreviousMethods.of(current)).toList();
  }

  /** The numbers of running, queued and rejected queries. */
  public QueryLoad load() {
    return calls.load();
  }

  @Override
  public void close() {
    problems.close();
    calls.close();
  }
}
