package io.heliograph.server;

import static io.heliograph.server.ClusterFixture.TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.Iterables;
import com.sun.net.httpserver.HttpServer;
import io.heliograph.api.v1.ChangeShardsRequest;
import io.heliograph.api.v1.ClusterStatus;
import io.heliograph.api.v1.ShardSpec;
import io.heliograph.base.upgrade.ClusterVersion;
import io.heliograph.kafkabrokers.LocalBrokers;
import io.heliograph.objectstore.s3.LocalS3;
import io.heliograph.server.differential.Comparison;
import io.heliograph.server.differential.Endpoint;
import io.heliograph.server.differential.RecordedResponses;
import io.heliograph.server.differential.Shop;
import io.heliograph.server.storage.Closeables;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.VirtualClock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.assertj.core.api.junit.jupiter.InjectSoftAssertions;
import org.assertj.core.api.junit.jupiter.SoftAssertionsExtension;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades a cluster of the previous release under load, one server at a time, in the order of
 * {@code docs/cluster.md}. It has two shards with two replicas each, and a receiver. These are
 * processes that share a broker and a bucket. {@code ./heliograph soak} builds the release and runs
 * this test.
 */
@EnabledIfSystemProperty(named = RollingUpgradeIT.RELEASE, matches = ".+")
@ExtendWith(SoftAssertionsExtension.class)
@Timeout(3_600)
class RollingUpgradeIT {

  /** The system property that names the built sources of the previous release. */
  static final String RELEASE = "heliograph.test.upgradeFrom";

  /**
   * RPCs whose results were corrected after that release. They must still be complete. Explain now
   * counts the spans of a trace as one observation, a latency SLO is exact at any threshold, and
   * the others use sampling weights.
   */
  private static final Set<String> CORRECTED =
      Set.of(
          "CorrelationService/Explain",
          "CorrelationService/FindRootCause",
          "LatencyService/GetTimeBreakdown",
          "SloService/PreviewSlo",
          "TraceService/QueryTraceMetrics");

  private static final String RULES =
      """
      groups:
      - name: load
        interval: 2s
        rules:
        - {alert: Queued, expr: 'count(last_over_time(queue_depth[1h])) > 0'}
      """;

  private static final String NEWER = "written by a newer Heliograph version";

  private static final String NO_METADATA = "-D" + LocalS3.NO_METADATA_PROPERTY + "=true";

  /** The export requests, and the queries, that each front server gets after each restart. */
  private static final int REQUESTS = 30;

  /** A call waits up to 20 s for its counterpart, and a step then stays open for up to 20 s. */
  private static final Duration SPAN_METRICS_DELAY = Duration.ofSeconds(40);

  private interface Step {
    void run() throws IOException;
  }

  /** A failure keeps the servers' logs. */
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  /** A run takes minutes, so it reports all its failures. */
  @InjectSoftAssertions SoftAssertions softly = new SoftAssertions();

  private final Closeables open = new Closeables();
  private final ServedItems items = new ServedItems();
  private final List<ServerProcess> fronts = new ArrayList<>();
  private final List<ServerProcess> shardServers = new ArrayList<>();
  private final List<String> notifications = new CopyOnWriteArrayList<>();
  private ServerProcess receiver;
  private QuickJava released;
  private QuickJava present;

  @BeforeEach
  @Timeout(1_200)
  void startClusterOfTheRelease() throws IOException {
    present = QuickJava.open(directory.resolve("present"));
    released =
        QuickJava.ofBuild(Path.of(System.getProperty(RELEASE)), directory.resolve("released"));
    ClusterFixture cluster =
        new ClusterFixture(open.add(LocalBrokers.start(directory.resolve("kafka"), 1)), directory);
    Map<String, String> settings = new HashMap<>(Buckets.open(directory, open));
    settings.put("ingest-log.kafka.replicas", "1");
    settings.put("object-store.snapshot-interval", "20s");
    // With the default, a root cause that takes 4 s reduces its sample, and adds a warning.
    settings.put("query.timeout", "10m");
    settings.put(
        "rules.tenant-files", "load=" + Files.writeString(directory.resolve("r.yml"), RULES));
    settings.put("alerts.webhooks", startWebhook());
    for (String replica : List.of("a", "b")) {
      fronts.add(startReleased(cluster.settings("0-" + replica, 0, settings)));
      shardServers.add(startReleased(cluster.settings("1-" + replica, 1, settings)));
    }
    settings.put("cluster.role", "receiver");
    receiver = startReleased(cluster.settings("receiver", 0, settings));
    try (ServerClient client = fronts.getFirst().client()) {
      ShardSpec shard = ShardSpec.newBuilder().setNumber(1).build();
      ClusterFixture.changeShards(
          client, ChangeShardsRequest.newBuilder().addAdd(shard).setNow(true).build());
    }
  }

  private ServerProcess startReleased(Map<String, String> settings) throws IOException {
    Path home = Files.createDirectory(directory.resolve(settings.get("cluster.server-name")));
    ServerProcess server =
        open.add(new ServerProcess(released, home.resolve("data"), home, settings));
    server.start(NO_METADATA);
    server.awaitReady();
    return server;
  }

  private String startWebhook() throws IOException {
    HttpServer webhook =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    webhook.createContext(
        "/",
        exchange -> {
          notifications.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    webhook.start();
    open.<AutoCloseable>add(() -> webhook.stop(0));
    return "http://127.0.0.1:" + webhook.getAddress().getPort();
  }

  @AfterEach
  void stopCluster() {
    open.close();
  }

  @Test
  void responses_stay_complete_and_nothing_is_lost_or_repeated() throws Exception {
    ServerProcess front = fronts.getFirst();
    Shop shop = sendHistory(front);
    closeSpanMetrics(shop, front);
    RecordedResponses recorded;
    try (Endpoint endpoint = endpoint(front)) {
      recorded = new RecordedResponses(shop, endpoint, Seeds.random("upgrade requests"));
    }
    softly.assertThat(recorded.size()).isGreaterThan(200);

    await().atMost(TIMEOUT).until(() -> !notificationsOfTheRule().isEmpty());

    upgradeUnderLoad(shardServers.getFirst(), front);
    ServerProcess rolledBack = shardServers.getLast();
    upgradeUnderLoad(rolledBack, front);
    // No replica of the release is left, so it starts from a snapshot in the bucket.
    restartUnderLoad(rolledBack, front, released, () -> moveAway(rolledBack, "converted"));
    softly.assertThat(rolledBack.output()).contains("downloading a snapshot");
    Path oldData = directory.resolve("old-data");
    restartUnderLoad(rolledBack, front, present, () -> copy(rolledBack.dataDirectory(), oldData));
    checkResponses(recorded, front, "an old front server with new shard servers");
    upgradeUnderLoad(front, fronts.getLast());
    checkResponses(recorded, front, "a new front server");
    // The old replica has applied the records that the new server wrote.
    checkItems(fronts.getLast());
    upgradeUnderLoad(fronts.getLast(), front);
    ClusterStatus unfinished = status(front, status -> status.getOlderServersCount() == 1);
    softly.assertThat(unfinished.getVersion()).isEqualTo(ClusterVersion.PREVIOUS);
    softly.assertThat(unfinished.getOlderServersList()).containsExactly("receiver");
    upgradeUnderLoad(receiver, front);
    awaitNewVersion();
    runLoadOnAllFronts();
    for (ServerProcess server : Iterables.concat(fronts, shardServers, List.of(receiver))) {
      checkLog(server);
    }
    softly.assertThat(notificationsOfTheRule()).hasSize(1);

    checkReleaseIsLockedOut(rolledBack, oldData);

    // Each front server reads its own replica of shard 0, and the only one left of shard 1.
    shardServers.getFirst().signal("STOP");
    checkItems(fronts.getFirst());
    shardServers.getFirst().signal("CONT");
    shardServers.getLast().kill();
    checkItems(fronts.getLast());
  }

  private List<String> notificationsOfTheRule() {
    return notifications.stream().filter(message -> message.contains("Queued")).toList();
  }

  /** The shard servers get the version last, and then resume their snapshots. */
  private void awaitNewVersion() {
    for (ServerProcess front : fronts) {
      var _ = status(front, status -> status.getVersion() == ClusterVersion.CURRENT);
    }
    await()
        .atMost(TIMEOUT.multipliedBy(2))
        .until(() ->
            (shardServers.getFirst().output() + shardServers.getLast().output())
                .contains("snapshot uploaded"));
  }

  private static ClusterStatus status(ServerProcess front, Predicate<ClusterStatus> wanted) {
    try (ServerClient client = front.client()) {
      return ClusterFixture.awaitStatus(client, wanted);
    }
  }

  /**
   * Starts the release again: first with the converted data, and then with its own from before the
   * version rose. The server ends up upgraded, with the latter.
   */
  private void checkReleaseIsLockedOut(ServerProcess server, Path oldData) throws Exception {
    server.stopAndKillWithin(TIMEOUT);
    server.install(released);
    server.start(NO_METADATA);
    softly.assertThat(server.awaitExit()).isEqualTo(1);
    softly.assertThat(server.output()).contains("unsupported format version");

    moveAway(server, "upgraded");
    Files.move(oldData, server.dataDirectory());
    server.start(NO_METADATA);
    await()
        .atMost(TIMEOUT)
        .until(server::output, log -> log.contains(NEWER) && log.contains(" ready "));
    try (ServerClient client = server.client()) {
      softly.assertThat(client.get("/readyz").statusCode()).isEqualTo(503);
      softly.assertThat(client.get("/readyz/queries").statusCode()).isEqualTo(503);
    }
    server.stopAndKillWithin(TIMEOUT);
    server.install(present);
    server.start(NO_METADATA);
    server.awaitReady();
  }

  private static void moveAway(ServerProcess server, String name) throws IOException {
    Files.move(server.dataDirectory(), server.dataDirectory().resolveSibling(name));
  }

  private static void copy(Path source, Path target) throws IOException {
    try (Stream<Path> paths = Files.walk(source)) {
      for (Path path : paths.toList()) {
        Files.copy(path, target.resolve(source.relativize(path)));
      }
    }
  }

  /** The history ended hours ago, so that responses do not change as time passes. */
  private static Shop sendHistory(ServerProcess front) {
    Instant start = Instant.now().truncatedTo(ChronoUnit.HOURS).minus(Duration.ofHours(6));
    Shop shop = new Shop(Seeds.random("upgrade history"), new VirtualClock(start));
    try (Endpoint endpoint = endpoint(front)) {
      Comparison sender = new Comparison(shop, endpoint, List.of());
      for (int tick = 0; tick < Shop.TICKS; tick++) {
        sender.export(shop.tick(false));
        sender.export(shop.lateSpans());
        if (tick == Shop.TICKS / 2) {
          sender.flush();
        }
      }
      sender.awaitStores();
    }
    return shop;
  }

  /**
   * The newest spans count in span metrics only once the log's time has advanced. An SLO that was
   * recorded before that would have more requests later, also without an upgrade.
   */
  private void closeSpanMetrics(Shop shop, ServerProcess front) {
    Instant closed = Instant.now().plus(SPAN_METRICS_DELAY);
    while (Instant.now().isBefore(closed)) {
      runLoadOnAllFronts();
    }
    // These requests bring that time to the logs of both shards.
    runLoadOnAllFronts();
    try (Endpoint endpoint = endpoint(front)) {
      new Comparison(shop, endpoint, List.of()).awaitStores();
    }
  }

  private void upgradeUnderLoad(ServerProcess server, ServerProcess serving) throws Exception {
    restartUnderLoad(server, serving, present, () -> {});
  }

  /**
   * @param serving the front server that gets the load meanwhile
   */
  private void restartUnderLoad(
      ServerProcess server, ServerProcess serving, QuickJava version, Step whileStopped)
      throws Exception {
    try (SteadyTraffic traffic = SteadyTraffic.start(loadClient(serving), items)) {
      traffic.awaitMore(NumberedRequests.ROUND);
      server.stopAndKillWithin(TIMEOUT);
      checkLog(server);
      whileStopped.run();
      server.install(version);
      server.start(NO_METADATA);
      server.awaitReady();
      awaitCurrent(server);
      checkResults(traffic);
    }
    runLoadOnAllFronts();
  }

  private static void awaitCurrent(ServerProcess server) {
    try (ServerClient client = server.client()) {
      await().atMost(TIMEOUT).until(() -> client.get("/readyz/current").statusCode() == 200);
    }
  }

  private void runLoadOnAllFronts() {
    ServerClient viaReceiver = loadClient(receiver);
    for (int i = 0; i < NumberedRequests.ROUND; i++) {
      softly.assertThat(items.sendNext(viaReceiver)).as("acknowledged by the receiver").isTrue();
    }
    for (ServerProcess front : fronts) {
      try (SteadyTraffic traffic = SteadyTraffic.start(loadClient(front), items)) {
        traffic.awaitMore(REQUESTS);
        checkResults(traffic);
      }
    }
  }

  private void checkLog(ServerProcess server) throws IOException {
    softly.assertThat(server.output()).doesNotContain(" ERROR ");
  }

  private void checkResults(SteadyTraffic traffic) {
    softly.check(
        () -> assertThat(traffic.finish()).filteredOn(result -> !result.isComplete()).isEmpty());
  }

  private void checkResponses(RecordedResponses recorded, ServerProcess front, String state) {
    try (Endpoint endpoint = endpoint(front)) {
      softly.assertThat(recorded.differences(endpoint, CORRECTED)).as(state).isEmpty();
    }
  }

  private void checkItems(ServerProcess front) {
    ServerClient client = loadClient(front);
    ClusterFixture.awaitAllShards(client);
    softly.check(() -> items.check(client));
  }

  /** The load has its own tenant, so that it changes no response about the history. */
  private ServerClient loadClient(ServerProcess front) {
    return open.add(front.client("load"));
  }

  private static Endpoint endpoint(ServerProcess front) {
    return new Endpoint("front server", front.grpcPort(), front.queryPort());
  }
}
