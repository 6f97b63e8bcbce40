package io.heliograph.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicContainer.dynamicContainer;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.TimeFrames;
import io.heliograph.kafkabrokers.LocalBrokers;
import io.heliograph.server.differential.CaseFile;
import io.heliograph.server.differential.Comparison;
import io.heliograph.server.differential.Endpoint;
import io.heliograph.server.differential.Shop;
import io.heliograph.server.storage.Closeables;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.VirtualClock;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * One server and clusters of two and five shards get the same bytes, and must give the same answer
 * to every RPC. All are whole servers in this JVM; the clusters use a real broker.
 */
class SameAnswersIT {

  /** Selects cases by file and RPC, for example {@code ^logs} or {@code SearchTraces}. */
  private static final Predicate<String> CASES =
      Pattern.compile(System.getProperty("heliograph.test.cases", "")).asPredicate();

  /** Selects the clusters by their number of shards. */
  private static final Predicate<String> SHARDS =
      Pattern.compile(System.getProperty("heliograph.test.shards", "")).asPredicate();

  /**
   * The shards that receive data, by the tick at which the map changes. Points follow a change 15
   * ticks later. One cluster grows from a single shard, and both remove a shard that has data.
   */
  private static final Map<Integer, Map<Integer, List<Integer>>> MAPS =
      Map.of(
          2, Map.of(6, List.of(0, 1), 15, List.of(1)),
          5, Map.of(0, List.of(0, 1, 2), 6, List.of(0, 1, 2, 3, 4), 15, List.of(0, 1, 3, 4)));

  private static final List<Integer> MAP_TICKS =
      MAPS.values().stream().flatMap(maps -> maps.keySet().stream()).toList();

  private static final int FLUSH_TICK = 25;

  /** With the default timeout, a root cause that takes 4 s reads fewer log records. */
  private static final String TIMEOUT = "10m";

  private static final Map<String, String> SETTINGS =
      Map.of("ingest-log.kafka.replicas", "1", "query.timeout", TIMEOUT);

  private static LocalBrokers brokers;

  @BeforeAll
  static void startBroker(@TempDir Path data) {
    brokers = LocalBrokers.start(data, 1);
  }

  @AfterAll
  static void stopBroker() {
    brokers.close();
  }

  @TestFactory
  Stream<DynamicNode> every_rpc_gives_the_same_response_as_a_single_server(
      @TempDir Path directory) {
    SplittableRandom seeds = Seeds.random("same answers");
    return IntStream.range(0, Integer.getInteger("heliograph.test.histories", Rounds.of(1, 20)))
        .mapToObj(i ->
            dynamicContainer("history " + i, cases(directory.resolve("" + i), seeds.nextLong())));
  }

  private static Stream<DynamicNode> cases(Path directory, long seed) {
    Closeables open = new Closeables();
    try {
      Comparison comparison = ingest(directory, new SplittableRandom(seed), open);
      return CaseFile.cases().stream()
          .filter(test -> CASES.test(test.toString()))
          .<DynamicNode>map(
              test -> dynamicTest(test.toString(), () -> comparison.run(test, test.random(seed))))
          .onClose(open::close);
    } catch (RuntimeException | AssertionError e) {
      open.close();
      throw e;
    }
  }

  private static Comparison ingest(Path directory, SplittableRandom random, Closeables open) {
    VirtualClock clock = new VirtualClock(Instant.parse("2026-03-02T09:00:00Z"));
    HeliographServer single =
        open.add(
            HeliographServer.start(
                RunningServer.settings(
                    directory.resolve("single"), Map.of("query.timeout", TIMEOUT)),
                UnaryOperator.identity(),
                clock));
    List<ShardedServers> clusters = new ArrayList<>();
    List<Endpoint> endpoints = new ArrayList<>();
    for (int count : MAPS.keySet().stream().filter(n -> SHARDS.test("" + n)).sorted().toList()) {
      ClusterFixture fixture = new ClusterFixture(brokers, directory.resolve(count + "-shards"));
      clusters.add(open.add(ShardedServers.start(fixture, count, SETTINGS, clock)));
      endpoints.add(open.add(endpoint(count + " shards", clusters.getLast().front())));
    }
    List<HeliographServer> servers = new ArrayList<>(List.of(single));
    clusters.forEach(cluster -> servers.addAll(cluster.all()));
    Shop shop = new Shop(random, clock);
    Comparison comparison =
        new Comparison(shop, open.add(endpoint("one server", single)), endpoints);
    for (int tick = 0; tick < Shop.TICKS; tick++) {
      changeMaps(clusters, tick);
      comparison.export(shop.tick(MAP_TICKS.contains(tick)));
      comparison.export(shop.lateSpans());
      comparison.export(shop.profiles());
      passTime(clock, servers);
      if (tick == FLUSH_TICK) {
        comparison.flush();
      }
    }
    comparison.awaitStores();
    return comparison;
  }

  /** Writes the time frames of the next 40 s, which close the steps of the span metrics. */
  static void passTime(VirtualClock clock, List<HeliographServer> servers) {
    for (int i = 0; i < 4; i++) {
      clock.advance(Duration.ofSeconds(10));
      servers.stream()
          .map(server -> server.ingestLog().append(TimeFrames.frame(clock.instant())))
          .toList()
          .forEach(
              result -> assertThat(result.join()).isNotInstanceOf(AppendResult.Rejected.class));
    }
  }

  /** A change waits for a round of heartbeats, so the clusters make theirs in parallel. */
  private static void changeMaps(List<ShardedServers> clusters, int tick) {
    List<CompletableFuture<Void>> changes = new ArrayList<>();
    for (ShardedServers cluster : clusters) {
      List<Integer> shards = MAPS.getOrDefault(cluster.all().size(), Map.of()).get(tick);
      if (shards != null) {
        changes.add(
            CompletableFuture.runAsync(
                () -> cluster.route(shards, tick == 0), Thread::startVirtualThread));
      }
    }
    changes.forEach(CompletableFuture::join);
  }

  static Endpoint endpoint(String name, HeliographServer server) {
    return new Endpoint(name, server.otlpGrpcPort(), server.queryPort());
  }
}
