package io.heliograph.server.mode;

import io.heliograph.cluster.Peers;
import io.heliograph.cluster.snapshot.FetchException;
import io.heliograph.cluster.snapshot.PeerCredentials;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.LogConsumer;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.kafkalog.KafkaIngestLog;
import io.heliograph.kafkalog.Progress;
import io.heliograph.kafkalog.TopicException;
import io.heliograph.kafkalog.TopicProbe;
import io.heliograph.server.config.ConfigException;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Role;
import io.heliograph.server.storage.Closeables;
import io.heliograph.server.storage.ConsumerAgents;
import io.heliograph.server.storage.DataDirectory;
import io.heliograph.server.storage.DataSnapshots;
import io.heliograph.server.storage.Inventories;
import io.heliograph.server.storage.Storage;
import io.heliograph.server.storage.StoreReplacement;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Attaches a data directory to a Kafka topic, whether it was empty, had a local log, or already
 * followed that topic. After a crash at any point, the next start resumes. Confined to the starting
 * thread.
 */
final class TopicJoiner {

  private static final Logger LOG = LoggerFactory.getLogger(TopicJoiner.class);

  /** Reading this many frames is faster than discovering other servers. */
  private static final long SHORT_LOG_FRAMES = 1_000;

  /** The rounds, of a few seconds each, for which an empty server listens for a peer it needs. */
  private static final int DISCOVERY_ROUNDS_MAX = 10;

  private static final Duration DRAIN_STEP = Duration.ofSeconds(10);

  private final ClusterSettings settings;
  private final Storage.Config config;
  private final DataDirectory directory;
  private final Storage.Environment environment;
  private final Optional<? extends SnapshotSource> archive;

  TopicJoiner(
      ClusterSettings settings,
      Storage.Config config,
      DataDirectory directory,
      Storage.Environment environment,
      Optional<? extends SnapshotSource> archive) {
    this.settings = settings;
    this.config = config;
    this.directory = directory;
    this.environment = environment;
    this.archive = archive;
  }

  /**
   * Opens the stores with the topic as their log.
   *
   * @throws ConfigException if the topic cannot be used with these stores
   */
  Storage openStorage() {
    directory.upgrade();
    try {
      if (DataSnapshots.isEmpty(directory.root())) {
        Inventories.delete(directory.root());
      }
      prepareTopic();
      boolean hasHistory = true;
      if (DataSnapshots.isEmpty(directory.root())) {
        hasHistory = fill();
      } else if (hasLocalLog()) {
        drainLocalLog();
      } else {
        archive.ifPresent(source -> source.recoverUnits(directory.root(), true));
        StoreReplacement.run(directory, this::copyStores);
      }
      return Storage.open(
          config,
          directory,
          environment,
          hasHistory ? (stores, _) -> join(stores) : (stores, _) -> joinWithoutHistory(stores));
    } catch (TopicException | IOException e) {
      throw new ConfigException("ingest-log.kafka: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ConfigException("startup was interrupted");
    }
  }

  /**
   * The first server on a topic decides which data the topic continues. A server may therefore be
   * first only with the archive's data, and a receiver never.
   */
  private void prepareTopic() throws InterruptedException {
    if (archive.isEmpty() && settings.role() != Role.RECEIVER) {
      return;
    }
    try (TopicProbe topic = TopicProbe.open(settings.kafka())) {
      if (archive.isEmpty()) {
        topic.awaitInitialized("waiting for a front server to join the topic");
        return;
      }
      if (DataSnapshots.isEmpty(directory.root())) {
        archive.get().restoreIfNeeded(directory.root(), topic, config, environment);
      }
      archive.get().admit(directory.root(), topic, hasLocalLog());
    }
  }

  private boolean hasLocalLog() {
    return !Files.exists(directory.bookmark()) && Files.exists(directory.ingestLog());
  }

  /** Deletes the local log only after the topic is open, so that a failed join changes nothing. */
  private IngestLog join(List<LogConsumer> stores) {
    return Closeables.opening(open -> {
      IngestLog log = open.add(openLog(Progress.of(Storage.consumersOf(settings.role(), stores))));
      directory.deleteIngestLog();
      return log;
    });
  }

  /** Records a gap before the topic's first frame, so that queries over that time are flagged. */
  private IngestLog joinWithoutHistory(List<LogConsumer> stores) {
    return Closeables.opening(open -> {
      IngestLog log = open.add(join(stores));
      long start = log.startOffset(0);
      String detail =
          "data from before this server started with " + ConfigKey.CLUSTER_FETCH.key() + "=false";
      for (LogConsumer store : Storage.consumersOf(settings.role(), stores)) {
        store.follow(log.incarnation(), 0, start);
        store.missing(
            new LogEntry.Gap(0, 0, start, LogEntry.GapReason.TRUNCATED, detail, 0, Long.MAX_VALUE));
        store.checkpoint(0, start);
      }
      return log;
    });
  }

  private KafkaIngestLog openLog(Progress progress) {
    return KafkaIngestLog.open(settings.kafka(), directory.bookmark(), progress);
  }

  /** Makes the stores commit everything that the local log has acknowledged. */
  private void drainLocalLog() throws InterruptedException {
    LOG.info("applying the rest of the local ingest log before joining the topic");
    Storage.LogOpener local = Storage.localLog(config, directory, environment);
    try (Storage storage = Storage.open(config, directory, environment, local);
        ConsumerAgents agents =
            ConsumerAgents.start(
                storage.ingestLog(),
                storage.consumers(),
                Mode.setAside(storage),
                environment.nanoTime())) {
      while (!agents.flush(DRAIN_STEP)) {
        if (!agents.errors().isEmpty()) {
          throw new ConfigException(
              "cannot apply the rest of the local ingest log: %s; start without %s and fix this first"
                  .formatted(agents.errors(), ConfigKey.KAFKA_BROKERS.key()));
        }
      }
    }
  }

  /**
   * Copies the data from the archive or from a peer, unless reading the topic is enough.
   *
   * @return false if the server starts without the older data
   */
  private boolean fill() throws IOException, InterruptedException {
    directory.delete(directory.cluster());
    List<URI> peers = List.of();
    boolean hasFullHistory;
    try (KafkaIngestLog log = openLog(Progress.NONE)) {
      if (archive.isPresent() && archive.get().fill(directory.root(), log)) {
        return true;
      }
      hasFullHistory = log.hasAllHistory();
      if (settings.mustFetch() && (!hasFullHistory || log.endOffset(0) > SHORT_LOG_FRAMES)) {
        peers = peers(log, hasFullHistory ? 1 : DISCOVERY_ROUNDS_MAX);
      }
    }
    try {
      if (!peers.isEmpty()) {
        fetch(peers);
        return true;
      } else if (!hasFullHistory) {
        beginWithoutHistory("no other server is sending heartbeats");
      }
    } catch (FetchException e) {
      if (!hasFullHistory) {
        beginWithoutHistory(String.valueOf(e.getMessage()));
      }
      LOG.atWarn()
          .addKeyValue("why", e.getMessage())
          .log("no snapshot was fetched; reading the whole topic instead");
    }
    return hasFullHistory;
  }

  /** Copies some stores from the archive or from a peer. */
  private boolean copyStores(Path scratch, Set<String> stores)
      throws IOException, InterruptedException {
    // Opening another topic without the stores' progress would claim it for an empty directory.
    try (TopicProbe topic = TopicProbe.open(settings.kafka())) {
      if (!topic.isFollowedBy(directory.bookmark())) {
        return false;
      }
    }
    List<URI> peers;
    try (KafkaIngestLog log = openLog(Progress.NONE)) {
      if (archive.isPresent() && archive.get().fill(scratch, log)) {
        peers = List.of();
      } else {
        peers = Peers.listen(log).stream().map(URI::create).toList();
        if (peers.isEmpty()) {
          return false;
        }
      }
    }
    if (!peers.isEmpty()) {
      var _ =
          DataSnapshots.fetchOnly(
              stores, scratch, peers, settings.credentials().get(), environment.nanoTime());
    }
    // The copies may be ahead of the bookmark. Opening the topic moves it to the end.
    openLog(Progress.NONE).close();
    return true;
  }

  private void fetch(List<URI> peers) throws IOException, InterruptedException {
    PeerCredentials credentials = settings.credentials().get();
    var _ =
        settings.role() == Role.RECEIVER
            ? DataSnapshots.fetchDocuments(
                directory.root(), peers, credentials, environment.nanoTime())
            : DataSnapshots.fetch(directory.root(), peers, credentials, environment.nanoTime());
  }

  private static List<URI> peers(IngestLog log, int rounds) {
    LOG.info("data-dir is empty: waiting for heartbeats of other servers");
    List<String> peerAddresses = List.of();
    for (int round = 0; round < rounds && peerAddresses.isEmpty(); round++) {
      peerAddresses = Peers.listen(log);
    }
    return peerAddresses.stream().map(URI::create).toList();
  }

  private void beginWithoutHistory(String reason) {
    if (settings.mustFetch()) {
      throw new ConfigException(
          ("data-dir is empty, %s does not contain the cluster's full history, and %s; "
                  + "start a server that has the data, or check %s. Only if the data is lost, set"
                  + " %s=false to start without it")
              .formatted(
                  settings.kafka(),
                  reason,
                  ConfigKey.OBJECT_STORE_URL.key(),
                  ConfigKey.CLUSTER_FETCH.key()));
    }
    LOG.warn(
        "starting from the earliest offset of the topic: older data on other servers is missing on this one");
  }
}
