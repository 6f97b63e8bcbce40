package io.heliograph.server.mode;

import io.heliograph.cluster.Lease;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.LogConsumer;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Settings;
import io.heliograph.server.storage.Closeables;
import io.heliograph.server.storage.ConsumerAgents;
import io.heliograph.server.storage.DataDirectory;
import io.heliograph.server.storage.Storage;
import io.heliograph.server.storage.StoreConfigs;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A single server with its log in local files. Thread-safe.
 *
 * @param drainTimeout how long shutdown waits for the stores to apply acknowledged data
 */
record SingleMode(Storage storage, Duration drainTimeout, LongSupplier nanoTime) implements Mode {

  private static final Logger LOG = LoggerFactory.getLogger(SingleMode.class);

  private record Standalone(ConsumerAgents agents, Lease lease) implements Mode.Running {}

  static SingleMode open(
      Settings settings,
      DataDirectory directory,
      Storage.Environment environment,
      Optional<? extends SnapshotSource> archive,
      Closeables open) {
    if (Files.exists(directory.bookmark())) {
      leaveTopic(directory);
    }
    Storage.Config config = StoreConfigs.storage(settings);
    new LostFiles(directory, config, environment, archive).recover();
    Storage.LogOpener log = Storage.localLog(config, directory, environment);
    return new SingleMode(
        open.add(Storage.open(config, directory, environment, log)),
        settings.duration(ConfigKey.DRAIN_TIMEOUT),
        environment.nanoTime());
  }

  /** A local log that exists next to a bookmark was fully consumed before the topic was joined. */
  private static void leaveTopic(DataDirectory directory) {
    LOG.atWarn()
        .addKeyValue("setting", ConfigKey.KAFKA_BROKERS.key())
        .log(
            "no Kafka brokers are configured: this server permanently leaves its topic and continues standalone");
    directory.deleteIngestLog();
    directory.delete(directory.cluster());
  }

  @Override
  public boolean isShared() {
    return false;
  }

  @Override
  public Running follow(List<LogConsumer> consumers, int clusterVersion, Closeables open) {
    IngestLog log = storage.ingestLog();
    ConsumerAgents agents =
        open.add(ConsumerAgents.start(log, consumers, Mode.setAside(storage), nanoTime));
    open.add(() -> drain(agents));
    return new Standalone(agents, Lease.ofSingleServer(log));
  }

  private void drain(ConsumerAgents agents) {
    try {
      if (!agents.awaitApplied(drainTimeout)) {
        LOG.warn(
            "stopping before the stores have caught up; the rest is applied at the next start");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
