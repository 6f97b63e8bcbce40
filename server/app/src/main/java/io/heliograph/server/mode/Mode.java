package io.heliograph.server.mode;

import com.linecorp.armeria.server.ServerBuilder;
import io.heliograph.api.v1.ClusterStatus;
import io.heliograph.base.blocker.Blocker;
import io.heliograph.base.upgrade.UpgradeGate;
import io.heliograph.cluster.Lease;
import io.heliograph.cluster.Membership;
import io.heliograph.cluster.ServerDetails;
import io.heliograph.cluster.snapshot.Snapshots;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.LogConsumer;
import io.heliograph.ingestlog.aside.DeadLetterDirectory;
import io.heliograph.kafkalog.KafkaIngestLog;
import io.heliograph.server.config.ConfigException;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Role;
import io.heliograph.server.config.Settings;
import io.heliograph.server.config.Version;
import io.heliograph.server.storage.Closeables;
import io.heliograph.server.storage.ConsumerAgents;
import io.heliograph.server.storage.DataDirectory;
import io.heliograph.server.storage.DataSnapshots;
import io.heliograph.server.storage.Storage;
import io.opentelemetry.api.metrics.Meter;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Abstracts the differences between a single server and a cluster member with a shared log. */
public sealed interface Mode permits SingleMode, ClusterMode {

  /**
   * Opens the stores of a directory and the configured log.
   *
   * @param archive the source from which an empty server may have to be initialized
   * @param open collects the resources to close
   */
  static Mode open(
      Settings settings,
      DataDirectory directory,
      Storage.Environment environment,
      Optional<? extends SnapshotSource> archive,
      Closeables open) {
    if (!settings.list(ConfigKey.KAFKA_BROKERS).isEmpty()) {
      return ClusterMode.open(settings, directory, environment, archive, open);
    }
    if (Role.of(settings) != Role.FRONT) {
      throw new ConfigException(
          "%s: not set, but %s and %s apply only to a cluster"
              .formatted(
                  ConfigKey.KAFKA_BROKERS.key(),
                  ConfigKey.CLUSTER_SHARD.key(),
                  ConfigKey.CLUSTER_ROLE.key()));
    }
    if (DataSnapshots.isEmpty(directory.root())) {
      archive.ifPresent(SnapshotSource::requireNone);
    }
    return SingleMode.open(settings, directory, environment, archive, open);
  }

  /** The dead-letter directory, for frames that a store fails to apply. */
  static DeadLetterDirectory setAside(Storage storage) {
    return DeadLetterDirectory.open(
        storage.root().resolve(DataDirectory.SET_ASIDE),
        storage.ingestLog().incarnation(),
        Version.build());
  }

  Storage storage();

  /** Whether other servers may share the log. */
  boolean isShared();

  /**
   * Starts feeding the consumers from the log.
   *
   * @param clusterVersion the result of the {@link VersionCheck}
   * @param open collects the resources to close
   */
  Running follow(List<LogConsumer> consumers, int clusterVersion, Closeables open);

  /**
   * A cluster member's topic, and the servers that consume it.
   *
   * @param fenced the topic as the stores read it
   */
  record SharedLog(KafkaIngestLog topic, IngestLog fenced, Membership membership) {}

  /** A server whose stores are consuming the log. Thread-safe. */
  interface Running {

    ConsumerAgents agents();

    Lease lease();

    /** The snapshots for other servers; empty if there are no others. */
    default Optional<Snapshots> snapshots() {
      return Optional.empty();
    }

    /** Adds the routes that other servers call. */
    default void install(ServerBuilder builder) {}

    /** Registers the metrics of the cluster. */
    default void register(Meter meter) {}

    /**
     * Announces this server to the cluster, once its ports are open.
     *
     * @param details called for each heartbeat
     */
    default void announce(int queryPort, Supplier<ServerDetails> details) {}

    /** The topic that this server consumes, and its servers; empty for a single server. */
    default Optional<SharedLog> sharedLog() {
      return Optional.empty();
    }

    default UpgradeGate upgradeGate() {
      return UpgradeGate.OPEN;
    }

    /** The error that a shared log reports, if any. */
    default Optional<Blocker> logFailure() {
      return Optional.empty();
    }

    /** How far this server lags behind a shared log; empty within the maximum lag. */
    default Optional<String> lagFailure() {
      return Optional.empty();
    }

    /** Whether this server, given that it lags, should leave queries to another. */
    default boolean yieldsQueries() {
      return false;
    }

    /** The status of the cluster; empty for a single server. */
    default Optional<ClusterStatus> cluster() {
      return Optional.empty();
    }

    /** The wall clocks of the other running servers, in nanoseconds since the epoch. */
    default List<Long> peerClocks() {
      return List.of();
    }
  }
}
