package io.heliograph.query.shard.transport;

import com.google.common.util.concurrent.Uninterruptibles;
import io.grpc.ManagedChannel;
import io.heliograph.base.shard.Shard;
import io.heliograph.base.shard.ShardMap;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the replicas of other shards, starting from the addresses in the shard map, and probes each
 * of them. A front server tracks all shards. A shard server tracks only those that it has called
 * recently, because probes between all shards would grow with the square of their number.
 * Thread-safe.
 */
public final class ProbingDirectory implements ShardDirectory, AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(ProbingDirectory.class);

  private static final Duration TICK = Duration.ofMillis(100);
  private static final Duration UNUSED_MAX = Duration.ofMinutes(5);

  /** The server that owns the directory. Thread-safe. */
  public interface Owner {

    int shard();

    /** The map in this server's log; {@link ShardMap#SINGLE} on a shard server. */
    ShardMap map();

    ReplicaReport report();

    /** See {@link ShardDirectory#lagWarning}. */
    Optional<String> lagWarning(String awaitedStore);

    /** The other shards whose topics lack their history, or are unread, with the reasons. */
    Map<Integer, String> untrustedTopics();

    /** The ID of the topic to which this server writes a shard's data; empty if unknown. */
    Optional<String> topicIdOf(int shard);
  }

  private static final class Tracked {
    final Map<String, ProbedReplica> byAddress = new LinkedHashMap<>();
    List<Replica> replicas = List.of();
    long usedNanos;
  }

  private final Owner owner;
  private final Function<String, ManagedChannel> channels;
  private final LongSupplier nanoTime;
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread prober = Thread.ofVirtual().name("shard-prober").unstarted(this::run);
  private volatile ShardMap learned = ShardMap.SINGLE;

  /** This map and the next are guarded by this. */
  private final Map<Integer, Tracked> tracked = new HashMap<>();

  private final Map<Integer, List<String>> reported = new HashMap<>();

  /**
   * @param channels opens a channel to an address
   */
  public ProbingDirectory(
      Owner owner, Function<String, ManagedChannel> channels, LongSupplier nanoTime) {
    this.owner = owner;
    this.channels = channels;
    this.nanoTime = nanoTime;
  }

  /** Starts the probes. */
  public void start() {
    prober.start();
  }

  private void run() {
    try {
      while (!closing.await(TICK.toNanos(), TimeUnit.NANOSECONDS)) {
        try {
          tick();
        } catch (RuntimeException e) {
          // Outermost loop of the thread: without probes, a replica could stay down forever.
          log.error("cannot probe the replicas of other shards", e);
          var _ = closing.await(2, TimeUnit.SECONDS);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Starts the probes that are due, and evaluates those that have ended. */
  synchronized void tick() throws InterruptedException {
    long nowNanos = nanoTime.getAsLong();
    ShardMap map = map();
    if (owner.shard() == 0) {
      map.numbers().stream().filter(shard -> shard != 0).forEach(this::replicas);
    }
    for (int shard : List.copyOf(tracked.keySet())) {
      Tracked known = track(shard);
      if (map.shard(shard).isEmpty() || nowNanos - known.usedNanos > UNUSED_MAX.toNanos()) {
        known.byAddress.values().forEach(ProbedReplica::close);
        tracked.remove(shard);
        continue;
      }
      for (ProbedReplica replica : known.byAddress.values()) {
        replica.tick(nowNanos, owner::report).ifPresent(running -> reported.put(shard, running));
      }
    }
  }

  /** Updates a shard's replicas to the addresses in the map and in the latest report. */
  private Tracked track(int shard) {
    Set<String> addresses =
        new LinkedHashSet<>(map().shard(shard).map(Shard::addresses).orElse(List.of()));
    addresses.addAll(reported.getOrDefault(shard, List.of()));
    Tracked known = tracked.computeIfAbsent(shard, _ -> new Tracked());
    if (!addresses.equals(known.byAddress.keySet())) {
      known.byAddress.forEach((address, replica) -> {
        if (!addresses.contains(address)) {
          replica.close();
        }
      });
      known.byAddress.keySet().retainAll(addresses);
      for (String address : addresses) {
        known.byAddress.computeIfAbsent(
            address,
            _ -> new ProbedReplica(shard, address, channels.apply(address), nanoTime.getAsLong()));
      }
      known.replicas = known.byAddress.values().stream().map(probed -> probed.replica).toList();
    }
    return known;
  }

  @Override
  public synchronized List<Replica> replicas(int shard) {
    if (closing.getCount() == 0) {
      return List.of();
    }
    Tracked known = tracked.containsKey(shard) ? tracked.get(shard) : track(shard);
    known.usedNanos = nanoTime.getAsLong();
    return known.replicas;
  }

  @Override
  public synchronized List<String> advertised(int shard) {
    return reported.getOrDefault(shard, List.of());
  }

  @Override
  public ShardMap map() {
    ShardMap own = owner.map();
    ShardMap received = learned;
    return received.version() > own.version() ? received : own;
  }

  @Override
  public synchronized void learn(ShardMap map) {
    if (map.version() > learned.version()) {
      learned = map;
    }
  }

  /** A shard server gets the current addresses of front servers from their probes. */
  @Override
  public ReplicaReport exchange(ReplicaReport callerReport) {
    if (callerReport.shard() == 0 && callerReport.isReady()) {
      synchronized (this) {
        reported.put(0, callerReport.addresses());
      }
    }
    return owner.report();
  }

  @Override
  public Map<Integer, String> untrusted() {
    Map<Integer, String> reasons = new TreeMap<>(owner.untrustedTopics());
    for (int shard : owner.map().numbers()) {
      owner
          .topicIdOf(shard)
          .flatMap(topicId -> replicaOnOtherTopic(shard, topicId))
          .ifPresent(address ->
              reasons.putIfAbsent(
                  shard,
                  address
                      + " consumes another topic than the shard's; stop it, or correct its Kafka settings"));
    }
    return reasons;
  }

  private synchronized Optional<String> replicaOnOtherTopic(int shard, String topicId) {
    return Optional.ofNullable(tracked.get(shard)).stream()
        .flatMap(known -> known.byAddress.values().stream())
        .filter(probed -> probed.consumesOtherThan(topicId))
        .map(probed -> probed.replica.name())
        .findFirst();
  }

  @Override
  public Optional<String> lagWarning(String awaitedStore) {
    return owner.lagWarning(awaitedStore);
  }

  @Override
  public void close() {
    closing.countDown();
    if (prober.isAlive()) {
      Uninterruptibles.joinUninterruptibly(prober);
    }
    synchronized (this) {
      tracked.values().forEach(known -> known.byAddress.values().forEach(ProbedReplica::closeNow));
      tracked.clear();
    }
  }
}
