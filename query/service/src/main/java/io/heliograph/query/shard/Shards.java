package io.heliograph.query.shard;

import io.heliograph.base.log.LogEnds;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.shard.ShardMap;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.logindex.LogIndex;
import io.heliograph.metricstore.MetricStore;
import io.heliograph.profilestore.ProfileStore;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.CallFailure;
import io.heliograph.query.call.CallShards;
import io.heliograph.query.shard.transport.Replica;
import io.heliograph.query.shard.transport.ShardClient;
import io.heliograph.query.shard.transport.ShardClient.Delivery;
import io.heliograph.query.shard.transport.ShardConnection;
import io.heliograph.query.shard.transport.ShardDirectory;
import io.heliograph.query.shard.transport.ShardTraffic;
import io.heliograph.tracestore.TraceStore;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;

/**
 * Runs methods on shards, in parallel. Thread-safe.
 *
 * <p>A remote part gets the call's tenant, consistency, limits and remaining time, and is cancelled
 * with the call. Its cost is added to the call's statistics. If no replica of a shard responds, the
 * shard is <i>missing</i>: the call's {@link CallShards} records a warning, or throws if the call
 * needs all shards.
 */
public final class Shards {

  private final LocalShard local;
  private final ShardDirectory directory;
  private final ShardClient client;
  private final Map<String, ShardWatermark> watermarks = new ConcurrentHashMap<>();

  /**
   * @param number the number of this server's shard, which owns the given stores
   */
  public Shards(
      int number,
      TraceStore traces,
      LogIndex logs,
      MetricStore metrics,
      ProfileStore profiles,
      ShardDirectory directory,
      LongSupplier nanoTime) {
    this.local = new LocalShard(number, traces, logs, metrics, profiles, this);
    this.directory = directory;
    this.client = new ShardClient(directory, number == 0, nanoTime);
  }

  /** The only shard of a single server. */
  public static Shards single(
      TraceStore traces, LogIndex logs, MetricStore metrics, ProfileStore profiles) {
    return new Shards(0, traces, logs, metrics, profiles, ShardDirectory.NONE, System::nanoTime);
  }

  public LocalShard local() {
    return local;
  }

  public ShardDirectory directory() {
    return directory;
  }

  public ShardWatermark watermark(String signal) {
    return watermarks.computeIfAbsent(signal, _ -> new ShardWatermark(this, signal));
  }

  ShardClient client() {
    return client;
  }

  public ShardMap map() {
    return directory.map();
  }

  /** Whether this server has all data. */
  public boolean isSingle() {
    return local.number() == 0 && map().isSingle();
  }

  /** The numbers of all shards, ascending. */
  public List<Integer> numbers() {
    return map().numbers();
  }

  /** The counters of each shard that this server has called. */
  public Map<Integer, ShardTraffic> traffic() {
    return client.traffic();
  }

  /** Runs a call on all shards. */
  public <Q, R> Partials<R> all(Call call, ShardCall<Q, R> method, Q request) {
    return on(call, numbers(), method, _ -> request);
  }

  /** Runs a call on one shard; empty if the shard is missing. */
  public <Q, R> Optional<R> one(Call call, int shard, ShardCall<Q, R> method, Q request) {
    return on(call, List.of(shard), method, _ -> request).of(shard);
  }

  /**
   * Runs a call on some shards.
   *
   * @param requests returns each shard's request, on the calling thread
   */
  public <Q, R> Partials<R> on(
      Call call, Collection<Integer> shards, ShardCall<Q, R> method, IntFunction<Q> requests) {
    Fanout<Q, R> fanout = new Fanout<>(this, call, method.signature(), requests);
    Fanout.Local<Q, R> localPart = localPart(call, method);
    Fanout.Remote remotePart = remotePart(call, method, fanout);
    return method.delivery() == Delivery.ONCE
        ? fanout.runToEnd(shards, localPart, remotePart)
        : fanout.run(shards, localPart, remotePart);
  }

  private <Q, R> Fanout.Local<Q, R> localPart(Call call, ShardCall<Q, R> method) {
    return request -> method.part().run(local, call, request);
  }

  private Fanout.Remote remotePart(Call call, ShardCall<?, ?> method, Fanout<?, ?> fanout) {
    // The local part changes its share while the requests are sent.
    double share = call.budget().allowed();
    return (shard, body) -> {
      try (ShardConnection connection =
          client.connect(call, shard, method.delivery(), fanout::isStopped)) {
        return connection.open(method.signature().name(), body, share);
      }
    };
  }

  /** Opens a session on all shards. */
  public <Q, S, R> ShardRounds<S, R> open(Call call, ShardSession<Q, S, R> method, Q request) {
    return open(call, numbers(), method, _ -> request);
  }

  /** Opens a session on some shards, and runs its first round. */
  public <Q, S, R> ShardRounds<S, R> open(
      Call call,
      Collection<Integer> shards,
      ShardSession<Q, S, R> method,
      IntFunction<Q> requests) {
    return ShardRounds.open(this, call, shards, method, requests);
  }

  /** Starts a stream on each shard, for a reader that merges them in order. */
  public <Q, R> ShardStreams<R> stream(
      Call call, Collection<Integer> shards, ShardStream<Q, R> method, IntFunction<Q> requests) {
    return ShardStreams.open(this, call, shards, method, requests);
  }

  /**
   * Passes all partial results to {@code reader}, on the calling thread: first those of this
   * server's shard, and then shard after shard.
   */
  public <Q, R> void forEach(
      Call call,
      Collection<Integer> shards,
      ShardStream<Q, R> method,
      IntFunction<Q> requests,
      Consumer<Partial<R>> reader) {
    List<Integer> remote = new ArrayList<>(shards);
    boolean hasLocal = remote.removeIf(shard -> shard == local.number());
    try (ShardStreams<R> streams = stream(call, remote, method, requests)) {
      if (hasLocal) {
        ShardStream.Sink<R> direct =
            new ShardStream.Sink<>() {
              @Override
              public void send(R batch) {
                reader.accept(new Partial<>(local.number(), batch));
              }

              @Override
              public boolean isCancelled() {
                return call.budget().isAbandoned();
              }
            };
        method.part().run(local, call, requests.apply(local.number()), direct);
      }
      for (int shard : remote) {
        streams.of(shard).forEachRemaining(batch -> reader.accept(new Partial<>(shard, batch)));
      }
    } catch (InterruptedException e) {
      throw CallFailure.of(e);
    }
  }

  /**
   * Subscribes to a stream on all shards, without a time limit.
   *
   * @param memory limits the batches that the feed holds
   * @param requests called again whenever a shard reconnects, so that it can resume
   */
  public <Q, R> ShardFeed<R> subscribe(
      TenantScope scope, MemoryBudget memory, ShardStream<Q, R> method, IntFunction<Q> requests) {
    return ShardFeed.open(this, scope, memory, method, requests);
  }

  /**
   * The shards to query for a later page of a result. A shard that was missing on the first page is
   * excluded, and the call gets a warning.
   */
  public List<Integer> pinned(Call call, LogEnds pinned) {
    List<Integer> targets = new ArrayList<>();
    for (int shard : numbers()) {
      if (shard == 0 || ShardEnds.has(pinned, shard)) {
        targets.add(shard);
      } else {
        call.shards().missing(shard, "it was not part of the first page; repeat the search");
      }
    }
    return targets;
  }

  /**
   * Checks that a change can start.
   *
   * @throws io.grpc.StatusRuntimeException UNAVAILABLE if a shard has no ready replica
   */
  public void requireReady() {
    List<Integer> unready = unready();
    if (!unready.isEmpty()) {
      throw CallShards.unavailable(unready.getFirst(), "no replica is ready; nothing was changed");
    }
  }

  /** The other shards that have no ready replica. */
  public List<Integer> unready() {
    return numbers().stream()
        .filter(shard -> shard != local.number())
        .filter(shard -> directory.replicas(shard).stream().noneMatch(Replica::mayBeReady))
        .toList();
  }

  /** Warns a call of the data that this server lacks and other shards may have. */
  void reportGaps(Call call) {
    reportHorizons(call.tenant(), call.shards());
    if (isSingle()) {
      return;
    }
    directory.untrusted().forEach(call.shards()::missing);
    if (!call.shards().policy().isStrong()) {
      directory.lagWarning(call.shards().policy().store()).ifPresent(call.shards()::warn);
    }
  }

  /** Tells a call the times up to which size limits have dropped this server's data. */
  public void reportHorizons(String tenant, CallShards call) {
    local
        .metrics()
        .sizeDrops()
        .horizons(tenant)
        .forEach((signal, time) -> call.add(new CallShards.Horizon(local.number(), signal, time)));
  }
}
