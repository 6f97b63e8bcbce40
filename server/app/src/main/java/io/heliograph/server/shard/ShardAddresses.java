package io.heliograph.server.shard;

import com.google.common.base.Stopwatch;
import io.heliograph.base.shard.Shard;
import io.heliograph.base.shard.ShardMap;
import io.heliograph.query.shard.transport.Replica;
import io.heliograph.query.shard.transport.ShardDirectory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Determines the current addresses for the shard map. A starting server has no other way to reach
 * the other shards.
 *
 * <p>A ready replica lists its shard's servers in its response to each probe. The heartbeats in the
 * shard's topic list them too, but come with all of the shard's data, so they are read only while
 * no known replica is ready. Thread-safe.
 */
final class ShardAddresses {

  /**
   * How long an unreachable address stays in the map. Front servers probe only listed addresses, so
   * a replica that was removed during a restart or a pause could not take over when its peer stops.
   */
  private static final Duration RETENTION = Duration.ofMinutes(10);

  private final ShardDiscovery discovery;
  private final ShardDirectory directory;

  /** The listed addresses that are unreachable, each with the time since it has been. */
  private final Map<String, Stopwatch> unreachable = new ConcurrentHashMap<>();

  ShardAddresses(ShardDiscovery discovery, ShardDirectory directory) {
    this.discovery = discovery;
    this.directory = directory;
  }

  /** The map with current addresses. Blocks for a round of heartbeats if a shard is unavailable. */
  ShardMap refresh(ShardMap map) throws InterruptedException {
    unreachable
        .keySet()
        .retainAll(map.shards().stream().flatMap(shard -> shard.addresses().stream()).toList());
    List<Future<Shard>> lookups = ShardDiscovery.forEach(map.shards(), this::refresh);
    List<Shard> shards = new ArrayList<>(map.shards());
    for (int i = 0; i < shards.size(); i++) {
      // A topic that cannot be read is reported by its writer.
      if (lookups.get(i).state() == Future.State.SUCCESS) {
        shards.set(i, lookups.get(i).resultNow());
      }
    }
    return new ShardMap(map.version(), shards, map.spans(), map.logs(), map.points());
  }

  private Shard refresh(Shard shard) throws InterruptedException {
    List<String> addresses =
        shard.number() == 0 ? discovery.front().addresses() : addressesOf(shard);
    return Set.copyOf(addresses).equals(Set.copyOf(shard.addresses()))
        ? shard
        : new Shard(shard.number(), shard.topic(), addresses);
  }

  private List<String> addressesOf(Shard shard) throws InterruptedException {
    List<Replica> replicas = directory.replicas(shard.number());
    List<String> advertised =
        replicas.stream().anyMatch(Replica::mayBeReady)
            ? directory.advertised(shard.number())
            : ShardDiscovery.addresses(discovery.servers(shard.topic()).stream());
    Set<String> reachable =
        replicas.stream()
            .filter(Replica::isReachable)
            .map(Replica::name)
            .collect(Collectors.toSet());
    unreachable.keySet().removeAll(reachable);
    Set<String> expired =
        shard.addresses().stream()
            .filter(address -> !reachable.contains(address) && isExpired(address))
            .collect(Collectors.toSet());
    return merge(shard.addresses(), advertised, reachable, expired);
  }

  private boolean isExpired(String address) {
    Stopwatch since = unreachable.computeIfAbsent(address, _ -> Stopwatch.createStarted());
    return since.elapsed().compareTo(RETENTION) > 0;
  }

  /**
   * Adds the advertised addresses to the listed ones. Removes expired addresses only once all
   * advertised ones are reachable: until then, an address that an operator has listed may be the
   * only route to the shard.
   */
  static List<String> merge(
      List<String> listed,
      Collection<String> advertised,
      Set<String> reachable,
      Set<String> expired) {
    boolean isComplete = !advertised.isEmpty() && reachable.containsAll(advertised);
    return Stream.concat(advertised.stream(), listed.stream())
        .distinct()
        .filter(address -> !isComplete || !expired.contains(address))
        .sorted(Comparator.comparing(address -> !reachable.contains(address)))
        .limit(ShardDiscovery.ADDRESSES_MAX)
        .sorted()
        .toList();
  }
}
