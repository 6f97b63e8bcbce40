package io.heliograph.query;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Streams;
import io.heliograph.query.admin.AdminApi;
import io.heliograph.query.admin.RowDeletions;
import io.heliograph.query.admin.ServerStatus;
import io.heliograph.query.cache.DataVersions;
import io.heliograph.query.call.Budgets;
import io.heliograph.query.call.CallRunner;
import io.heliograph.query.call.CompletedCall;
import io.heliograph.query.call.QueryLoad;
import io.heliograph.query.call.QueryRateLimiter;
import io.heliograph.query.call.QueryThreads;
import io.heliograph.query.call.ReadWatermark;
import io.heliograph.query.feature.QueryFeature;
import io.heliograph.query.log.LogApi;
import io.heliograph.query.metric.MetricApi;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.query.shard.ShardService;
import io.heliograph.query.shard.ShardWatermark;
import io.heliograph.query.shard.Shards;
import io.heliograph.query.trace.TraceApi;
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
  final List<QueryFeature> features;
  private final Shards shards;

  /**
   * @param listener notified when a call of the public API ends
   */
  ShardQueries(
      QueryConfig config,
      Shards shards,
      Server server,
      List<QueryFeature> features,
      LongSupplier nanoTime,
      CompletedCall.Listener listener) {
    QueryThreads threads = QueryThreads.open();
    MemoryBudget memory = new MemoryBudget(config.maxMemoryBytes());
    Budgets budgets = new Budgets(config.limits(), memory, nanoTime, threads::part);
    this.shards = shards;
    this.features =
        Stream.concat(
                Stream.of(TraceApi.feature(), LogApi.feature(), MetricApi.feature()),
                features.stream())
            .toList();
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

  /**
   * Opens the query side of a shard server.
   *
   * @param features served in addition to those of traces, logs and metrics
   */
  public static ShardQueries open(
      QueryConfig config,
      Shards shards,
      Server server,
      List<QueryFeature> features,
      LongSupplier nanoTime) {
    return new ShardQueries(config, shards, server, features, nanoTime, _ -> {});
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

  List<ShardMethod> methods() {
    return Streams.stream(
            Iterables.concat(
                AdminApi.shardMethods(),
                DataVersions.METHODS,
                ShardWatermark.METHODS,
                Iterables.concat(
                    Lists.transform(features, feature -> feature.shardMethods().get()))))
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
