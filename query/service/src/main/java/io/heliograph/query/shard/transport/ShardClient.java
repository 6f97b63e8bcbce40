package io.heliograph.query.shard.transport;

import io.heliograph.query.call.Call;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** The state that one server's calls to other shards share. Thread-safe. */
public final class ShardClient {

  /** The ways to deliver a request. */
  public enum Delivery {
    /** Fails over and hedges, within the call's time limit. */
    HEDGED,
    /** Fails over, within the call's time limit. */
    RETRIED,
    /** Fails over, without a time limit. */
    UNTIMED,
    /** Goes to one replica only, without a time limit. */
    ONCE
  }

  private record Ranked(Replica replica, Replica.Health health, int rank) {}

  final ShardDirectory directory;
  final String methodPrefix;
  final LongSupplier nanoTime;
  final Hedging hedging = new Hedging();
  private final Map<Integer, ShardTraffic> traffic = new ConcurrentHashMap<>();

  /**
   * @param isFront whether this is a front server or a receiver, and not a shard server
   */
  public ShardClient(ShardDirectory directory, boolean isFront, LongSupplier nanoTime) {
    this.methodPrefix = isFront ? ShardProtocol.VERSION : "";
    this.directory = directory;
    this.nanoTime = nanoTime;
  }

  /**
   * Prepares a call's connection to a shard. Nothing is sent yet.
   *
   * @param isStopped whether the caller no longer needs the response
   */
  public ShardConnection connect(
      Call call, int shard, Delivery delivery, BooleanSupplier isStopped) {
    return new ShardConnection(this, call, shard, delivery, isStopped);
  }

  /** The counters of each shard that this server has called. */
  public Map<Integer, ShardTraffic> traffic() {
    return Collections.unmodifiableMap(traffic);
  }

  ShardTraffic traffic(int shard) {
    return traffic.computeIfAbsent(shard, _ -> new ShardTraffic());
  }

  /**
   * The replicas to try, best first. Equally ranked replicas are used round-robin.
   *
   * @param preferred the name of the replica that the call has used; empty if none
   */
  List<Replica> candidates(int shard, String preferred) {
    List<Replica> replicas = new ArrayList<>(directory.replicas(shard));
    Collections.rotate(replicas, traffic(shard).calls().intValue());
    long nowNanos = nanoTime.getAsLong();
    return replicas.stream()
        .filter(replica -> replica.health() != Replica.Health.DOWN)
        .map(replica -> new Ranked(replica, replica.health(), rank(replica, preferred, nowNanos)))
        .sorted(Comparator.comparing(Ranked::health).thenComparingInt(Ranked::rank))
        .map(Ranked::replica)
        .toList();
  }

  /** After health, a recent failure counts most, then the call's earlier choice, and the zone. */
  private static int rank(Replica replica, String preferred, long nowNanos) {
    return (replica.isPenalized(nowNanos) ? 4 : 0)
        + (replica.name().equals(preferred) ? 0 : 2)
        + (replica.isInZone() ? 0 : 1);
  }
}
