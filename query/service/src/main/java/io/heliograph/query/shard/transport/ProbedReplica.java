package io.heliograph.query.shard.transport;

import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.heliograph.query.shard.transport.Replica.Health;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A replica, its channel, and the probes that determine its health. Guarded by its directory. */
final class ProbedReplica {

  private static final Logger log = LoggerFactory.getLogger(ProbedReplica.class);

  private static final Duration INTERVAL = Duration.ofSeconds(2);
  private static final Duration INTERVAL_WHILE_DOWN = Duration.ofMillis(500);

  /**
   * With the interval and the directory's tick, calls fail over from an unresponsive replica within
   * 3 s.
   */
  private static final Duration SUSPECT_AFTER = Duration.ofMillis(600);

  /** Long enough for an overloaded replica, which may be the only one. */
  private static final Duration DOWN_AFTER = Duration.ofSeconds(10);

  final Replica replica;
  private final int shard;
  private final ManagedChannel channel;
  private @Nullable Future<ReplicaReport> probe;
  private long probedNanos;
  private boolean isLate;

  /** From the last probe; empty if unknown. */
  private String topicId = "";

  ProbedReplica(int shard, String address, ManagedChannel channel, long nowNanos) {
    this.shard = shard;
    this.channel = channel;
    this.replica = new Replica(address, channel);
    this.probedNanos = nowNanos - INTERVAL.toNanos();
    replica.health(Health.UNKNOWN);
  }

  /**
   * Starts a probe if one is due, or evaluates the outstanding one.
   *
   * @return the addresses that the replica reported, if its probe has just succeeded
   */
  Optional<List<String>> tick(long nowNanos, Supplier<ReplicaReport> own)
      throws InterruptedException {
    Future<ReplicaReport> outstanding = probe;
    long sinceNanos = nowNanos - probedNanos;
    if (outstanding == null) {
      boolean isDown = replica.health() == Health.DOWN;
      if (sinceNanos >= (isDown ? INTERVAL_WHILE_DOWN : INTERVAL).toNanos()) {
        start(nowNanos, own.get(), isDown);
      }
    } else if (outstanding.isDone()) {
      probe = null;
      return finish(outstanding, own.get().zone());
    } else if (sinceNanos >= SUSPECT_AFTER.toNanos()) {
      isLate = true;
      if (replica.mayBeReady()) {
        replica.health(Health.SUSPECT);
      }
    }
    return Optional.empty();
  }

  private void start(long nowNanos, ReplicaReport own, boolean isDown) {
    if (isDown) {
      // Skips the channel's reconnection backoff, and resolves the name again.
      channel.enterIdle();
    }
    probedNanos = nowNanos;
    isLate = false;
    CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(DOWN_AFTER);
    probe = ClientCalls.futureUnaryCall(channel.newCall(ShardProtocol.PROBE, options), own);
  }

  private Optional<List<String>> finish(Future<ReplicaReport> done, String ownZone)
      throws InterruptedException {
    ReplicaReport report;
    try {
      report = done.get();
    } catch (ExecutionException e) {
      down(ShardProtocol.describe(Status.fromThrowable(e)));
      return Optional.empty();
    }
    if (report.shard() != shard) {
      down("it belongs to shard " + report.shard());
      return Optional.empty();
    }
    if (replica.health() == Health.DOWN) {
      log.info("replica is reachable again: shard={} address={}", shard, replica.name());
    }
    topicId = report.topicId();
    replica.inZone(!ownZone.isEmpty() && report.zone().equals(ownZone));
    if (!report.isReady()) {
      replica.health(Health.BEHIND);
      return Optional.empty();
    }
    replica.health(isLate ? Health.SUSPECT : Health.READY);
    return Optional.of(report.addresses());
  }

  /** Whether the replica has reported that it consumes another topic. */
  boolean consumesOtherThan(String expectedTopicId) {
    return !topicId.isEmpty() && !topicId.equals(expectedTopicId);
  }

  private void down(String reason) {
    topicId = "";
    if (replica.health() != Health.DOWN) {
      log.warn("replica is unreachable: shard={} address={}: {}", shard, replica.name(), reason);
    }
    replica.down(reason);
  }

  /** Calls in flight continue. */
  void close() {
    channel.shutdown();
  }

  void closeNow() {
    channel.shutdownNow();
  }
}
