package io.heliograph.receiver.ha;

import com.google.common.cache.CacheBuilder;
import io.heliograph.receiver.translation.LabelSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Notices that a pair of Prometheus servers is sending without deduplication. Thread-safe. */
public final class PairNotice {

  private static final Logger LOG = LoggerFactory.getLogger(PairNotice.class);

  /** The defaults of the Prometheus Operator and of Mimir. */
  private static final List<String> REPLICA_LABELS = List.of("prometheus_replica", "__replica__");

  private static final List<String> CLUSTER_LABELS = List.of("cluster", "prometheus");

  private static final long CONCURRENT_MILLIS = 120_000;
  private static final long LOG_INTERVAL_MILLIS = 3_600_000;

  private record Cluster(String tenant, String label, List<String> values) {}

  private record Latest(String replica, long seenMillis, long loggedMillis) {}

  private final Map<Cluster, Latest> latest =
      CacheBuilder.newBuilder()
          .maximumSize(HaTracker.CLUSTERS_MAX)
          .<Cluster, Latest>build()
          .asMap();

  /** Returns a warning if another replica has just sent, given one series of a request. */
  public Optional<String> check(String tenant, LabelSet series, long nowMillis) {
    return REPLICA_LABELS.stream()
        .flatMap(label ->
            new HaLabels(label, CLUSTER_LABELS)
                    .senderOf(series)
                    .flatMap(sender ->
                        record(
                            new Cluster(tenant, label, sender.cluster()),
                            sender.replica(),
                            nowMillis))
                    .stream())
        .findFirst();
  }

  private synchronized Optional<String> record(Cluster cluster, String replica, long nowMillis) {
    Latest before = latest.getOrDefault(cluster, new Latest(replica, 0, 0));
    boolean isPair =
        !before.replica.equals(replica) && nowMillis - before.seenMillis < CONCURRENT_MILLIS;
    boolean isLogged = isPair && nowMillis - before.loggedMillis >= LOG_INTERVAL_MILLIS;
    latest.put(cluster, new Latest(replica, nowMillis, isLogged ? nowMillis : before.loggedMillis));
    String warning =
        "a pair of Prometheus replicas is sending, so sums count twice; set metrics.ha-replica-label to "
            + cluster.label;
    if (isLogged) {
      LOG.warn("tenant {}: {}", cluster.tenant, warning);
    }
    return isPair ? Optional.of(warning) : Optional.empty();
  }
}
