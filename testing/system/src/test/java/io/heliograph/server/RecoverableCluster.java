package io.heliograph.server;

import static org.awaitility.Awaitility.await;

import io.heliograph.archive.RestorePoint;
import io.heliograph.archive.layout.ArchiveKeys;
import io.heliograph.archive.layout.Timeline;
import io.heliograph.archive.log.ShippedObjects;
import io.heliograph.base.shard.Shard;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.kafkabrokers.LocalBrokers;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.objectstore.StoredObject;
import io.heliograph.server.archive.ObjectStoreSettings;
import io.heliograph.server.config.Settings;
import io.heliograph.server.storage.Closeables;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Cluster servers in this JVM that share a bucket, and can be destroyed with their topics. Each
 * disaster begins a generation, which has new data directories and ports. Confined to one thread,
 * except that servers may be started concurrently.
 */
final class RecoverableCluster implements AutoCloseable {

  /** The most that a disaster may lose. */
  private static final Duration LOSS_MAX = Duration.ofSeconds(30);

  private final LocalBrokers brokers;
  private final Path directory;
  private final Closeables bucketServer = new Closeables();
  private final Map<String, String> common = new HashMap<>();
  private final Queue<HeliographServer> running = new ConcurrentLinkedQueue<>();
  private ClusterFixture fixture;
  private int generation;

  RecoverableCluster(LocalBrokers brokers, Path directory) throws IOException {
    this.brokers = brokers;
    this.directory = directory;
    this.fixture = new ClusterFixture(brokers, directory);
    common.putAll(Buckets.open(directory, bucketServer));
    common.put("object-store.region", "us-east-1");
    common.put("ingest-log.kafka.replicas", "1");
    common.put("detection.enabled", "false");
    common.put("object-store.take-over", "true");
  }

  /** Each generation is a minute later than the last. */
  InstantSource clock() {
    return InstantSource.offset(InstantSource.system(), Duration.ofMinutes(generation - 3));
  }

  String topic(int shard) {
    return Shard.topicOf(shard, fixture.topic());
  }

  /** The setting of a prefix that has no data. */
  Map<String, String> emptyPrefix() {
    return Map.of("object-store.url", common.get("object-store.url") + "-" + UUID.randomUUID());
  }

  Settings settings(String name, int shard, Map<String, String> others) {
    Map<String, String> settings;
    synchronized (common) {
      settings = fixture.settings(name, shard, common);
    }
    settings.putAll(others);
    return RunningServer.settings(dataDirectory(name), settings);
  }

  Path dataDirectory(String name) {
    return directory.resolve(generation + "-" + name);
  }

  HeliographServer start(String name, int shard) {
    return start(name, shard, Map.of());
  }

  HeliographServer start(String name, int shard, Map<String, String> others) {
    HeliographServer server =
        HeliographServer.start(settings(name, shard, others), UnaryOperator.identity(), clock());
    running.add(server);
    return server;
  }

  private ObjectStore archive(int shard) {
    return ObjectStoreSettings.open(settings("reader", shard, Map.of())).orElseThrow();
  }

  /** Waits until the current timeline of each shard has a snapshot. */
  void awaitSnapshots(int shards) {
    for (int shard = 0; shard < shards; shard++) {
      try (ObjectStore store = archive(shard)) {
        await()
            .atMost(ClusterFixture.TIMEOUT)
            .until(() ->
                RestorePoint.newest(store, Timeline.all(store).getLast()::equals).isPresent());
      }
    }
  }

  /** Returns as soon as the bucket has each shard's log until now, and fails after 30 s. */
  void awaitShipped(int shards) {
    long now = UnixNanos.of(clock().instant());
    await()
        .atMost(LOSS_MAX)
        .until(() -> {
          for (int shard = 0; shard < shards; shard++) {
            try (ObjectStore store = archive(shard)) {
              String log = ArchiveKeys.log(Timeline.all(store).getLast().number());
              if (ShippedObjects.list(store, log).latestUnixNanos().orElse(0) <= now) {
                return false;
              }
            }
          }
          return true;
        });
  }

  /** Ends all servers and deletes their topics. The bucket stays as it was before they stopped. */
  void destroy() throws Exception {
    try (ObjectStore store = archive(0)) {
      Set<String> before =
          store.list("").stream().map(StoredObject::key).collect(Collectors.toSet());
      stopAll();
      deleteObjects(key -> !before.contains(key));
    }
    deleteTopics(name -> name.equals(topic(0)) || name.startsWith(topic(0) + "-"));
    generation++;
  }

  /** Begins the next timeline of a shard, as another cluster would. */
  void takeOverArchive(int shard) throws IOException {
    try (ObjectStore store = archive(shard)) {
      int next = Timeline.all(store).getLast().number() + 1;
      var _ =
          store.create(
              ArchiveKeys.timeline(next),
              new Timeline(next, new UUID(1, 1), new UUID(2, 2), 0).encode());
    }
  }

  void deleteObjects(Predicate<String> keys) throws IOException {
    try (ObjectStore store = archive(0)) {
      for (StoredObject object : store.list("")) {
        if (keys.test(object.key())) {
          store.delete(object.key());
        }
      }
    }
  }

  void deleteTopics(Predicate<String> names) throws Exception {
    fixture.deleteTopics(names);
  }

  /** Servers that start from now on use topics with other names. */
  void renameTopics() {
    fixture = new ClusterFixture(brokers, directory);
  }

  private void stopAll() {
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      running.forEach(server -> threads.execute(server::close));
    }
    running.clear();
  }

  @Override
  public void close() {
    stopAll();
    bucketServer.close();
  }
}
