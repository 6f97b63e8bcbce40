package io.heliograph.query.shard.transport;

import io.grpc.Channel;
import java.time.Duration;

/** A server of another shard, and its health as this server sees it. Thread-safe. */
public final class Replica {

  /** How long a replica is avoided after it failed, or lost against a hedged request. */
  private static final Duration PENALTY = Duration.ofSeconds(10);

  /** In the order of preference. */
  public enum Health {
    READY,
    /** Not probed yet. */
    UNKNOWN,
    /** Late with its response to a probe. Requests go to another replica as well. */
    SUSPECT,
    /** Reachable, but lagging or starting. Its responses are marked as incomplete. */
    BEHIND,
    /** Unreachable. It gets no requests, and those in flight are cancelled. */
    DOWN
  }

  private final String name;
  private final Channel channel;
  private volatile Health health = Health.READY;
  private volatile String failure = "unreachable";
  private volatile boolean isInZone;
  private volatile long mapVersion;
  private volatile boolean wasPenalized;
  private volatile long penalizedNanos;

  /**
   * @param name identifies the replica within its shard, such as its address
   */
  public Replica(String name, Channel channel) {
    this.name = name;
    this.channel = channel;
  }

  public String name() {
    return name;
  }

  Channel channel() {
    return channel;
  }

  public Health health() {
    return health;
  }

  /** False if the replica is known to be unreachable or behind. */
  public boolean mayBeReady() {
    Health now = health;
    return now != Health.DOWN && now != Health.BEHIND;
  }

  /** Whether the replica responds to probes in time. */
  public boolean isReachable() {
    Health now = health;
    return now == Health.READY || now == Health.BEHIND;
  }

  public void health(Health now) {
    health = now;
  }

  /** Marks the replica as unreachable. */
  void down(String reason) {
    failure = reason;
    mapVersion = 0;
    health = Health.DOWN;
  }

  /** The reason why the replica was last marked as unreachable. */
  public String failure() {
    return failure;
  }

  boolean isInZone() {
    return isInZone;
  }

  /** Sets whether the replica is in this server's availability zone. */
  public void inZone(boolean now) {
    isInZone = now;
  }

  /** The version of the shard map that the replica is known to have. */
  long mapVersion() {
    return mapVersion;
  }

  void mapVersion(long version) {
    mapVersion = version;
  }

  void penalize(long nowNanos) {
    penalizedNanos = nowNanos;
    wasPenalized = true;
  }

  boolean isPenalized(long nowNanos) {
    return wasPenalized && nowNanos - penalizedNanos < PENALTY.toNanos();
  }
}
