package io.heliograph.query;

import io.heliograph.query.admin.RowDeletions;
import io.heliograph.query.admin.ServerStatus;
import io.heliograph.query.call.Budgets;
import io.heliograph.query.call.CallRunner;
import io.heliograph.query.call.CompletedCall;
import io.heliograph.query.call.QueryLoad;
import io.heliograph.query.call.QueryRateLimiter;
import io.heliograph.query.call.QueryThreads;
import io.heliograph.query.call.ReadWatermark;
import io.heliograph.query.errors.scan.ExceptionReads;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.query.shard.ShardService;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.budget.MemoryBudget;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The threads, memory and slots with which a server runs queries on its shard. A shard server has
 * only this; a front server's {@link QueryService} adds the public API. Thread-safe.
 */
public final class ShardQueries implements AutoCloseable {

  /** Subscriptions and plans may use at most the query memory divided by this. */
  private static final int BACKGROUND_MEMORY_DIVISOR = 4;

  /** The server's state and operations that the parts of queries use. */
  public record Server(ReadWatermark watermark, ServerStatus status, RowDeletions deletions) {}

  final Budgets aside;
  final QueryRateLimiter rates;
  final CallRunner calls;
  private final Shards shards;

  /**
   * @param listener notified when a call of the public API ends
   */
  ShardQueries(
      QueryConfig config,
      Shards shards,
      Server server,
      LongSupplier nanoTime,
      CompletedCall.Listener listener) {
    QueryThreads threads = QueryThreads.open();
    MemoryBudget memory = new MemoryBudget(config.maxMemoryBytes());
    Budgets budgets = new Budgets(config.limits(), memory, nanoTime, threads::part);
    this.shards = shards;
    this.aside = budgets.within(memory.part(config.maxMemoryBytes() / BACKGROUND_MEMORY_DIVISOR));
    this.rates = new QueryRateLimiter(config.rates(), nanoTime);
    this.calls =
        new CallRunner(server.watermark, config.timeout(), budgets, threads, listener, rates);
    LocalShard local = shards.local();
    local.provide(Budgets.class, aside);
    local.provide(QueryRateLimiter.class, rates);
    local.provide(ReadWatermark.class, server.watermark);
    local.provide(RowDeletions.class, server.deletions);
    local.provide(ServerStatus.class, server.status);
  }

  /** Opens the query side of a shard server. */
  public static ShardQueries open(
      QueryConfig config, Shards shards, Server server, LongSupplier nanoTime) {
    return new ShardQueries(config, shards, server, nanoTime, _ -> {});
  }

  /** The internal service through which other servers query this server's shard. */
  public ShardService service() {
    return service(List.of());
  }

  /**
   * @param others methods to serve in addition to the registered ones
   */
  ShardService service(List<ShardMethod> others) {
    return new ShardService(
        shards, calls.parts(), () -> Stream.concat(methods().stream(), others.stream()).toList());
  }

  static List<ShardMethod> methods() {
    return Stream.of(
            AdminShardCalls.ALL,
            TraceShardCalls.ALL,
            LogShardCalls.ALL,
            ExceptionReads.SHARD_METHODS,
            MetricShardCalls.ALL,
            CauseShardCalls.ALL)
        .flatMap(List::stream)
        .toList();
  }

  /** The numbers of running, queued and rejected queries. */
  public QueryLoad load() {
    return calls.load();
  }

  @Override
  public void close() {
    calls.close();
  }
}
