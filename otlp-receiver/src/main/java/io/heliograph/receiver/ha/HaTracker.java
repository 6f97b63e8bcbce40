package io.heliograph.receiver.ha;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import io.heliograph.receiver.ingest.RetryLaterException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** The {@link HaCluster}s that send to this server. Thread-safe. */
public final class HaTracker {

  /** Per tenant. */
  static final int CLUSTERS_MAX = 1_000;

  private static final int TOTAL_CLUSTERS_MAX = 10_000;
  private static final Duration IDLE_TIME_MAX = Duration.ofHours(1);

  /**
   * @param heldBytesMax the memory for {@link HeldRequest}s
   */
  public record Config(
      String replicaLabel,
      List<String> clusterLabels,
      Duration failoverTimeout,
      long heldBytesMax) {}

  private final Config config;
  private final Elections elections;
  private final AtomicLong freeBytes;
  private final Map<String, Map<String, HaCluster>> byTenant = new HashMap<>();

  public HaTracker(Config config, Elections elections) {
    this.config = config;
    this.elections = elections;
    this.freeBytes = new AtomicLong(config.heldBytesMax);
  }

  public HaLabels newLabels() {
    return new HaLabels(config.replicaLabel, config.clusterLabels);
  }

  /**
   * Empty if the cluster is new, and there are too many.
   *
   * @param scope tokens for different services must not displace each other's replicas
   */
  public synchronized Optional<HaCluster> cluster(
      String tenant, String scope, HaLabels.Sender sender, long nowMillis) {
    String name =
        Hashing.sha256()
            .hashString(
                String.join("\n", tenant, scope, String.join("\n", sender.cluster())), UTF_8)
            .toString();
    Map<String, HaCluster> clusters = byTenant.computeIfAbsent(tenant, _ -> new HashMap<>());
    if (!clusters.containsKey(name)
        && clusters.size() < CLUSTERS_MAX
        && byTenant.values().stream().mapToInt(Map::size).sum() < TOTAL_CLUSTERS_MAX) {
      clusters.put(
          name,
          new HaCluster(name, elections, config.failoverTimeout.toMillis(), freeBytes, nowMillis));
    }
    return Optional.ofNullable(clusters.get(name));
  }

  /** The interval at which {@link #publish} must run. */
  public Duration publishInterval() {
    return config.failoverTimeout.dividedBy(3);
  }

  /** Stores the progress of the elected replicas, and forgets idle clusters. */
  public void publish(long nowMillis) throws RetryLaterException {
    long idleMillis = nowMillis - IDLE_TIME_MAX.plus(config.failoverTimeout).toMillis();
    for (HaCluster cluster : usedSince(idleMillis)) {
      cluster.publish(nowMillis);
    }
    elections.expire(idleMillis);
  }

  private synchronized List<HaCluster> usedSince(long unixMillis) {
    byTenant
        .values()
        .forEach(clusters -> clusters.values().removeIf(cluster -> cluster.expire(unixMillis)));
    byTenant.values().removeIf(Map::isEmpty);
    return byTenant.values().stream().flatMap(clusters -> clusters.values().stream()).toList();
  }
}
