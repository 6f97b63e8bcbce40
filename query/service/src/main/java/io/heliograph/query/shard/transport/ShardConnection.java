package io.heliograph.query.shard.transport;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import com.google.common.collect.Comparators;
import com.google.common.util.concurrent.MoreExecutors;
import io.grpc.CallOptions;
import io.grpc.Status;
import io.heliograph.base.shard.ShardMap;
import io.heliograph.base.shard.ShardMapJson;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.CallFailure;
import io.heliograph.query.shard.transport.Replica.Health;
import io.heliograph.query.shard.transport.ShardClient.Delivery;
import io.heliograph.storage.budget.Reservation;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BooleanSupplier;

/**
 * One call's connection to a shard. Until the first response, it may try several replicas, one
 * after the other or at once. Afterwards it stays with the replica that responded. Confined to one
 * thread at a time.
 */
public final class ShardConnection implements AutoCloseable {

  /** How often a waiting call checks for cancellation and for the health of its replicas. */
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(50);

  /** A shard gets this share of the time left, so that its partial result can still be merged. */
  private static final double TIME_SHARE = 0.9;

  /** How long past the time limit a response may arrive. */
  private static final Duration GRACE = Duration.ofSeconds(2);

  /** Stands for no limit, and cannot overflow. */
  private static final Duration TIME_MAX = Duration.ofDays(365);

  private final ShardClient client;
  private final Call call;
  private final int shard;
  private final Delivery delivery;
  private final BooleanSupplier isStopped;
  private final ShardTraffic traffic;
  private final BlockingQueue<ReplicaStream.Event> events = new LinkedBlockingQueue<>();
  private final List<ReplicaStream> streams = new ArrayList<>();
  private String failure = "no replica is known";
  private final Reservation responseMemory;
  private boolean isAwaitingResponse;

  ShardConnection(
      ShardClient client, Call call, int shard, Delivery delivery, BooleanSupplier isStopped) {
    this.client = client;
    this.call = call;
    this.responseMemory = new Reservation(call.budget());
    this.shard = shard;
    this.delivery = delivery;
    this.isStopped = isStopped;
    this.traffic = client.traffic(shard);
  }

  /** Sends the first request, and returns the first response of any replica. */
  public ShardResponse open(String method, byte[] body) throws ShardUnavailableException {
    return open(method, body, call.budget().allowed());
  }

  /**
   * As {@link #open(String, byte[])}.
   *
   * @param share the fraction of the call's limits that the shard may use
   */
  public ShardResponse open(String method, byte[] body, double share)
      throws ShardUnavailableException {
    traffic.calls().increment();
    List<Replica> ranked = client.candidates(shard, call.shards().replica(shard));
    if (ranked.isEmpty()) {
      client.directory.replicas(shard).stream()
          .findFirst()
          .ifPresent(down -> failure = down.name() + ": " + down.failure());
    }
    Deque<Replica> untried =
        new ArrayDeque<>(delivery == Delivery.ONCE ? ranked.stream().limit(1).toList() : ranked);
    long startNanos = client.nanoTime.getAsLong();
    long hedgeNanos =
        delivery == Delivery.HEDGED ? client.hedging.delayNanos(method) : Long.MAX_VALUE;
    while (true) {
      long waitedNanos = client.nanoTime.getAsLong() - startNanos;
      boolean isSlow = waitedNanos >= hedgeNanos;
      if (!untried.isEmpty() && (streams.isEmpty() || mayAdd(untried.getFirst(), isSlow))) {
        start(untried.removeFirst(), method, body, share);
      }
      hedgeNanos = isSlow ? Long.MAX_VALUE : hedgeNanos;
      Optional<ReplicaStream.Received> first = poll(hedgeNanos - waitedNanos);
      if (first.isPresent()) {
        if (delivery == Delivery.HEDGED) {
          client.hedging.record(method, client.nanoTime.getAsLong() - startNanos);
        }
        stayWith(first.get().source());
        return accept(first.get().response());
      }
      if (streams.isEmpty() && untried.isEmpty()) {
        throw unavailable();
      }
    }
  }

  /**
   * Whether to query another replica as well. Failing over from a suspect replica does not count
   * against the hedging limit.
   */
  private boolean mayAdd(Replica next, boolean isSlow) {
    return next.health() == Health.READY
        && (streams.stream().allMatch(stream -> stream.replica.health() == Health.SUSPECT)
            || (isSlow && client.hedging.tryHedge()));
  }

  private void start(Replica replica, String method, byte[] body, double share) {
    if (!streams.isEmpty()) {
      traffic.hedges().increment();
    }
    CallOptions options = CallOptions.DEFAULT.withExecutor(MoreExecutors.directExecutor());
    if (delivery == Delivery.HEDGED || delivery == Delivery.RETRIED) {
      options = options.withDeadlineAfter(timeLeft().plus(GRACE));
    }
    ReplicaStream stream = ReplicaStream.open(replica, options, events);
    streams.add(stream);
    isAwaitingResponse = true;
    stream.send(request(replica, method, body, share));
    stream.demand();
  }

  private Duration timeLeft() {
    return Comparators.min(call.budget().timeLeft(), TIME_MAX);
  }

  private ShardRequest request(Replica replica, String method, byte[] body, double share) {
    SearchBudget.Limits limits = call.budget().limits();
    Duration time = Duration.ofNanos(Math.max(1, (long) (TIME_SHARE * timeLeft().toNanos())));
    ShardMap map = client.directory.map();
    return new ShardRequest(
        client.methodPrefix + method,
        shard,
        call.tenant(),
        call.shards().policy(),
        call.shards().required(),
        new SearchBudget.Limits(time, limits.bytes(), limits.rows(), limits.memoryBytes()),
        share,
        map.version(),
        replica.mapVersion() < map.version() ? ShardMapJson.write(map) : "",
        body,
        call.scope().services().encode(),
        call.budget().attemptLeft());
  }

  /** Cancels the other streams. Replicas that were queried earlier were too slow. */
  private void stayWith(ReplicaStream winner) {
    long nowNanos = client.nanoTime.getAsLong();
    streams.subList(0, streams.indexOf(winner)).forEach(slow -> slow.replica.penalize(nowNanos));
    streams.remove(winner);
    streams.forEach(ReplicaStream::cancel);
    streams.clear();
    streams.add(winner);
    winner.replica.mapVersion(winner.sentMapVersion());
    call.shards().used(shard, winner.replica.name());
  }

  /** Sends a further round to the replica that responded first, and returns its response. */
  public ShardResponse exchange(String method, byte[] body) throws ShardUnavailableException {
    streams.forEach(
        stream -> stream.send(request(stream.replica, method, body, call.budget().allowed())));
    return next();
  }

  /** Returns the next message of the replica that responded first. */
  public ShardResponse next() throws ShardUnavailableException {
    isAwaitingResponse = true;
    streams.forEach(ReplicaStream::demand);
    while (!streams.isEmpty()) {
      Optional<ReplicaStream.Received> received = poll(Long.MAX_VALUE);
      if (received.isPresent()) {
        return accept(received.get().response());
      }
    }
    throw unavailable();
  }

  /** Waits briefly for a response, and removes the streams that have failed. */
  private Optional<ReplicaStream.Received> poll(long timeoutNanos) {
    if (isStopped.getAsBoolean() || call.budget().isAbandoned()) {
      throw new SearchBudgetExceededException("search was cancelled");
    }
    try {
      long waitNanos = streams.isEmpty() ? 0 : Math.min(timeoutNanos, CHECK_INTERVAL.toNanos());
      switch (events.poll(waitNanos, NANOSECONDS)) {
        case null -> cancelUnreachable();
        case ReplicaStream.Event event when !streams.contains(event.source()) -> {}
        case ReplicaStream.Ended ended -> ended(ended);
        case ReplicaStream.Received received -> {
          return Optional.of(received);
        }
      }
      return Optional.empty();
    } catch (InterruptedException e) {
      throw CallFailure.of(e);
    }
  }

  private void cancelUnreachable() {
    for (ReplicaStream stream : List.copyOf(streams)) {
      if (stream.replica.health() == Health.DOWN) {
        stream.cancel();
        failed(stream, stream.replica.failure());
      }
    }
  }

  private void ended(ReplicaStream.Ended ended) {
    Status status = ended.status();
    Optional<RuntimeException> queryError = ShardProtocol.queryFailure(status, ended.trailers());
    if (queryError.isPresent()) {
      streams.remove(ended.source());
      throw queryError.get();
    }
    failed(ended.source(), ShardProtocol.describe(status));
  }

  private void failed(ReplicaStream stream, String reason) {
    streams.remove(stream);
    failure = stream.replica.name() + ": " + reason;
    traffic.replicaFailures().increment();
    stream.replica.penalize(client.nanoTime.getAsLong());
    // The replica may have restarted.
    stream.replica.mapVersion(0);
  }

  private ShardUnavailableException unavailable() {
    traffic.unavailable().increment();
    return new ShardUnavailableException(failure);
  }

  private ShardResponse accept(ShardResponse response) {
    isAwaitingResponse = false;
    traffic.receivedBytes().add(response.body().length);
    // The caller decodes the body while it still has its bytes.
    responseMemory.growTo(2L * response.body().length);
    call.budget().include(response.cost());
    response.thinned().forEach(call.budget()::thinned);
    call.shards().include(response.report());
    return response;
  }

  /** Ends the call on the shard, which releases its state. Idempotent. */
  @Override
  public void close() {
    streams.forEach(isAwaitingResponse ? ReplicaStream::cancel : ReplicaStream::finish);
    responseMemory.release();
    streams.clear();
  }
}
