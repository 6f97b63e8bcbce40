package io.heliograph.server.archive;

import io.heliograph.archive.RestorePoint;
import io.heliograph.archive.Timelines;
import io.heliograph.archive.layout.ArchiveKeys;
import io.heliograph.archive.layout.Timeline;
import io.heliograph.archive.log.ShippedObjects;
import io.heliograph.cluster.snapshot.Staging;
import io.heliograph.kafkalog.TopicProbe;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.storage.Storage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores an empty cluster server whose archive was written on an earlier topic. Replicas may do
 * so at the same time: they read the same objects, so they reach the same data. Confined to the
 * starting thread.
 */
final class DisasterRecovery {

  private static final Logger LOG = LoggerFactory.getLogger(DisasterRecovery.class);

  /** A running cluster ships its log more often than this, even while its leader changes. */
  private static final Duration SILENCE_MIN = Duration.ofSeconds(20);

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(4);

  private final ArchiveSource source;
  private final ObjectStore store;
  private final TopicProbe topic;
  private final Storage.Config config;
  private final Storage.Environment environment;

  DisasterRecovery(
      ArchiveSource source,
      TopicProbe topic,
      Storage.Config config,
      Storage.Environment environment) {
    this.source = source;
    this.store = source.store();
    this.topic = topic;
    this.config = config;
    this.environment = environment;
  }

  /**
   * Restores the directory, unless its data must come from the topic, a snapshot on that topic or a
   * peer. Writes nothing to the topic.
   *
   * @throws IOException if the server would have to start without the archive's data
   */
  void restoreIfNeeded(Path root) throws IOException, InterruptedException {
    // A server enters a timeline before it initializes the topic, so read them in reverse order.
    boolean isInitialized = topic.isInitialized();
    List<Timeline> all = Timeline.all(store);
    if (all.isEmpty()) {
      return;
    }
    Timeline newest = all.getLast();
    if (newest.incarnation().equals(topic.id())) {
      joinRecovery(root, all);
    } else if (!isInitialized) {
      requireRestorable(all);
      if (!source.isReadOnly()) {
        requireTopicGone(newest);
        if (!source.mayTakeOver()) {
          requireSilent(newest);
        }
      }
      restore(root, all);
    } else if (!source.isReadOnly()) {
      throw new IOException(
          ("%s holds the data of another topic, and topic %s was initialized without that data; set"
                  + " %s to the topic of the running servers or, if they are lost, to a new name")
              .formatted(store.url(), topic.name(), ConfigKey.KAFKA_TOPIC.key()));
    }
  }

  /** Until the topic's timeline has a snapshot, repeats the restore that began it. */
  private void joinRecovery(Path root, List<Timeline> all)
      throws IOException, InterruptedException {
    List<Timeline> earlier = all.subList(0, all.size() - 1);
    if (RestorePoint.newest(store, all.getLast()::equals).isPresent()) {
      if (!topic.isInitialized()) {
        throw new IOException(
            ("all records of topic %s have expired; start a server that still has its data-dir or,"
                    + " to restore from %s, delete the empty topic")
                .formatted(topic.name(), store.url()));
      }
    } else if (RestorePoint.newest(store, earlier::contains)
        .filter(Restoration::isOfCluster)
        .isPresent()) {
      restore(root, earlier);
    } else if (!earlier.isEmpty()) {
      awaitFirstServer();
    }
  }

  private void requireRestorable(List<Timeline> all) throws IOException, InterruptedException {
    Optional<RestorePoint> point = RestorePoint.newest(store, all::contains);
    if (point.isEmpty()) {
      throw noSnapshot();
    }
    if (!Restoration.isOfCluster(point.get())) {
      throw new IOException(
          ("%s holds a single server's data; start that server on the topic first or, if it is"
                  + " lost, run heliograph restore")
              .formatted(store.url()));
    }
  }

  private IOException noSnapshot() {
    return new IOException(
        ("%s was used with another topic, but has no valid snapshot to restore; start a server that"
                + " still has its data-dir. Only if none is left, start empty with another prefix")
            .formatted(store.url()));
  }

  /** A mistyped topic name must not take the archive from its cluster. */
  private void requireTopicGone(Timeline newest) throws IOException, InterruptedException {
    Optional<String> name = topic.nameOf(newest.incarnation());
    if (name.isPresent()) {
      throw new IOException(
          ("%s belongs to topic %s, which still exists, but this server uses topic %s; correct %s."
                  + " Only if that topic is unusable, stop its servers and run heliograph restore")
              .formatted(store.url(), name.get(), topic.name(), ConfigKey.KAFKA_TOPIC.key()));
    }
  }

  /**
   * Nor must a server on other brokers, such as a test of the recovery. The times of the frames
   * prove nothing, because a running cluster may be uploading a backlog.
   */
  private void requireSilent(Timeline newest) throws IOException, InterruptedException {
    String prefix = ArchiveKeys.log(newest.number());
    ShippedObjects before = ShippedObjects.list(store, prefix);
    LOG.info(
        "checking for {} s that no other cluster writes to {}",
        SILENCE_MIN.toSeconds(),
        store.url());
    for (Duration silence = Duration.ZERO;
        silence.compareTo(SILENCE_MIN) < 0;
        silence = silence.plus(POLL_INTERVAL)) {
      Thread.sleep(POLL_INTERVAL);
      if (ShippedObjects.listFrom(store, prefix, before.endOffset()).endOffset()
          > before.endOffset()) {
        throw new IOException(
            ("a running cluster on another topic is writing to %s; correct %s and %s, or set"
                    + " %s=true to run a copy beside it")
                .formatted(
                    store.url(),
                    ConfigKey.KAFKA_BROKERS.key(),
                    ConfigKey.OBJECT_STORE_URL.key(),
                    ConfigKey.OBJECT_STORE_READ_ONLY.key()));
      }
    }
  }

  private void restore(Path root, List<Timeline> from) throws IOException, InterruptedException {
    LOG.atInfo()
        .addKeyValue("url", store.url())
        .log("the topic is new: restoring from the object store");
    try {
      new Restoration(config, source, environment, from, Long.MAX_VALUE)
          .into(new Staging(root), restored -> source.admitOnce(restored, topic, true, true))
          .orElseThrow(this::noSnapshot)
          .lines()
          .forEach(LOG::info);
    } catch (Timelines.OtherOriginException e) {
      LOG.info("another server was first on the topic, with different data; copying its data");
      awaitFirstServer();
    }
  }

  private void awaitFirstServer() throws InterruptedException {
    topic.awaitInitialized(
        "waiting for the server that brings the data to this topic; if it is lost, set a new topic");
  }
}
