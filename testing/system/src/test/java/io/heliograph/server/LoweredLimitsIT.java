package io.heliograph.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.heliograph.api.v1.FlushRequest;
import io.heliograph.api.v1.ServerProblem;
import io.heliograph.api.v1.StoreStatus;
import io.heliograph.kafkabrokers.LocalBrokers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A mistyped limit on a server with data of all signals. */
class LoweredLimitsIT {
  @TempDir Path directory;

  private final ServedItems items = new ServedItems();
  private volatile Duration elapsed = Duration.ZERO;

  private HeliographServer start(Map<String, String> limits) {
    Map<String, String> settings = new HashMap<>(limits);
    settings.put("metrics.span-metrics", "false");
    return HeliographServer.start(
        RunningServer.settings(directory, settings),
        UnaryOperator.identity(),
        () -> Instant.now().plus(elapsed));
  }

  private static Map<String, String> forAllSignals(String setting, String value) {
    Map<String, String> settings = new HashMap<>();
    List.of("traces", "logs", "metrics").forEach(name -> settings.put(name + "." + setting, value));
    return settings;
  }

  private static String problems(ServerClient client) {
    return client.status().getProblemsList().stream()
        .filter(problem -> problem.getAlert().equals("HeliographLimitLowered"))
        .map(ServerProblem::getMessage)
        .collect(Collectors.joining("\n"));
  }

  private static void flush(ServerClient client) {
    var _ = client.admin().flush(FlushRequest.getDefaultInstance());
  }

  @ParameterizedTest
  @CsvSource({"max-size, 100B", "tenant-max-size, *=100B", "retention, 30m"})
  void limit_isAnnounced_canBeUndone_andAppliesOnRequest(String setting, String value) {
    try (HeliographServer server = start(Map.of());
        ServerClient client = ServerClient.of(server)) {
      ClusterFixture.send(items, client, 3 * NumberedRequests.ROUND);
      // A store records its limits at its first check of retention.
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() ->
              assertThat(directory.resolve("limits"))
                  .content(ISO_8859_1)
                  .contains("traces", "logs"));
    }
    // Long enough to end the window of the metric blocks, and to expire the data.
    elapsed = Duration.ofHours(5);
    Map<String, String> lowered = forAllSignals(setting, value);
    try (HeliographServer server = start(lowered);
        ServerClient client = ServerClient.of(server)) {
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() -> assertThat(problems(client)).contains(lowered.keySet()));
      flush(client);
      items.check(client);
    }
    try (HeliographServer server = start(Map.of());
        ServerClient client = ServerClient.of(server)) {
      flush(client);
      items.check(client);
      assertThat(problems(client)).isEmpty();
    }
    lowered.put("retention-delay", "1s");
    try (HeliographServer server = start(lowered);
        ServerClient client = ServerClient.of(server);
        ServerClient other = ServerClient.of(server, "other")) {
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() -> {
            ClusterFixture.send(items, other, NumberedRequests.ROUND);
            flush(client);
            assertThat(client.status().getStoresList())
                .extracting(StoreStatus::getItemCount)
                .containsOnly(0L);
            assertThat(problems(client)).isEmpty();
          });
    }
  }

  @Test
  void tenantLimit_alsoWaitsForAllShardsTogether(@TempDir Path kafka) {
    try (LocalBrokers brokers = LocalBrokers.start(kafka, 1)) {
      ClusterFixture fixture = new ClusterFixture(brokers, directory);
      Map<String, String> settings = new HashMap<>(Map.of("ingest-log.kafka.replicas", "1"));
      try (ShardedServers shards =
              ShardedServers.start(fixture, 2, settings, InstantSource.system());
          ServerClient client = ServerClient.of(shards.front())) {
        shards.route(List.of(0, 1), true);
        ClusterFixture.awaitAllShards(client);
        ClusterFixture.send(items, client, 10 * NumberedRequests.ROUND);
        items.check(client);
      }
      settings.put("traces.tenant-max-size", "*=100B");
      try (ShardedServers shards =
              ShardedServers.start(fixture, 2, settings, InstantSource.system());
          ServerClient client = ServerClient.of(shards.front())) {
        await()
            .atMost(ClusterFixture.TIMEOUT)
            .ignoreExceptions()
            .untilAsserted(() -> assertThat(problems(client)).contains("traces in all shards"));
        items.check(client);
      }
    }
  }
}
