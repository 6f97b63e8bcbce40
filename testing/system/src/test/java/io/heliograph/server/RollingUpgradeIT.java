package io.heliograph.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import io.heliograph.api.v1.ChangeShardsRequest;
import io.heliograph.api.v1.ShardSpec;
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
import org.assertj.core.api.SoftAssertions;
import org.assertj.core.api.junit.jupiter.InjectSoftAssertions;
import org.assertj.core.api.junit.jupiter.SoftAssertionsExtension;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades a cluster of a release under load, one server at a time, in the order of {@code
 * docs/upgrade.md}. Each of two shards has two replicas, in processes of their own that share a
 * broker and a bucket. {@code ./heliograph soak} builds the release and runs this test.
 */
@EnabledIfSystemProperty(named = RollingUpgradeIT.RELEASE, matches = ".+")
@ExtendWith(SoftAssertionsExtension.class)
@Timeout(1_800)
class RollingUpgradeIT {

  /** The system property that names the built sources of a release. */
  static final String RELEASE = "heliograph.test.upgradeFrom";

  /** RPCs whose results were corrected after a release. They must still be complete. */
  private static final Set<String> CORRECTED =
      Set.of(
          "LogService/GetLogPatterns",
          "CorrelationService/FindRootCause",
          "LatencyService/AnalyzeLatency");

  private static final String NO_METADATA = "-D" + LocalS3.NO_METADATA_PROPERTY + "=true";

  /** The export requests, and the queries, that each front server gets after each restart. */
  private static final int REQUESTS = 30;

  /** A call waits up to 20 s for its counterpart, and a step then stays open for up to 20 s. */
  private static final Duration SPAN_METRICS_DELAY = Duration.ofSeconds(40);

  @TempDir Path directory;

  /** A run takes minutes, so it reports all its failures. */
  @InjectSoftAssertions SoftAssertions softly = new SoftAssertions();

  private final Closeables open = new Closeables();
  private final ServedItems items = new ServedItems();
  private final List<ServerProcess> fronts = new ArrayList<>();
  private final List<ServerProcess> shardServers = new ArrayList<>();
  private QuickJava present;

  @BeforeEach
  @Timeout(1_200)
  void startClusterOfTheRelease() throws IOException {
    present = QuickJava.open(directory.resolve("present"));
    QuickJava released =
        QuickJava.ofBuild(Path.of(System.getProperty(RELEASE)), directory.resolve("released"));
    ClusterFixture cluster =
        new ClusterFixture(open.add(LocalBrokers.start(directory.resolve("kafka"), 1)), directory);
    Map<String, String> settings = new HashMap<>(Buckets.open(directory, open));
    settings.put("ingest-log.kafka.replicas", "1");
    settings.put("object-store.snapshot-interval", "20s");
    // With the default, a root cause that takes 4 s reduces its sample, and adds a warning.
    settings.put("query.timeout", "10m");
    for (String name : List.of("0-a", "1-a", "0-b", "1-b")) {
      int shard = name.startsWith("0") ? 0 : 1;
      Path home = Files.createDirectory(directory.resolve(name));
      ServerProcess server =
          open.add(
              new ServerProcess(
                  released, home.resolve("data"), home, cluster.settings(name, shard, settings)));
      (shard == 0 ? fronts : shardServers).add(server);
      server.start(NO_METADATA);
      server.awaitReady();
    }
    try (ServerClient client = fronts.getFirst().client()) {
      ShardSpec shard = ShardSpec.newBuilder().setNumber(1).build();
      ClusterFixture.changeShards(
          client, ChangeShardsRequest.newBuilder().addAdd(shard).setNow(true).build());
    }
  }

  @AfterEach
  void stopCluster() {
    open.close();
  }

  @Test
  void responses_stay_complete_and_every_item_is_stored_once() throws Exception {
    ServerProcess front = fronts.getFirst();
    Shop shop = sendHistory(front);
    closeSpanMetrics(shop, front);
    RecordedResponses recorded;
    try (Endpoint endpoint = endpoint(front)) {
      recorded = new RecordedResponses(shop, endpoint, Seeds.random("upgrade requests"));
    }
    softly.assertThat(recorded.size()).isGreaterThan(200);

    for (ServerProcess server : shardServers) {
      upgradeUnderLoad(server, front);
    }
    checkResponses(recorded, front, "an old front server with new shard servers");
    upgradeUnderLoad(front, fronts.getLast());
    checkResponses(recorded, front, "a new front server");
    // The old replica has applied the records that the new server wrote.
    checkItems(fronts.getLast());
    upgradeUnderLoad(fronts.getLast(), front);
    for (ServerProcess server : Iterables.concat(fronts, shardServers)) {
      checkLog(server);
    }

    // Each front server reads its own replica of shard 0, and the only one left of shard 1.
    shardServers.getFirst().signal("STOP");
    checkItems(fronts.getFirst());
    shardServers.getFirst().signal("CONT");
    shardServers.getLast().kill();
    checkItems(fronts.getLast());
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

  /**
   * @param serving the front server that gets the load meanwhile
   */
  private void upgradeUnderLoad(ServerProcess server, ServerProcess serving) throws Exception {
    try (SteadyTraffic traffic = SteadyTraffic.start(loadClient(serving), items)) {
      traffic.awaitMore(NumberedRequests.ROUND);
      server.stopAndKillWithin(ClusterFixture.TIMEOUT);
      checkLog(server);
      server.install(present);
      server.start(NO_METADATA);
      server.awaitReady();
      checkResults(traffic);
    }
    runLoadOnAllFronts();
  }

  private void runLoadOnAllFronts() {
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
