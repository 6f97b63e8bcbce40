package io.heliograph.receiver.ha;

import com.google.common.cache.CacheBuilder;
import io.heliograph.receiver.translation.LabelSet;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices that a pair of Prometheus servers is sending without deduplication. Different replica
 * labels do not show that, because agents on different nodes have them too. The same series from
 * two replicas does. Thread-safe.
 */
public final class PairNotice {

  private static final Logger LOG = LoggerFactory.getLogger(PairNotice.class);

  /** The defaults of the Prometheus Operator and of Mimir. */
  private static final List<String> REPLICA_LABELS = List.of("prometheus_replica", "__replica__");

  private static final int SERIES_MAX = 10_000;
  private static final long CONCURRENT_MILLIS = 120_000;
  private static final long LOG_INTERVAL_MILLIS = 3_600_000;

  private record Series(String tenant, long key) {}

  private record Seen(String replica, long unixMillis) {}

  private final Map<Series, Seen> latest =
      CacheBuilder.newBuilder().maximumSize(SERIES_MAX).<Series, Seen>build().asMap();
  private final Map<String, Long> loggedMillis =
      CacheBuilder.newBuilder().maximumSize(SERIES_MAX).<String, Long>build().asMap();

  /** The readers of the replica labels that a series has. */
  public static List<HaLabels> labelsOf(LabelSet series) {
    return REPLICA_LABELS.stream()
        .map(label -> new HaLabels(label, List.of()))
        .filter(labels -> labels.senderOf(series).isPresent())
        .toList();
  }

  /** Returns a warning if another replica has just sent the series, and otherwise nothing. */
  public String check(String tenant, HaLabels labels, LabelSet series, long nowMillis) {
    String replica = labels.senderOf(series).map(HaLabels.Sender::replica).orElse("");
    Seen before =
        replica.isEmpty()
            ? null
            : latest.put(new Series(tenant, labels.keyOf(series)), new Seen(replica, nowMillis));
    if (before == null
        || before.replica.equals(replica)
        || nowMillis - before.unixMillis >= CONCURRENT_MILLIS) {
      return "";
    }
    String warning =
        "two Prometheus replicas send the same series, so sums count twice; set metrics.ha-replica-label to "
            + labels.replicaLabel();
    if (nowMillis - loggedMillis.getOrDefault(tenant, 0L) >= LOG_INTERVAL_MILLIS) {
      loggedMillis.put(tenant, nowMillis);
      LOG.warn("tenant {}: {}", tenant, warning);
    }
    return warning;
  }
}
