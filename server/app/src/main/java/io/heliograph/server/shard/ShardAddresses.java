package io.heliograph.server.shard;

import io.heliograph.query.shard.transport.Replica;
import io.heliograph.query.shard.transport.ShardDirectory;
import io.heliograph.storage.shard.Shard;
import io.heliograph.storage.shard.ShardMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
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
record ShardAddresses(ShardDiscovery discovery, ShardDirectory directory) {

  /** The map with current addresses. Blocks for a round of heartbeats if a shard is unavailable. */
  ShardMap refresh(ShardMap map) throws InterruptedException {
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
    return merge(shard.addresses(), advertised, reachable);
  }

  /**
   * Adds the advertised addresses to the listed ones. Removes unreachable addresses only once all
   * advertised ones are reachable: until then, an address that an operator has listed may be the
   * only route to the shard.
   */
  static List<String> merge(
      List<String> listed, Collection<String> advertised, Set<String> reachable) {
    boolean isComplete = !advertised.isEmpty() && reachable.containsAll(advertised);
    return Stream.concat(advertised.stream(), listed.stream())
        .distinct()
        .filter(address -> !isComplete || reachable.contains(address))
        .sorted(Comparator.comparing(address -> !reachable.contains(address)))
        .limit(ShardDiscovery.ADDRESSES_MAX)
        .sorted()
        .toList();
  }
}
