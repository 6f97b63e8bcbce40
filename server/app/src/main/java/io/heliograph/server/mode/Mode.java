package io.heliograph.server.mode;

import com.linecorp.armeria.server.ServerBuilder;
import io.heliograph.api.v1.ClusterStatus;
import io.heliograph.cluster.Lease;
import io.heliograph.cluster.snapshot.Snapshots;
import io.heliograph.ingestlog.LogConsumer;
import io.heliograph.ingestlog.aside.SetAsideDirectory;
import io.heliograph.server.config.ConfigKey;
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

/**
 * The differences between a server that has its log to itself and one of several on a shared log.
 */
public sealed interface Mode permits SingleMode, ClusterMode {

  /**
   * Opens the stores of a directory and the log that the settings name.
   *
   * @param archive from which an empty server may have to begin
   * @param open is given what has to be closed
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
    if (DataSnapshots.isEmpty(directory.root())) {
      archive.ifPresent(SnapshotSource::requireNone);
    }
    return SingleMode.open(settings, directory, environment, open);
  }

  /** Where frames go that break one of the stores. */
  static SetAsideDirectory setAside(Storage storage) {
    return SetAsideDirectory.open(
        storage.root().resolve(DataDirectory.SET_ASIDE),
        storage.ingestLog().incarnation(),
        Version.build());
  }

  Storage storage();

  /** Whether other servers may have the same log. */
  boolean isShared();

  /**
   * Begins to feed the consumers from the log.
   *
   * @param open is given what has to be closed
   */
  Running follow(List<LogConsumer> consumers, Closeables open);

  /** A server whose stores follow the log. Thread-safe. */
  interface Running {

    ConsumerAgents agents();

    Lease lease();

    /** The snapshots for other servers; empty if there are no others. */
    default Optional<Snapshots> snapshots() {
      return Optional.empty();
    }

    /** Adds the paths that other servers ask for. */
    default void install(ServerBuilder builder) {}

    /** Registers the metrics of the cluster. */
    default void register(Meter meter) {}

    /** Tells other servers of this one, whose ports are open now. */
    default void announce(int queryPort) {}

    /** The trouble that a shared log reports. */
    default Optional<String> logTrouble() {
      return Optional.empty();
    }

    /** Why another server would answer better. */
    default Optional<String> lagTrouble() {
      return Optional.empty();
    }

    /** The servers on the log; empty if this one is meant to be alone. */
    default Optional<ClusterStatus> cluster() {
      return Optional.empty();
    }

    /** The wall clocks of the other running servers, in nanoseconds since the epoch. */
    default List<Long> peerClocks() {
      return List.of();
    }
  }
}
