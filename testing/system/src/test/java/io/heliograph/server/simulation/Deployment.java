package io.heliograph.server.simulation;

import static java.util.Objects.requireNonNull;

import io.heliograph.base.file.FileLinks;
import io.heliograph.ingestlog.Signal;
import io.heliograph.server.ClusterFixture;
import io.heliograph.server.HeliographServer;
import io.heliograph.server.LaggingStores;
import io.heliograph.server.RunningServer;
import io.heliograph.server.archive.Restoration;
import io.heliograph.server.config.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;

/**
 * Real servers in this JVM: a single one or, with Kafka, one per shard and up to two front servers.
 * Confined to one thread.
 */
final class Deployment implements AutoCloseable {

  static final String ADMIN_TOKEN = "a".repeat(64);

  /** A server has the number of its shard, except for this second front server. */
  private static final int REPLICA = Kafka.SHARDS_MAX;

  /** A server that is down for longer than the restore window must be replaced. */
  private static final Duration DOWNTIME_MAX = Duration.ofHours(20);

  private final Path directory;
  private final SimulatedClock clock;
  private final Bucket bucket;
  private final Optional<Kafka> kafka;
  private final boolean isProduction;
  private final Map<String, String> settings = new HashMap<>();
  private final NavigableMap<Integer, HeliographServer> servers = new TreeMap<>();
  private final Map<Integer, LaggingStores> stores = new HashMap<>();
  private final Map<Integer, Client> clients = new HashMap<>();

  /** The front servers that should run, in the order of their starts. */
  private final SequencedSet<Integer> fronts = new LinkedHashSet<>(List.of(0));

  private Optional<ClusterFixture> topics;
  private Instant frontStopped = Instant.MIN;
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
    production.set(
        "secrets.key-file",
        Files.writeString(directory.resolve("secrets.key"), "5".repeat(64)).toString());
    // Each page gets a sample, and a request that allows an estimate reads it.
    production.set("storage.sample-rows", "1");
    production.set("query.estimate-after", "0s");
    // These only make a run cheaper.
    production.set("auth.audit-queries", "false");
    production.set("drain-timeout", "10ms");
    production.set("alerts.root-cause-timeout", "1ms");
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

  /** Changes the number of lanes for the next start, and returns whether it differs. */
  boolean setLanes(int count) {
    String text = Integer.toString(count);
    return !text.equals(settings.put("ingest-log.lanes", text));
  }

  /** Stops a signal's store on all servers, until {@link #release}. */
  void hold(Signal signal) {
    servers.keySet().forEach(server -> requireNonNull(stores.get(server)).hold(signal));
  }

  void release() {
    stores.values().forEach(LaggingStores::close);
  }

  boolean isCluster() {
    return kafka.isPresent();
  }

  int shardCount() {
    return shardCount;
  }

  Client client() {
    return clients().getFirst();
  }

  /** A client of each front server. */
  List<Client> clients() {
    return fronts.stream()
        .map(front ->
            clients.computeIfAbsent(
                front, _ -> Client.ofAdministrator(requireNonNull(servers.get(front)))))
        .toList();
  }

  /** Starts the servers that are not running, the front servers last. */
  void start() {
    for (int shard = shardCount - 1; shard > 0; shard--) {
      servers.computeIfAbsent(shard, this::startServer);
    }
    fronts.forEach(front -> servers.computeIfAbsent(front, this::startServer));
    if (isProduction) {
      clock.awaitTasks("log-shipper", servers.size());
      clock.awaitTasks("archive", servers.size());
      clock.awaitTasks("file-watch", servers.size());
    }
  }

  boolean hasReplica() {
    return fronts.size() > 1;
  }

  /** Adds the other front server for the next start. */
  void addReplica() throws IOException {
    int other = fronts.contains(0) ? REPLICA : 0;
    if (frontStopped.plus(DOWNTIME_MAX).isBefore(clock.instant())) {
      FileLinks.deleteTree(diskOf(other));
    }
    fronts.add(other);
  }

  /** Stops the front server that has run longer. */
  void removeReplica() {
    frontStopped = clock.instant();
    stop(fronts.removeFirst());
  }

  private HeliographServer startServer(int server) {
    return HeliographServer.start(
        settingsOf(server),
        stores.computeIfAbsent(server, _ -> new LaggingStores()),
        clock,
        store -> bucket.connect(store, isProduction, () -> isKilled));
  }

  /** Adds a server for the next start, and returns the number of its shard. */
  int addShard() {
    return shardCount++;
  }

  void stop() {
    fronts.forEach(this::stop);
    List.copyOf(servers.keySet()).forEach(this::stop);
  }

  private void stop(int server) {
    // A server would wait for its stores, and for open connections to drain.
    Optional.ofNullable(stores.remove(server)).ifPresent(LaggingStores::close);
    Optional.ofNullable(clients.remove(server)).ifPresent(Client::close);
    Optional.ofNullable(servers.remove(server)).ifPresent(HeliographServer::close);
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
    fronts.clear();
    fronts.add(0);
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

  /** The directories of the running servers. */
  List<Path> runningDisks() {
    return servers.keySet().stream().map(this::diskOf).toList();
  }

  /** The directory of the front server that started last. */
  Path diskOfFront() {
    return diskOf(fronts.getLast());
  }

  private Path disks() {
    return directory.resolve(isProduction ? "production" : "copy");
  }

  private Path diskOf(int server) {
    return disks().resolve("server-" + server);
  }

  private Settings settingsOf(int server) {
    int shard = server == REPLICA ? 0 : server;
    Map<String, String> all = new HashMap<>(settings);
    topics.ifPresent(cluster -> all.putAll(cluster.settings("server-" + server, shard, Map.of())));
    if (isProduction && kafka.isPresent()) {
      all.put("query-address", "127.0.0.1:" + kafka.get().queryPorts().get(server));
    }
    return RunningServer.settings(diskOf(server), all);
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
