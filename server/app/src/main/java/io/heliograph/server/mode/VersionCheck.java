package io.heliograph.server.mode;

import io.heliograph.base.shard.Shard;
import io.heliograph.base.upgrade.ClusterVersion;
import io.heliograph.cluster.Peers;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.kafkalog.TopicException;
import io.heliograph.kafkalog.TopicProbe;
import io.heliograph.server.config.ConfigException;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Decides whether this server may join its cluster. It runs before the data directory is converted,
 * so the former release can still open the directory of a server that has refused to start.
 *
 * <p>Usually the topic ends with a heartbeat of the current version, and nothing else is read.
 * Otherwise the check listens for a round of heartbeats. It does so on the other shards' topics
 * too, because a shard's only server would find nobody on its own.
 */
public final class VersionCheck {

  private VersionCheck() {}

  /**
   * Returns the cluster version, as far as the topics show it. A new cluster has the current one.
   *
   * @throws ConfigException if the cluster has a later version, or a running server is too old
   */
  public static int run(Settings settings) {
    if (settings.list(ConfigKey.KAFKA_BROKERS).isEmpty()) {
      return ClusterVersion.CURRENT;
    }
    try (TopicProbe topic = TopicProbe.open(ClusterSettings.of(settings).kafka())) {
      return run(topic, settings.text(ConfigKey.KAFKA_TOPIC));
    } catch (TopicException e) {
      throw new ConfigException("ingest-log.kafka: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ConfigException("startup was interrupted");
    }
  }

  private static int run(TopicProbe topic, String frontTopic) throws InterruptedException {
    boolean isNew = !topic.isInitialized();
    List<IngestFrame> heartbeats = new ArrayList<>(topic.heartbeats(Peers.ROUND));
    if (heartbeats.stream().anyMatch(frame -> frame.formatVersion() == ClusterVersion.CURRENT)) {
      return ClusterVersion.CURRENT;
    }
    Pattern names =
        Pattern.compile(Pattern.quote(frontTopic) + "(-" + Shard.NAME_PREFIX + "\\d+)?");
    heartbeats.addAll(topic.heartbeatsOfOthers(names.asMatchPredicate(), Peers.ROUND));
    List<String> tooOld = Peers.below(ClusterVersion.PREVIOUS, heartbeats);
    if (!tooOld.isEmpty()) {
      throw new ConfigException(
          "cannot join the cluster, because these servers run a release before the previous one: "
              + String.join(", ", tooOld)
              + "; upgrade all servers to the previous release first, or stop them all and then"
              + " start this release. The data directory is unchanged");
    }
    return isNew && Peers.below(ClusterVersion.CURRENT, heartbeats).isEmpty()
        ? ClusterVersion.CURRENT
        : ClusterVersion.PREVIOUS;
  }
}
