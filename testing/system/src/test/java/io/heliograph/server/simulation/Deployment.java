package io.heliograph.server.simulation;

import io.heliograph.server.ClusterFixture;
import io.heliograph.server.HeliographServer;
import io.heliograph.server.RunningServer;
import io.heliograph.server.archive.Restoration;
import io.heliograph.server.config.Settings;
import io.heliograph.storage.file.FileLinks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Real servers in this JVM: a single one or, with Kafka, one per shard. Confined to one thread. */
final class Deployment implements AutoCloseable {

  static final String ADMIN_TOKEN = "a".repeat(64);

  private final Path directory;
  private final SimulatedClock clock;
  private final Bucket bucket;
  private final Optional<Kafka> kafka;
  private final boolean isProduction;
  private final Map<String, String> settings = new HashMap<>();
  private final NavigableMap<Integer, HeliographServer> servers = new TreeMap<>();
  private Optional<ClusterFixture> topics;
  private @Nullable Client administrator;
  private int shardCount = 1;
  private volatile boolean isKilled;

  private Deployment(
      Path directory,
      SimulatedClock clock,
      Bucket bucket,
      Optional<Kafka> kafka,
      boolean isProduction) {
    this.directory = directory;
    this.clock = clock;
    this.bucket = bucket;
    this.kafka = kafka;
    this.isProduction = isProduction;
    this.topics = newTopics();
  }

  /** The owner of the bucket, not yet started. */
  static Deployment production(
      Path directory, SimulatedClock clock, Bucket bucket, Optional<Kafka> kafka)
      throws IOException {
    Deployment production = new Deployment(directory, clock, bucket, kafka, true);
    production.set("object-store.url", bucket.url());
    production.set("auth.enabled", "true");
    production.set(
        "auth.admin-token-file",
        Files.writeString(directory.resolve("admin.token"), ADMIN_TOKEN).toString());
    // These only make a run cheaper.
    production.set("auth.audit", "false");
    production.set("drain-timeout", "10ms");
    production.set("detection.enabled", "false");
    production.set("ingest-log.segment-size", "1MiB");
    production.set("ingest-log.min-free-space", "1MiB");
    production.set("ingest-log.kafka.replicas", "1");
    return production;
  }

  /** A second deployment with the same settings and keys, but its own disk and topic. */
  Deployment copy() {
    Deployment copy = new Deployment(directory, clock, bucket, kafka, false);
    copy.settings.putAll(settings);
    return copy;
  }

  /** Changes a setting for the next start. */
  void set(String key, String value) {
    settings.put(key, value);
  }

  boolean isCluster() {
    return kafka.isPresent();
  }

  int shardCount() {
    return shardCount;
  }

  Client client() {
    if (administrator == null) {
      administrator = Client.ofAdministrator(servers.firstEntry().getValue().queryPort());
    }
    return administrator;
  }

  /** Starts the servers that are not running, the front server last. */
  void start() {
    for (int shard = shardCount - 1; shard >= 0; shard--) {
      servers.computeIfAbsent(shard, this::startServer);
    }
    if (isProduction) {
      clock.awaitTasks("log-shipper", shardCount);
      clock.awaitTasks("archive", shardCount);
    }
  }

  private HeliographServer startServer(int shard) {
    return HeliographServer.start(
        settingsOf(shard),
        UnaryOperator.identity(),
        clock,
        store -> bucket.connect(store, isProduction, () -> isKilled));
  }

  /** Adds a server for the next start, and returns the number of its shard. */
  int addShard() {
    return shardCount++;
  }

  void stop() {
    // A server would wait for open connections to drain.
    Optional.ofNullable(administrator).ifPresent(Client::close);
    administrator = null;
    servers.values().forEach(HeliographServer::close);
    servers.clear();
  }

  /** Ends the servers so that their shutdown reaches neither their disks nor the bucket. */
  void kill() throws IOException {
    Path image = directory.resolve("image");
    isKilled = true;
    Disks.copyAtomically(disks(), image);
    loseDisks();
    Files.move(image, disks());
  }

  /** Kills the servers, and deletes their disks and topics. */
  void destroy() throws IOException {
    loseDisks();
    topics.ifPresent(Deployment::deleteTopics);
    topics = newTopics();
  }

  /** Runs {@code heliograph restore} for each shard. */
  void restore(Optional<Instant> until) throws InterruptedException {
    for (int shard = 0; shard < shardCount; shard++) {
      var _ = Restoration.run(settingsOf(shard), until, clock);
    }
  }

  private void loseDisks() throws IOException {
    isKilled = true;
    stop();
    isKilled = false;
    FileLinks.deleteTree(disks());
  }

  private Path disks() {
    return directory.resolve(isProduction ? "production" : "copy");
  }

  private Settings settingsOf(int shard) {
    String name = "shard-" + shard;
    Map<String, String> all = new HashMap<>(settings);
    topics.ifPresent(cluster -> all.putAll(cluster.settings(name, shard, Map.of())));
    if (isProduction && kafka.isPresent()) {
      all.put("query-address", "127.0.0.1:" + kafka.get().queryPorts().get(shard));
    }
    return RunningServer.settings(disks().resolve(name), all);
  }

  private Optional<ClusterFixture> newTopics() {
    return kafka.map(shared -> new ClusterFixture(shared.brokers(), directory));
  }

  private static void deleteTopics(ClusterFixture cluster) {
    try {
      cluster.deleteTopics(name -> (name + "-").startsWith(cluster.topic() + "-"));
    } catch (ExecutionException | InterruptedException e) {
      throw new IllegalStateException("cannot delete the topics of " + cluster.topic(), e);
    }
  }

  @Override
  public void close() throws IOException {
    destroy();
  }
}
