package io.heliograph.server.shard;

import io.heliograph.base.shard.Shard;
import io.heliograph.cluster.Member;
import io.heliograph.cluster.Peers;
import io.heliograph.cluster.ServerReport;
import io.heliograph.kafkalog.TopicException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/** Finds the running servers of shards by the heartbeats in their topics. Thread-safe. */
record ShardDiscovery(Sharding sharding) {

  /** The most addresses that the map lists for one shard. */
  static final int ADDRESSES_MAX = 16;

  /** Each topic that is being read has a Kafka consumer. */
  private static final int CONCURRENT_READS_MAX = 32;

  /** A task that reads the heartbeats of one shard. */
  interface Lookup<T> {
    T of(Shard shard) throws Exception;
  }

  /** Runs a lookup for all shards concurrently, and returns the ended tasks in their order. */
  static <T> List<Future<T>> forEach(List<Shard> shards, Lookup<T> lookup)
      throws InterruptedException {
    try (ExecutorService threads =
        Executors.newFixedThreadPool(
            CONCURRENT_READS_MAX, Thread.ofVirtual().name("shard-discovery-", 0).factory())) {
      return threads.invokeAll(
          shards.stream().<Callable<T>>map(shard -> () -> lookup.of(shard)).toList());
    }
  }

  /**
   * The servers that write to another shard's topic, ready ones first. Reads the topic for one
   * round of heartbeats.
   *
   * @throws TopicException if the topic does not exist or cannot be read
   */
  List<ServerReport> servers(String topic) throws InterruptedException {
    return Peers.of(sharding.topics().heartbeats(topic, Peers.ROUND));
  }

  /** Shard 0, with this server's topic and the running front servers. */
  Shard front() {
    Stream<Member> servers =
        sharding.dependencies().log().membership().members().stream()
            .filter(member -> member.isRunning() && !member.isReceiver());
    return new Shard(0, frontTopic(), addresses(servers.map(Member::report)));
  }

  String frontTopic() {
    return sharding.dependencies().log().topic().config().topic();
  }

  /** The servers' addresses, as the map lists them. */
  static List<String> addresses(Stream<ServerReport> servers) {
    return servers
        .map(server -> server.identity().address())
        .distinct()
        .sorted()
        .limit(ADDRESSES_MAX)
        .toList();
  }
}
