package io.heliograph.server.shard;

import io.heliograph.base.limit.SeriesRoom;
import io.heliograph.base.limit.SeriesVerdict;
import io.heliograph.base.shard.ShardMap;
import io.heliograph.cluster.Member;
import io.heliograph.metricstore.MetricStore;
import io.heliograph.query.shard.RemoteSeriesLimits;
import io.heliograph.query.shard.transport.ProbingDirectory;
import io.heliograph.query.shard.transport.ReplicaReport;
import io.heliograph.receiver.routing.SeriesAdmission;
import io.heliograph.server.config.Role;
import io.heliograph.server.config.Settings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The metric stores of all shards, for a server that receives exports. A receiver has no store, so
 * it calls the front servers for shard 0. Thread-safe.
 */
final class ShardMetricStores
    implements SeriesAdmission.Stores, ProbingDirectory.Owner, AutoCloseable {
  private final Sharding sharding;
  private final LocalMetricStore local;
  private final int firstRemote;
  private final ProbingDirectory directory;
  private final RemoteSeriesLimits remote;
  private boolean isProbing;

  ShardMetricStores(Settings settings, Sharding sharding, MetricStore local) {
    this.sharding = sharding;
    this.local = new LocalMetricStore(local);
    this.firstRemote = Role.of(settings) == Role.RECEIVER ? 0 : 1;
    this.directory = new ProbingDirectory(this, new ShardChannels(settings), System::nanoTime);
    this.remote = new RemoteSeriesLimits(directory);
  }

  /** Starts to read the rooms again. Called by one thread at a time. */
  void refresh() {
    List<Integer> shards = map().numbers().stream().filter(shard -> shard >= firstRemote).toList();
    if (!shards.isEmpty() && !isProbing) {
      isProbing = true;
      directory.start();
    }
    // A cluster without shards has no map that would list the front servers.
    List<String> fronts =
        ShardDiscovery.addresses(
            sharding.dependencies().log().membership().others().stream()
                .filter(member -> member.isRunning() && !member.isReceiver())
                .map(Member::report));
    var _ = directory.exchange(new ReplicaReport(0, "", true, fronts, ""));
    shards.forEach(remote::refresh);
  }

  @Override
  public SeriesRoom room(int shard) {
    return shard < firstRemote ? local.room(shard) : remote.room(shard);
  }

  @Override
  public CompletableFuture<SeriesVerdict> verdict(int shard, long offset) {
    return shard < firstRemote ? local.verdict(shard, offset) : remote.verdict(shard, offset);
  }

  @Override
  public int shard() {
    return 0;
  }

  @Override
  public ShardMap map() {
    return sharding.map();
  }

  /** These probes do not offer this server for queries. */
  @Override
  public ReplicaReport report() {
    return new ReplicaReport(0, "", false, List.of(), "");
  }

  @Override
  public Optional<String> lagWarning(String awaitedStore) {
    return Optional.empty();
  }

  @Override
  public Map<Integer, String> untrustedTopics() {
    return Map.of();
  }

  @Override
  public Optional<String> topicIdOf(int shard) {
    return Optional.empty();
  }

  @Override
  public void close() {
    directory.close();
  }
}
